// DO NOT EDIT. Written by scripts/generate-clients.
// The values of records by their kind. Bytes are hexadecimal digits.

export interface Values {
  account: AccountsState;
  archive: ArchivesState;
  authorisation: AuthorisationsState;
  budget: FundsBudgetState;
  claim: ClaimsState;
  fund: FundsState;
  invoice: InvoicesState;
  payment: FundsPaymentState;
  publication: PublicationsState;
  settlement: SettlementsState;
  statement: StatementsState;
}
export interface AccountsFacts {
  type: AccountsFactsType;
  insurance: string;
  place: string;
}
export type AccountsFactsType = 'ID_CARD' | 'PASSPORT' | 'OTHER' | 'UNIT_CODE';
export interface AccountsIdentityCheck {
  means: AccountsIdentityCheckMeans;
  outcome: AccountsIdentityCheckOutcome;
  provider: string;
  purpose: string;
  reference: string;
  timeMs: number;
}
export type AccountsIdentityCheckMeans = 'FACE' | 'CARRIER' | 'SMS' | 'ID_CARD' | 'INSURANCE_CODE';
export type AccountsIdentityCheckOutcome = 'FAILED' | 'RECOGNISED' | 'VERIFIED';
export interface AccountsSignedCheck {
  provider: string;
  standIn: boolean;
  id: string;
  chain: string;
  means: AccountsIdentityCheckMeans;
  outcome: AccountsIdentityCheckOutcome;
  timeMs: number;
  person: string;
  account: string;
  grantee: string;
  purpose: string;
  authorisation: string;
  application: string;
  signature: string;
}
export interface AccountsStanding {
  kind: AccountsStandingKind;
  number: string;
  place: string;
  institution: string;
  scope: string;
  fromDate: number;
  untilDate: number;
  chosen: boolean;
  status: AccountsStandingStatus;
  by: string;
}
export type AccountsStandingKind = 'ENROLMENT' | 'FILING' | 'BENEFIT' | 'MEDICATION' | 'INSTITUTION' | 'AID' | 'PRESCRIPTION' | 'BLACK' | 'WHITE' | 'SUSPENSION' | 'AGREEMENT' | 'STATION' | 'LICENCE' | 'RIGHT';
export type AccountsStandingStatus = 'PROPOSED' | 'IN_FORCE' | 'ENDED';
export interface AccountsState {
  head: RecordsHead;
  facts: AccountsFacts;
  status: AccountsStateStatus;
  tags: AccountsTag[];
  standings: AccountsStanding[];
  check: AccountsIdentityCheck | null;
  changes: AccountsStanding[];
  signed: AccountsSignedCheck | null;
  fromRecord: boolean;
}
export type AccountsStateStatus = 'OPEN' | 'CLOSED' | 'ANNULLED';
export interface AccountsTag {
  tag: string;
  kind: AccountsTagKind;
}
export type AccountsTagKind = 'PHONE' | 'INSURED_CODE' | 'FORMER';
export interface ArchivesCheck {
  stage: ArchivesCheckStage;
  authentic: boolean;
  complete: boolean;
  usable: boolean;
  secure: boolean;
  problems: string[];
  version: number;
  timeMs: number;
}
export type ArchivesCheckStage = 'FILING' | 'TRANSFER' | 'PRESERVATION';
export interface ArchivesFacts {
  category: ArchivesFactsCategory;
  date: number;
  institution: string;
  years: number;
  matter: ArchivesMatter | null;
}
export type ArchivesFactsCategory = 'INSURED' | 'CONTRIBUTION' | 'TRANSFER' | 'CHANGE' | 'MATTER';
export interface ArchivesMatter {
  channel: string;
  station: string;
  outcome: string;
  rating: number;
}
export interface ArchivesState {
  head: RecordsHead;
  facts: ArchivesFacts;
  status: ArchivesStateStatus;
  checks: ArchivesCheck[];
  custodian: string;
}
export type ArchivesStateStatus = 'FILED' | 'REVOKED' | 'ANNULLED';
export interface AuthorisationsFacts {
  grantee: string;
  kinds: string[];
  records: string[];
  fromDate: number;
  untilDate: number;
  purpose: string;
  expiresMs: number;
  uses: number;
  outlet: AuthorisationsFactsOutlet;
  custodian: string;
  levels: number;
  code: string;
}
export type AuthorisationsFactsOutlet = 'COUNTER' | 'WIDGET' | 'QR_CODE' | 'APP' | 'TERMINAL';
export interface AuthorisationsState {
  facts: AuthorisationsFacts;
  status: AuthorisationsStateStatus;
  by: string;
  registrar: string;
  used: number;
  grantedMs: number;
  approvers: string[];
  provider: string;
  check: string;
  standIn: boolean;
  persons: RecordsPerson[];
}
export type AuthorisationsStateStatus = 'REQUESTED' | 'GRANTED' | 'REFUSED' | 'REVOKED';
export interface ClaimsAssessment {
  catalogue: string;
  version: number;
  overLimitFen: number;
  classBFen: number;
  uncoveredFen: number;
  eligibleFen: number;
  grantedFen: number;
  items: StatementsLine[];
}
export interface ClaimsDebt {
  causes: string[];
  lapsedFen: number;
  repaidFen: number;
  setOffFen: number;
  writtenOffFen: number;
  proposer: ClaimsWorker | null;
  proposedFen: number;
}
export interface ClaimsDecision {
  reviewer: string;
  operator: string;
  version: number;
  timeMs: number;
  invoices: string[];
}
export interface ClaimsFacts {
  business: ClaimsFactsBusiness;
  agency: string;
  insurance: string;
  date: number;
  period: number;
  institution: string;
  totalFen: number;
  askedFen: number;
  invoices: string[];
  settlements: string[];
  basis: string;
  corrects: string;
  application: string;
  assessment: ClaimsAssessment | null;
  fund: RecordsFund;
  careRegion: string;
  homeRegion: string;
}
export type ClaimsFactsBusiness = 'REMOTE' | 'SCATTERED' | 'MATERNITY' | 'ALLOWANCE' | 'SPECIAL' | 'MAKE_UP' | 'MONTH' | 'CLEARING' | 'PREPAYMENT' | 'REFUND' | 'TRANSFER' | 'ALLOCATION' | 'MANUAL' | 'RECOVERY' | 'BETWEEN';
export interface ClaimsPayee {
  commitment: string;
  enteredBy: string;
  confirmedBy: string;
  late: boolean;
}
export interface ClaimsRecovery {
  approvedFen: number;
  orderedFen: number;
  paidFen: number;
  returned: number[];
  freed: number[];
}
export interface ClaimsRegion {
  code: string;
  fen: number;
  period: number;
}
export interface ClaimsSetOff {
  claim: string;
  period: number;
  fen: number;
}
export interface ClaimsState {
  head: RecordsHead;
  facts: ClaimsFacts;
  status: ClaimsStateStatus;
  payment: string;
  shared: string[];
  recovery: ClaimsRecovery | null;
  payee: ClaimsPayee | null;
  basisConfirmedBy: string;
  workers: ClaimsWorker[];
  overpaid: string[];
  decision: ClaimsDecision | null;
  debt: ClaimsDebt | null;
  setOffs: ClaimsSetOff[];
  sharesFen: number[];
  regions: ClaimsRegion[];
  yearly: boolean;
}
export type ClaimsStateStatus = 'SUBMITTED' | 'ACCEPTED' | 'ASSESSED' | 'REVIEWED' | 'APPROVED' | 'PAYING' | 'PAID' | 'RECOVERED' | 'REFUSED' | 'WITHDRAWN' | 'ANNULLED';
export interface ClaimsWorker {
  member: string;
  staff: string;
  reviews: boolean;
}
export interface FundsBudget {
  totalFen: number;
  quarterFen: number[];
  leastFen: number;
  mostFen: number;
}
export interface FundsBudgetState {
  head: RecordsHead;
  facts: FundsBudget;
  status: FundsBudgetStateStatus;
  reservedFen: number;
  paidFen: number;
}
export type FundsBudgetStateStatus = 'UNSET' | 'IN_FORCE' | 'ANNULLED';
export interface FundsCustody {
  tied: boolean;
  bank: RecordsReader[];
  stops: string;
  stopCount: number;
  packetKey: string;
  earlyFailures: number;
  round: number;
  foundAtBank: boolean;
}
export interface FundsFacts {
  insurance: string;
  business: ClaimsFactsBusiness;
  date: number;
  bank: string;
  summary: string;
  count: number;
  totalFen: number;
}
export interface FundsItem {
  item: string;
  waitingFen: number;
  paidFen: number;
}
export interface FundsPayment {
  batch: string;
  line: number;
  bank: string;
  date: number;
  claims: string[];
  institution: string;
  items: StatementsLine[];
  amountFen: number;
  replaces: string;
}
export interface FundsPaymentState {
  head: RecordsHead;
  facts: FundsPayment;
  status: FundsPaymentStateStatus;
  result: FundsResult | null;
  outOfRange: boolean;
  suspended: boolean;
  proposed: FundsResult | null;
  unapplied: FundsResult | null;
  stopNumber: number;
  overrideBy: string;
  overrideReviewer: string;
  recalled: string;
}
export type FundsPaymentStateStatus = 'WAITING' | 'PAID' | 'FAILED' | 'BOUNCED' | 'STOPPED' | 'ANNULLED';
export interface FundsResult {
  payment: string;
  status: FundsPaymentStateStatus;
  amountFen: number;
  entry: string;
  code: string;
  timeMs: number;
}
export interface FundsState {
  head: RecordsHead;
  facts: FundsFacts;
  status: FundsStateStatus;
  waiting: FundsTally | null;
  paid: FundsTally | null;
  failed: FundsTally | null;
  bounced: FundsTally | null;
  stopped: FundsTally | null;
  items: FundsItem[];
  nothing: string[];
  warnings: FundsWarnings | null;
  makers: string[];
  account: string;
  accountUnreviewed: boolean;
  receivedBy: string;
  workers: ClaimsWorker[];
  custody: FundsCustody | null;
  businesses: string[];
}
export type FundsStateStatus = 'GENERATED' | 'ACCEPTED' | 'REVIEWED' | 'RECHECKED' | 'APPROVED' | 'ORDERED' | 'ANSWERED' | 'RECONCILED' | 'RETURNED' | 'REVOKED' | 'ANNULLED';
export interface FundsTally {
  count: number;
  fen: number;
}
export interface FundsWarnings {
  overBudget: string[];
  outOfRange: number;
  suspended: number;
  overrides: number;
  corrections: number;
  recalled: number;
}
export interface InvoicesBillStatus {
  version: number;
  fundFen: number;
  limitFen: number;
  redCode: string;
  redNumber: string;
  paidElsewhere: boolean;
  askers: string[];
}
export interface InvoicesEvidence {
  sequence: number;
  verifiedBy: string[];
}
export interface InvoicesFacts {
  code: string;
  number: string;
  amountFen: number;
  issueDate: number;
  institution: string;
  region: string;
  signed: InvoicesFactsSigned;
  institutionName: string;
  settled: InvoicesSettled | null;
}
export type InvoicesFactsSigned = 'NOT_CHECKED' | 'NOT_SIGNED' | 'NOT_CHECKABLE' | 'VERIFIED';
export interface InvoicesHold {
  holder: string;
  purpose: string;
  expiresMs: number;
  sinceMs: number;
  chain: string;
  passage: InvoicesPassage | null;
  unit: string;
}
export interface InvoicesLink {
  settlement: string;
  differing: string[];
  pooledFen: number;
  ended: boolean;
  reserved: boolean;
  accepted: string[];
  otherFundsFen: number;
}
export interface InvoicesPaper {
  code: string;
  number: string;
  timeMs: number;
}
export interface InvoicesPassage {
  channel: string;
  sequence: number;
  ending: boolean;
}
export interface InvoicesPayment {
  timeMs: number;
  amountFen: number;
  transaction: string;
}
export interface InvoicesPlace {
  name: string;
  status: InvoicesPlaceStatus;
  passage: InvoicesPassage | null;
  paymentSent: boolean;
}
export type InvoicesPlaceStatus = 'WAITING' | 'ACKNOWLEDGED' | 'REFUSED' | 'DISPUTED';
export interface InvoicesPostedShare {
  settlement: string;
  unit: string;
  fen: number;
  passage: InvoicesPassage | null;
}
export interface InvoicesPosting {
  postingId: string;
  unit: string;
  member: string;
  amountFen: number;
  timeMs: number;
  chain: string;
  passage: InvoicesPassage | null;
  place: InvoicesPlace | null;
  payment: InvoicesPayment | null;
  claim: string;
  transfer: InvoicesPostingTransfer;
  retriedAt: number;
  ofPaper: boolean;
  owed: boolean;
}
export type InvoicesPostingTransfer = 'NONE' | 'DUE' | 'OVERPAID';
export interface InvoicesSettled {
  id: string;
  date: number;
  pooledFen: number;
  selfPaidFen: number;
}
export interface InvoicesState {
  head: RecordsHead;
  facts: InvoicesFacts;
  status: InvoicesStateStatus;
  relatedCode: string;
  relatedNumber: string;
  prints: number;
  paper: InvoicesPaper | null;
  hold: InvoicesHold | null;
  postings: InvoicesPosting[];
  turns: InvoicesTurn[];
  use: InvoicesUse | null;
  link: InvoicesLink | null;
  revoked: InvoicesPosting[];
  upload: InvoicesUpload | null;
  revokedByUnit: boolean;
  copyLink: InvoicesLink | null;
  evidence: InvoicesEvidence | null;
  lacksShare: boolean;
  otherFundsFen: number;
  originReserves: boolean;
  postedShare: InvoicesPostedShare | null;
  releasedOver: string[];
  typed: InvoicesTyped | null;
  bill: InvoicesBillStatus | null;
  awaitsReport: boolean;
}
export type InvoicesStateStatus = 'RECORDED' | 'REVERSED' | 'ANNULLED';
export interface InvoicesTurn {
  unit: string;
  count: number;
  chain: string;
  lockedMs: number;
}
export interface InvoicesTyped {
  reserved: boolean;
  reports: boolean;
  copyFundsFen: number;
}
export interface InvoicesUpload {
  id: string;
  chain: string;
  pooledFen: number;
  otherFundsFen: number;
}
export interface InvoicesUse {
  postedFen: number;
  lockedUntilMs: number;
  redCode: string;
  redNumber: string;
  annulled: boolean;
  after: number;
  events: number;
}
export interface PublicationsFacts {
  sort: PublicationsFactsSort;
  title: string;
  document: string;
  published: number;
  fromDate: number;
  untilDate: number;
}
export type PublicationsFactsSort = 'POLICY' | 'CATALOGUE' | 'STYLE' | 'RULE' | 'CODES' | 'PLAN';
export interface PublicationsProposal {
  number: number;
  version: number;
  facts: PublicationsFacts | null;
  owner: string;
  contents: RecordsContent[];
  withdraws: boolean;
  fromDate: number;
}
export interface PublicationsState {
  head: RecordsHead;
  facts: PublicationsFacts;
  status: PublicationsStateStatus;
  proposal: PublicationsProposal | null;
  approvals: number[];
  backdatedMs: number;
}
export type PublicationsStateStatus = 'PROPOSED' | 'IN_FORCE' | 'WITHDRAWN' | 'ANNULLED';
export interface RecordsContent {
  attachment: string;
  commitment: string;
  schema: number;
  ownerKey: RecordsWrappedKey | null;
  sealer: string;
}
export interface RecordsCopy {
  content: RecordsContent | null;
  channel: string;
  sequence: number;
}
export interface RecordsDestination {
  chain: string;
  recipient: string;
  after: number;
}
export type RecordsFund = 'POOLED' | 'SERIOUS' | 'ACCOUNT' | 'CIVIL' | 'AID' | 'OTHER';
export interface RecordsHead {
  owner: string;
  contents: RecordsContent[];
  readers: RecordsReader[];
  origin: RecordsOrigin | null;
  copies: RecordsCopy[];
  openings: RecordsOpenings[];
  version: number;
  hands: string[];
  after: number;
  destinations: RecordsDestination[];
  persons: RecordsPerson[];
}
export interface RecordsOpenings {
  organisation: string;
  count: number;
}
export interface RecordsOrigin {
  chain: string;
  channel: string;
  sequence: number;
  contents: string[];
  adopted: boolean;
  through: string;
}
export interface RecordsPerson {
  staff: string;
  organisation: string;
  matter: string;
}
export interface RecordsReader {
  member: string;
  by: string;
  sinceMs: number;
  keys: RecordsWrappedKey[];
  chain: string;
}
export interface RecordsWrappedKey {
  recipient: string;
  keyId: string;
  wrapped: string;
}
export interface SettlementsDecide {
  record: string;
  invoice: string;
  verdict: SettlementsDecideVerdict;
  reason: string;
  operator: string;
}
export type SettlementsDecideVerdict = 'NONE' | 'ACCEPT' | 'RELEASE' | 'WAIVE';
export interface SettlementsFacts {
  carePlace: string;
  enrolmentPlace: string;
  date: number;
  institution: string;
  institutionName: string;
  insurance: string;
  totalFen: number;
  pooledFen: number;
  accountFen: number;
  cashFen: number;
  otherFen: number;
  selfPaidFen: number;
  voucher: string;
  invoice: string;
}
export interface SettlementsPair {
  invoice: string;
  differing: string[];
  named: string;
  released: string[];
  distinct: boolean;
  proposal: SettlementsDecide | null;
  proposer: string;
  linked: boolean;
  refusedAtOrigin: boolean;
  reservedAtOrigin: boolean;
  needsOrigin: boolean;
  awaitsOrigin: boolean;
  reservedInvoice: string;
  reservedFen: number;
  numberReserved: boolean;
  numberTaken: boolean;
  olderOrigin: boolean;
  waived: boolean;
  otherProvince: boolean;
}
export interface SettlementsState {
  head: RecordsHead;
  facts: SettlementsFacts;
  status: SettlementsStateStatus;
  invoice: string;
  claims: string[];
  pair: SettlementsPair | null;
  unfundedFen: number;
  between: boolean;
  heldAtOrigin: boolean;
}
export type SettlementsStateStatus = 'SETTLED' | 'CONFIRMED' | 'VOID' | 'REVOKED' | 'REFUNDED' | 'ANNULLED';
export interface StatementsFacts {
  sort: StatementsFactsSort;
  recipient: string;
  date: number;
  period: number;
  insurance: string;
  dueMs: number;
  lines: StatementsLine[];
}
export type StatementsFactsSort = 'LEDGER' | 'PAYMENT_FORM' | 'FUND_REPORT' | 'COLLECTION' | 'GAP' | 'GAP_SHARE' | 'FINDING' | 'GROUPING' | 'LIST' | 'HAND_OVER';
export interface StatementsLine {
  item: string;
  count: number;
  fen: number;
}
export interface StatementsState {
  head: RecordsHead;
  facts: StatementsFacts;
  status: StatementsStateStatus;
  differing: string[];
  claims: string[];
  transferred: number;
}
export type StatementsStateStatus = 'ISSUED' | 'CONFIRMED' | 'DISPUTED' | 'UPHELD' | 'WITHDRAWN' | 'ANNULLED';

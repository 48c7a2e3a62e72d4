// DO NOT EDIT. Written by scripts/generate-clients.

/** Routes that write, but have no receipt of their own name to prove a step by. */
export const WORKFLOWS: string[];

/** A method for each route of the desk. Answers are the desk's word: nothing is proven here. */
export class Routes {
  /**
   * POST /v1/account/{key}/addTag. Calls `account.addTag`, and answers with the proven receipt.
   */
  accountAddTag(key: string, fields: RouteFields['accountAddTag'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/account/{key}/adoptFiling. Calls `account.adoptFiling`, and answers with the
   * proven receipt.
   */
  accountAdoptFiling(key: string, fields: RouteFields['accountAdoptFiling'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/account/{key}/annul. Calls `account.annul`, and answers with the proven receipt.
   */
  accountAnnul(key: string, fields: RouteFields['accountAnnul'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/account/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  accountCertificate(key: string): Promise<Uint8Array>;
  /**
   * POST /v1/account/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  accountCertificateOfOriginals(key: string, fields: RouteFields['accountCertificateOfOriginals'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * POST /v1/account/{key}/checkIdentity. Calls `account.checkIdentity`, and answers with the
   * proven receipt.
   */
  accountCheckIdentity(key: string, fields: RouteFields['accountCheckIdentity'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/account/{key}/close. Calls `account.close`, and answers with the proven receipt.
   */
  accountClose(key: string, fields: RouteFields['accountClose'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/account/{key}/confirmStanding. Calls `account.confirmStanding`, and answers with
   * the proven receipt.
   */
  accountConfirmStanding(key: string, fields: RouteFields['accountConfirmStanding'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/account/{key}/endStanding. Calls `account.endStanding`, and answers with the
   * proven receipt.
   */
  accountEndStanding(key: string, fields: RouteFields['accountEndStanding'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/account/{key}/endTag. Calls `account.endTag`, and answers with the proven receipt.
   */
  accountEndTag(key: string, fields: RouteFields['accountEndTag'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/exports/account. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  accountExport(parameters?: { 'amounts'?: 'fen' | 'yuan'; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'community'?: string; 'cursor'?: string; 'format'?: 'csv' | 'xlsx'; 'insurance'?: string; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'limit'?: number; 'owner'?: string; 'place'?: string; 'status'?: AccountsStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'type'?: AccountsFactsType }): Promise<Uint8Array>;
  /**
   * POST /v1/exports/account. The same export with names and numbers. It records an opening of
   * each account.
   */
  accountExportNames(fields: RouteFields['accountExportNames'], parameters?: { 'amounts'?: 'fen' | 'yuan'; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'community'?: string; 'cursor'?: string; 'format'?: 'csv' | 'xlsx'; 'insurance'?: string; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'limit'?: number; 'owner'?: string; 'place'?: string; 'status'?: AccountsStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'type'?: AccountsFactsType }): Promise<Uint8Array>;
  /**
   * POST /v1/account. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  accountImport(file: Uint8Array, parameters?: { 'cells'?: 'visible' | 'all'; 'column'?: string; 'name'?: string; 'owner'?: string; 'place'?: string }, idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'records'?: Array<{ 'fault'?: Problem; 'file'?: string; 'key'?: string; 'notes'?: Array<string>; 'outcome'?: 'recorded' | 'known' | 'filed' | 'refused' | 'other' }> }>;
  /**
   * GET /v1/lists/account.listed/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  accountListListed(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: AccountsState; 'version'?: number }>; 'sums'?: Record<string, any> }>;
  /**
   * POST /v1/lists/account.listed/{key}/open. The entries in force of black:REGION or
   * white:REGION, with their owners' names.
   */
  accountListOpen(key: string, fields: RouteFields['accountListOpen']): Promise<{ 'entries'?: Array<{ 'account'?: string; 'change'?: AccountsStanding; 'name'?: string; 'person'?: string; 'standing'?: AccountsStanding; 'unit'?: string }>; 'height'?: number }>;
  /**
   * POST /v1/account/{key}/moveEnrolment. Calls `account.moveEnrolment`, and answers with the
   * proven receipt.
   */
  accountMoveEnrolment(key: string, fields: RouteFields['accountMoveEnrolment'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/account/{key}/name. Seals the name of the account's person or unit, or a new one.
   */
  accountName(key: string, fields: RouteFields['accountName'], idempotencyKey?: string): Promise<{ 'already'?: boolean; 'height'?: number; 'proof'?: string; 'transaction'?: string }>;
  /**
   * POST /v1/account/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  accountOpen(key: string, fields: RouteFields['accountOpen'], idempotencyKey?: string): Promise<{ 'caution'?: string; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'name'?: string; 'type'?: string }>; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'use'?: string }>;
  /**
   * POST /v1/accounts/payee. Enters the standing payee of a person or institution, or confirms
   * it by the same.
   */
  accountPayee(fields: RouteFields['accountPayee'], idempotencyKey?: string): Promise<{ 'already'?: boolean; 'confirmed'?: boolean }>;
  /**
   * GET /v1/account. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  accountSearch(parameters?: { 'community'?: string; 'cursor'?: string; 'insurance'?: string; 'limit'?: number; 'owner'?: string; 'place'?: string; 'status'?: AccountsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'type'?: AccountsFactsType }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: AccountsState; 'version'?: number }> }>;
  /**
   * POST /v1/account/{key}/setStanding. Calls `account.setStanding`, and answers with the
   * proven receipt.
   */
  accountSetStanding(key: string, fields: RouteFields['accountSetStanding'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/account/{key}. The record, proven. A 404 has the proof of its absence.
   */
  accountShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: AccountsState; 'version'?: number }>;
  /**
   * GET /v1/templates/account. An empty workbook with the columns that the import reads.
   */
  accountTemplate(): Promise<Uint8Array>;
  /**
   * GET /v1/totals/account. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  accountTotals(parameters?: { 'community'?: string; 'insurance'?: string; 'owner'?: string; 'place'?: string; 'status'?: AccountsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'type'?: AccountsFactsType }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: Record<string, any> }>;
  /**
   * GET /v1/account/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  accountTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: AccountsState; 'version'?: number; 'withheld'?: boolean }>;
  /**
   * POST /v1/account/trails. The histories of up to 1,024 records, each proven. Ask for missing
   * ones singly.
   */
  accountTrails(fields: RouteFields['accountTrails']): Promise<{ 'trails'?: Array<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: AccountsState; 'version'?: number; 'withheld'?: boolean }> }>;
  /**
   * POST /v1/aid. Lists the persons whose own share of a year is over their identity's line.
   */
  aidCheck(fields: RouteFields['aidCheck']): Promise<{ 'date'?: number; 'list'?: 'ISSUED' | 'RELEASED' | 'SHARED'; 'notCompared'?: number; 'over'?: number; 'persons'?: Array<{ 'account'?: string; 'identity'?: string; 'lineFen'?: number; 'number'?: string; 'overFen'?: number; 'ownFen'?: number; 'place'?: string; 'reason'?: string; 'settlements'?: number; 'verdict'?: 'OVER' | 'NOT_COMPARED' | 'WITHIN' }>; 'within'?: number }>;
  /**
   * POST /v1/aid/{key}. The same, and issues a LIST statement that seals their names. A
   * reviewer's request releases it, and the issuer's next one lets its recipient read it.
   */
  aidList(key: string, fields: RouteFields['aidList'], idempotencyKey?: string): Promise<{ 'date'?: number; 'list'?: 'ISSUED' | 'RELEASED' | 'SHARED'; 'notCompared'?: number; 'over'?: number; 'persons'?: Array<{ 'account'?: string; 'identity'?: string; 'lineFen'?: number; 'number'?: string; 'overFen'?: number; 'ownFen'?: number; 'place'?: string; 'reason'?: string; 'settlements'?: number; 'verdict'?: 'OVER' | 'NOT_COMPARED' | 'WITHIN' }>; 'within'?: number }>;
  /**
   * GET /v1/applications/{key}. The progress of the organisation's application with this
   * number.
   */
  application(key: string): Promise<{ 'cause'?: { 'code'?: string; 'remedy'?: string }; 'claim'?: string; 'grantedFen'?: number; 'number'?: string; 'packet'?: string; 'status'?: string }>;
  /**
   * POST /v1/staff/{key}. Adds or changes the person with this login. Money posts need a second
   * manager.
   */
  appoint(key: string, fields: RouteFields['appoint']): Promise<{ 'password'?: string; 'waits'?: boolean }>;
  /**
   * POST /v1/archive/{key}/addReader. Calls `archive.addReader`, and answers with the proven
   * receipt.
   */
  archiveAddReader(key: string, fields: RouteFields['archiveAddReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/archive/{key}/annul. Calls `archive.annul`, and answers with the proven receipt.
   */
  archiveAnnul(key: string, fields: RouteFields['archiveAnnul'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/archive/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  archiveCertificate(key: string): Promise<Uint8Array>;
  /**
   * POST /v1/archive/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  archiveCertificateOfOriginals(key: string, fields: RouteFields['archiveCertificateOfOriginals'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * POST /v1/archive/{key}/check. Calls `archive.check`, and answers with the proven receipt.
   */
  archiveCheck(key: string, fields: RouteFields['archiveCheck'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * GET /v1/exports/archive. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  archiveExport(parameters?: { 'amounts'?: 'fen' | 'yuan'; 'category'?: ArchivesFactsCategory; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'format'?: 'csv' | 'xlsx'; 'institution'?: string; 'institution.part'?: string; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'limit'?: number; 'matterChannel'?: string; 'matterOutcome'?: string; 'matterRating'?: number; 'matterRating.max'?: number; 'matterRating.min'?: number; 'matterStation'?: string; 'owner'?: string; 'status'?: ArchivesStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution'; 'years'?: number; 'years.max'?: number; 'years.min'?: number }): Promise<Uint8Array>;
  /**
   * POST /v1/archive. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  archiveImport(file: Uint8Array, parameters?: { 'about'?: string; 'category'?: string; 'channel'?: string; 'checked'?: boolean; 'name'?: string; 'noChannel'?: boolean; 'owner'?: string; 'place'?: string; 'update'?: boolean; 'viewed'?: boolean }, idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'records'?: Array<{ 'fault'?: Problem; 'file'?: string; 'key'?: string; 'notes'?: Array<string>; 'outcome'?: 'recorded' | 'known' | 'filed' | 'refused' | 'other' }> }>;
  /**
   * POST /v1/archive/{key}/layout. Opens the record, and answers with a layout file that has
   * its originals inside.
   */
  archiveLayout(key: string, fields: RouteFields['archiveLayout'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * GET /v1/lists/archive.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  archiveListPerson(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ArchivesState }>; 'sums'?: Record<string, any> }>;
  /**
   * POST /v1/archive/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  archiveOpen(key: string, fields: RouteFields['archiveOpen'], idempotencyKey?: string): Promise<{ 'caution'?: string; 'digests'?: string; 'documents'?: Array<{ 'digest'?: string; 'file'?: number; 'name'?: string; 'place'?: 'ledger' | 'elsewhere' | 'missing'; 'size'?: number }>; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'name'?: string; 'type'?: string }>; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'use'?: string }>;
  /**
   * POST /v1/archive/{key}/preview. Opens the record, and answers with the pages of its layout,
   * in micrometres.
   */
  archivePreview(key: string, fields: RouteFields['archivePreview'], idempotencyKey?: string): Promise<{ 'height'?: number; 'pages'?: Array<Array<{ 'boxes'?: Array<Array<number>>; 'colour'?: string; 'sort'?: string; 'text'?: string }>>; 'width'?: number }>;
  /**
   * POST /v1/archive/{key}/removeReader. Calls `archive.removeReader`, and answers with the
   * proven receipt.
   */
  archiveRemoveReader(key: string, fields: RouteFields['archiveRemoveReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/archive/{key}/revoke. Calls `archive.revoke`, and answers with the proven receipt.
   */
  archiveRevoke(key: string, fields: RouteFields['archiveRevoke'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/archive. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  archiveSearch(parameters?: { 'category'?: ArchivesFactsCategory; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'institution'?: string; 'institution.part'?: string; 'limit'?: number; 'matterChannel'?: string; 'matterOutcome'?: string; 'matterRating'?: number; 'matterRating.max'?: number; 'matterRating.min'?: number; 'matterStation'?: string; 'owner'?: string; 'status'?: ArchivesStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution'; 'years'?: number; 'years.max'?: number; 'years.min'?: number }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ArchivesState }> }>;
  /**
   * GET /v1/archive/{key}. The record, proven. A 404 has the proof of its absence.
   */
  archiveShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ArchivesState }>;
  /**
   * GET /v1/totals/archive. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  archiveTotals(parameters?: { 'category'?: ArchivesFactsCategory; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'institution'?: string; 'institution.part'?: string; 'matterChannel'?: string; 'matterOutcome'?: string; 'matterRating'?: number; 'matterRating.max'?: number; 'matterRating.min'?: number; 'matterStation'?: string; 'owner'?: string; 'status'?: ArchivesStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution'; 'years'?: number; 'years.max'?: number; 'years.min'?: number }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: Record<string, any> }>;
  /**
   * GET /v1/archive/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  archiveTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ArchivesState; 'withheld'?: boolean }>;
  /**
   * POST /v1/archive/trails. The histories of up to 1,024 records, each proven. Ask for missing
   * ones singly.
   */
  archiveTrails(fields: RouteFields['archiveTrails']): Promise<{ 'trails'?: Array<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ArchivesState; 'withheld'?: boolean }> }>;
  /**
   * POST /v1/archive/{key}/transfer. Hands an archive over under a confirmed statement, unless
   * its newest check failed.
   */
  archiveTransfer(key: string, fields: RouteFields['archiveTransfer'], idempotencyKey?: string): Promise<{ 'already'?: boolean; 'height'?: number; 'proof'?: string; 'transaction'?: string }>;
  /**
   * POST /v1/staff. Assigns a staff number to an operator; an empty one removes it.
   */
  assignStaff(fields: RouteFields['assignStaff']): Promise<{ 'operator'?: string; 'staff'?: string }>;
  /**
   * POST /v1/authorisation/{key}/accept. Calls `authorisation.accept`, and answers with the
   * proven receipt.
   */
  authorisationAccept(key: string, fields: RouteFields['authorisationAccept'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/authorisation/{key}/approve. Calls `authorisation.approve`, and answers with the
   * proven receipt.
   */
  authorisationApprove(key: string, fields: RouteFields['authorisationApprove'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/authorisation/{key}/certificate. The record's facts and trail as PDF, with their
   * proof attached.
   */
  authorisationCertificate(key: string): Promise<Uint8Array>;
  /**
   * GET /v1/exports/authorisation. The same search as CSV or a workbook. The header `Yilian-
   * Cursor` names the next page.
   */
  authorisationExport(parameters?: { 'amounts'?: 'fen' | 'yuan'; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'cursor'?: string; 'custodian'?: string; 'expiresMs'?: number; 'expiresMs.max'?: number; 'expiresMs.min'?: number; 'format'?: 'csv' | 'xlsx'; 'fromDate'?: number; 'fromDate.max'?: number; 'fromDate.min'?: number; 'grantee'?: string; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'levels'?: number; 'levels.max'?: number; 'levels.min'?: number; 'limit'?: number; 'outlet'?: AuthorisationsFactsOutlet; 'purpose'?: string; 'status'?: AuthorisationsStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'untilDate'?: number; 'untilDate.max'?: number; 'untilDate.min'?: number; 'uses'?: number; 'uses.max'?: number; 'uses.min'?: number }): Promise<Uint8Array>;
  /**
   * POST /v1/authorisation/{key}/grant. Calls `authorisation.grant`, and answers with the
   * proven receipt.
   */
  authorisationGrant(key: string, fields: RouteFields['authorisationGrant'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/lists/authorisation.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  authorisationListPerson(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: AuthorisationsState }>; 'sums'?: Record<string, any> }>;
  /**
   * POST /v1/authorisation/{key}/refuse. Calls `authorisation.refuse`, and answers with the
   * proven receipt.
   */
  authorisationRefuse(key: string, fields: RouteFields['authorisationRefuse'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/authorisation/{key}/request. Calls `authorisation.request`, and answers with the
   * proven receipt.
   */
  authorisationRequest(key: string, fields: RouteFields['authorisationRequest'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/authorisation/{key}/revoke. Calls `authorisation.revoke`, and answers with the
   * proven receipt.
   */
  authorisationRevoke(key: string, fields: RouteFields['authorisationRevoke'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/authorisation. Searches by facts, the newest change first. Each hit is proven; some
   * may be missing.
   */
  authorisationSearch(parameters?: { 'cursor'?: string; 'custodian'?: string; 'expiresMs'?: number; 'expiresMs.max'?: number; 'expiresMs.min'?: number; 'fromDate'?: number; 'fromDate.max'?: number; 'fromDate.min'?: number; 'grantee'?: string; 'levels'?: number; 'levels.max'?: number; 'levels.min'?: number; 'limit'?: number; 'outlet'?: AuthorisationsFactsOutlet; 'purpose'?: string; 'status'?: AuthorisationsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'untilDate'?: number; 'untilDate.max'?: number; 'untilDate.min'?: number; 'uses'?: number; 'uses.max'?: number; 'uses.min'?: number }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: AuthorisationsState }> }>;
  /**
   * GET /v1/authorisation/{key}. The record, proven. A 404 has the proof of its absence.
   */
  authorisationShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: AuthorisationsState }>;
  /**
   * GET /v1/totals/authorisation. Counts and adds up the hits of a search. Not proven.
   * `statuses` ignores the filter `status`. Without `complete`, only the newest hits were
   * counted.
   */
  authorisationTotals(parameters?: { 'custodian'?: string; 'expiresMs'?: number; 'expiresMs.max'?: number; 'expiresMs.min'?: number; 'fromDate'?: number; 'fromDate.max'?: number; 'fromDate.min'?: number; 'grantee'?: string; 'levels'?: number; 'levels.max'?: number; 'levels.min'?: number; 'outlet'?: AuthorisationsFactsOutlet; 'purpose'?: string; 'status'?: AuthorisationsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'untilDate'?: number; 'untilDate.max'?: number; 'untilDate.min'?: number; 'uses'?: number; 'uses.max'?: number; 'uses.min'?: number }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: Record<string, any> }>;
  /**
   * GET /v1/authorisation/{key}/trail. The record with its history, proven. `earlier` counts
   * events that are left out.
   */
  authorisationTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: AuthorisationsState; 'withheld'?: boolean }>;
  /**
   * GET /v1/bankProfiles. The formats of bank files with their elements, and each bank's stored
   * profile.
   */
  bankProfiles(): Promise<{ 'formats'?: Array<{ 'elements'?: Array<Record<string, any>>; 'name'?: string }>; 'profiles'?: Record<string, any> }>;
  /**
   * GET /v1/blocks/{key}. The header of a height, and its first events of records. Each is
   * proven.
   */
  block(key: string): Promise<{ 'events'?: Array<{ 'actor'?: string; 'height'?: number; 'key'?: string; 'kind'?: string; 'operation'?: string; 'outcome'?: string; 'proof'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'more'?: boolean; 'newest'?: number; 'proof'?: string; 'timeMs'?: number }>;
  /**
   * GET /v1/blocks. The newest blocks, and the newest transactions that changed records. Not
   * proven.
   */
  blocks(): Promise<{ 'blocks'?: Array<{ 'digest'?: string; 'height'?: number; 'timeMs'?: number }>; 'transactions'?: Array<{ 'actor'?: string; 'events'?: number; 'height'?: number; 'kind'?: string; 'operation'?: string; 'timeMs'?: number; 'transaction'?: string }> }>;
  /**
   * GET /v1/budget/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  budgetCertificate(key: string): Promise<Uint8Array>;
  /**
   * POST /v1/budget/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  budgetCertificateOfOriginals(key: string, fields: RouteFields['budgetCertificateOfOriginals'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * GET /v1/exports/budget. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  budgetExport(parameters?: { 'amounts'?: 'fen' | 'yuan'; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'cursor'?: string; 'format'?: 'csv' | 'xlsx'; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'leastFen'?: number; 'leastFen.max'?: number; 'leastFen.min'?: number; 'limit'?: number; 'mostFen'?: number; 'mostFen.max'?: number; 'mostFen.min'?: number; 'owner'?: string; 'status'?: FundsBudgetStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number }): Promise<Uint8Array>;
  /**
   * POST /v1/budget/{key}/open. Opens the record's files, by the member's own right or under an
   * authorisation.
   */
  budgetOpen(key: string, fields: RouteFields['budgetOpen'], idempotencyKey?: string): Promise<{ 'caution'?: string; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'name'?: string; 'type'?: string }>; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'use'?: string }>;
  /**
   * GET /v1/budget. Searches by facts, the newest change first. Each hit is proven; some may be
   * missing.
   */
  budgetSearch(parameters?: { 'cursor'?: string; 'leastFen'?: number; 'leastFen.max'?: number; 'leastFen.min'?: number; 'limit'?: number; 'mostFen'?: number; 'mostFen.max'?: number; 'mostFen.min'?: number; 'owner'?: string; 'status'?: FundsBudgetStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsBudgetState }> }>;
  /**
   * GET /v1/budget/{key}. The record, proven. A 404 has the proof of its absence.
   */
  budgetShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsBudgetState }>;
  /**
   * GET /v1/totals/budget. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  budgetTotals(parameters?: { 'leastFen'?: number; 'leastFen.max'?: number; 'leastFen.min'?: number; 'mostFen'?: number; 'mostFen.max'?: number; 'mostFen.min'?: number; 'owner'?: string; 'status'?: FundsBudgetStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: { 'leastFen'?: number; 'mostFen'?: number; 'totalFen'?: number } }>;
  /**
   * GET /v1/budget/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  budgetTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsBudgetState; 'withheld'?: boolean }>;
  /**
   * POST /v1/password. Draws a new password for the person who gives the present one, and ends
   * sessions.
   */
  changePassword(fields: RouteFields['changePassword']): Promise<{ 'password'?: string }>;
  /**
   * POST /v1/rules. Changes the named rules, immediately and permanently, and returns all
   * rules.
   */
  changeRules(fields: RouteFields['changeRules']): Promise<{ 'adopt'?: Array<'settlement' | 'publication' | 'archive' | 'claim'>; 'answerUses'?: boolean; 'feedback'?: { 'channel'?: string; 'member'?: string } | null; 'flows'?: Array<'attribute' | 'compare' | 'sync' | 'feedback' | 'queries' | 'filings' | 'vouchers' | 'passing' | 'applications' | 'releases' | 'postings' | 'batches' | 'results'>; 'index'?: Array<'account' | 'invoice' | 'settlement' | 'statement' | 'archive' | 'claim' | 'fund' | 'payment' | 'budget'>; 'linkLate'?: boolean; 'partners'?: { 'centre'?: { 'channel'?: string; 'member'?: string }; 'finance'?: { 'channel'?: string; 'member'?: string }; 'national'?: { 'channel'?: string; 'member'?: string }; 'trading'?: { 'channel'?: string; 'member'?: string } }; 'registrars'?: Array<string> }>;
  /**
   * GET /v1/changes. Searches the trails of records, the newest event first. Each hit is
   * proven.
   */
  changes(parameters?: { 'actor'?: string; 'cursor'?: string; 'kind'?: string; 'limit'?: number; 'operation'?: string; 'timeMs.max'?: number; 'timeMs.min'?: number }): Promise<{ 'cursor'?: string | null; 'events'?: Array<{ 'actor'?: string; 'height'?: number; 'key'?: string; 'kind'?: string; 'operation'?: string; 'outcome'?: string; 'position'?: number; 'proof'?: string; 'reason'?: AuthorisationsReason; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }> }>;
  /**
   * GET /v1/channels. The chain's channels, with the states and ages that its routers report.
   * Not proven.
   */
  channels(): Promise<{ 'chain'?: string; 'channels'?: Array<{ 'behind'?: Array<{ 'ageMs'?: number; 'chain'?: string; 'name'?: string }>; 'chain'?: string; 'detail'?: string; 'end'?: 'chain' | 'foreignChain' | 'system'; 'heardAgoMs'?: number; 'id'?: string; 'linkedRouters'?: number; 'name'?: string; 'newsAgeMs'?: number; 'received'?: number; 'remoteRouters'?: Array<string>; 'routers'?: Array<string>; 'sent'?: number; 'state'?: 'good' | 'closed' | 'unknown' | 'routerDown' | 'silent' | 'stalled' | 'late'; 'trouble'?: string; 'unsettled'?: number }>; 'isRead'?: boolean; 'routers'?: Array<{ 'heardAgoMs'?: number; 'isDown'?: boolean; 'name'?: string; 'trouble'?: string; 'url'?: string }> }>;
  /**
   * POST /v1/identity/checks. Has the provider check a person, and records its signed outcome,
   * a failure too.
   */
  checkPerson(fields: RouteFields['checkPerson'], idempotencyKey?: string): Promise<{ 'check'?: { 'outcome'?: { 'means'?: string; 'notice'?: string; 'outcome'?: 'failed' | 'recognised' | 'verified'; 'person'?: string; 'provider'?: string; 'signature'?: string; 'standIn'?: boolean; 'terms'?: { 'account'?: string; 'application'?: string; 'authorisation'?: string; 'chain'?: string; 'grantee'?: string; 'id'?: string; 'purpose'?: string }; 'timeMs'?: number }; 'salt'?: string }; 'notice'?: string; 'standIn'?: boolean; 'verified'?: boolean }>;
  /**
   * POST /v1/claim/{key}/accept. Calls `claim.accept`, and answers with the proven receipt.
   */
  claimAccept(key: string, fields: RouteFields['claimAccept'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/addReader. Calls `claim.addReader`, and answers with the proven
   * receipt.
   */
  claimAddReader(key: string, fields: RouteFields['claimAddReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/annul. Calls `claim.annul`, and answers with the proven receipt.
   */
  claimAnnul(key: string, fields: RouteFields['claimAnnul'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/annulReview. Calls `claim.annulReview`, and answers with the proven
   * receipt.
   */
  claimAnnulReview(key: string, fields: RouteFields['claimAnnulReview'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/approve. Calls `claim.approve`, and answers with the proven receipt.
   */
  claimApprove(key: string, fields: RouteFields['claimApprove'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * POST /v1/claim/{key}/assess. Calls `claim.assess`, and answers with the proven receipt.
   */
  claimAssess(key: string, fields: RouteFields['claimAssess'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/calculate. Fetches and opens an applicant's invoices, and calculates a
   * claim without making it.
   */
  claimCalculate(key: string, fields: RouteFields['claimCalculate']): Promise<{ 'applicant'?: { 'identityNumber'?: string; 'name'?: string }; 'calculation'?: { 'benefitFen'?: number; 'catalogue'?: string; 'classBFen'?: number; 'deductibleFen'?: number; 'eligibleFen'?: number; 'grantedFen'?: number; 'lines'?: Array<{ 'code'?: string; 'eligibleYuan'?: string; 'grade'?: string; 'name'?: string; 'yuan'?: string }>; 'notes'?: Array<Problem>; 'overLimitFen'?: number; 'policy'?: string; 'pooledFen'?: number; 'setOffFen'?: number; 'totalFen'?: number; 'uncoveredFen'?: number; 'visits'?: Array<{ 'care'?: string; 'careDate'?: number; 'cutFen'?: number; 'earlierFen'?: number; 'eligibleFen'?: number; 'grantedFen'?: number; 'invoices'?: Array<string>; 'obstacle'?: string; 'paidFen'?: number; 'policy'?: string; 'source'?: string; 'steps'?: Array<{ 'bandedFen'?: number; 'bands'?: string; 'baseFen'?: number; 'beforeFen'?: number; 'capFen'?: number; 'conditions'?: string; 'deductedFen'?: number; 'deductibleFen'?: number; 'dueFen'?: number; 'fund'?: string; 'row'?: number; 'terms'?: Array<{ 'fen'?: number; 'words'?: string }>; 'usedFen'?: number }> }> }; 'check'?: Record<string, any>; 'insurance'?: string; 'payee'?: { 'account'?: string; 'name'?: string }; 'payers'?: Array<string>; 'problem'?: Problem; 'region'?: string; 'relation'?: 'proxy' | 'guardian' | 'heir' | 'carer'; 'typed'?: boolean }>;
  /**
   * GET /v1/claim/{key}/calculation. Each step of a calculated claim; of a granted one, by its
   * policy's version then.
   */
  claimCalculation(key: string): Promise<{ 'notes'?: Array<Problem>; 'visits'?: Array<{ 'care'?: string; 'careDate'?: number; 'cutFen'?: number; 'earlierFen'?: number; 'eligibleFen'?: number; 'grantedFen'?: number; 'invoices'?: Array<string>; 'obstacle'?: string; 'paidFen'?: number; 'policy'?: string; 'source'?: string; 'steps'?: Array<{ 'bandedFen'?: number; 'bands'?: string; 'baseFen'?: number; 'beforeFen'?: number; 'capFen'?: number; 'conditions'?: string; 'deductedFen'?: number; 'deductibleFen'?: number; 'dueFen'?: number; 'fund'?: string; 'row'?: number; 'terms'?: Array<{ 'fen'?: number; 'words'?: string }>; 'usedFen'?: number }> }> }>;
  /**
   * GET /v1/claim/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  claimCertificate(key: string): Promise<Uint8Array>;
  /**
   * POST /v1/claim/{key}/certificate. Opens the record, and answers with a certificate that its
   * originals are compared by.
   */
  claimCertificateOfOriginals(key: string, fields: RouteFields['claimCertificateOfOriginals'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * POST /v1/claim/{key}/checkDebt. Calls `claim.checkDebt`, and answers with the proven
   * receipt.
   */
  claimCheckDebt(key: string, fields: RouteFields['claimCheckDebt'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/complete. Calls `claim.complete`, and answers with the proven receipt.
   */
  claimComplete(key: string, fields: RouteFields['claimComplete'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * POST /v1/claim/{key}/confirmBasis. Calls `claim.confirmBasis`, and answers with the proven
   * receipt.
   */
  claimConfirmBasis(key: string, fields: RouteFields['claimConfirmBasis'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/correct. Calculates a paid claim again, and makes the claim that moves
   * the difference.
   */
  claimCorrect(key: string, fields: RouteFields['claimCorrect'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'claim'?: string; 'correction'?: string; 'differenceFen'?: number; 'problem'?: Problem; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'visits'?: Array<{ 'care'?: string; 'careDate'?: number; 'cutFen'?: number; 'earlierFen'?: number; 'eligibleFen'?: number; 'grantedFen'?: number; 'invoices'?: Array<string>; 'obstacle'?: string; 'paidFen'?: number; 'policy'?: string; 'source'?: string; 'steps'?: Array<{ 'bandedFen'?: number; 'bands'?: string; 'baseFen'?: number; 'beforeFen'?: number; 'capFen'?: number; 'conditions'?: string; 'deductedFen'?: number; 'deductibleFen'?: number; 'dueFen'?: number; 'fund'?: string; 'row'?: number; 'terms'?: Array<{ 'fen'?: number; 'words'?: string }>; 'usedFen'?: number }> }> }>;
  /**
   * POST /v1/claim/{key}/decide. Calls `claim.decide`, and answers with the proven receipt.
   */
  claimDecide(key: string, fields: RouteFields['claimDecide'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * POST /v1/differences. The calculated claims of a year of care that are due another amount
   * today.
   */
  claimDifferences(fields: RouteFields['claimDifferences']): Promise<{ 'differences'?: Array<{ 'claim'?: string; 'differenceFen'?: number; 'visits'?: Array<{ 'care'?: string; 'careDate'?: number; 'cutFen'?: number; 'earlierFen'?: number; 'eligibleFen'?: number; 'grantedFen'?: number; 'invoices'?: Array<string>; 'obstacle'?: string; 'paidFen'?: number; 'policy'?: string; 'source'?: string; 'steps'?: Array<{ 'bandedFen'?: number; 'bands'?: string; 'baseFen'?: number; 'beforeFen'?: number; 'capFen'?: number; 'conditions'?: string; 'deductedFen'?: number; 'deductibleFen'?: number; 'dueFen'?: number; 'fund'?: string; 'row'?: number; 'terms'?: Array<{ 'fen'?: number; 'words'?: string }>; 'usedFen'?: number }> }> }> }>;
  /**
   * GET /v1/exports/claim. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  claimExport(parameters?: { 'agency'?: string; 'amounts'?: 'fen' | 'yuan'; 'application'?: string; 'askedFen'?: number; 'askedFen.max'?: number; 'askedFen.min'?: number; 'assessmentCatalogue'?: string; 'assessmentClassBFen'?: number; 'assessmentClassBFen.max'?: number; 'assessmentClassBFen.min'?: number; 'assessmentEligibleFen'?: number; 'assessmentEligibleFen.max'?: number; 'assessmentEligibleFen.min'?: number; 'assessmentGrantedFen'?: number; 'assessmentGrantedFen.max'?: number; 'assessmentGrantedFen.min'?: number; 'assessmentOverLimitFen'?: number; 'assessmentOverLimitFen.max'?: number; 'assessmentOverLimitFen.min'?: number; 'assessmentUncoveredFen'?: number; 'assessmentUncoveredFen.max'?: number; 'assessmentUncoveredFen.min'?: number; 'assessmentVersion'?: number; 'assessmentVersion.max'?: number; 'assessmentVersion.min'?: number; 'basis'?: string; 'business'?: ClaimsFactsBusiness; 'business.not'?: ClaimsFactsBusiness; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'corrects'?: string; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'format'?: 'csv' | 'xlsx'; 'institution'?: string; 'institution.part'?: string; 'insurance'?: string; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'limit'?: number; 'owner'?: string; 'period'?: number; 'period.max'?: number; 'period.min'?: number; 'status'?: ClaimsStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' | 'application'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number }): Promise<Uint8Array>;
  /**
   * POST /v1/claim/{key}/grant. Accepts a claim if that is due, and assesses it by catalogue
   * and policy.
   */
  claimGrant(key: string, fields: RouteFields['claimGrant'], idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }> }>;
  /**
   * POST /v1/claim. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  claimImport(file: Uint8Array, parameters?: { 'cells'?: 'visible' | 'all'; 'column'?: string; 'name'?: string; 'owner'?: string; 'place'?: string; 'update'?: boolean }, idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'records'?: Array<{ 'fault'?: Problem; 'file'?: string; 'key'?: string; 'notes'?: Array<string>; 'outcome'?: 'recorded' | 'known' | 'filed' | 'refused' | 'other' }> }>;
  /**
   * GET /v1/lists/claim.agency/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  claimListAgency(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ClaimsState }>; 'sums'?: { 'askedFen'?: number; 'grantedFen'?: number; 'totalFen'?: number } }>;
  /**
   * GET /v1/lists/claim.institution/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  claimListInstitution(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ClaimsState }>; 'sums'?: { 'askedFen'?: number; 'grantedFen'?: number; 'totalFen'?: number } }>;
  /**
   * GET /v1/lists/claim.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  claimListPerson(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ClaimsState }>; 'sums'?: { 'askedFen'?: number; 'grantedFen'?: number; 'totalFen'?: number } }>;
  /**
   * POST /v1/claim/{key}/make. Makes the calculated claim, or with `version` corrects a
   * returned one. Then enters its payee, accepts and assesses it.
   */
  claimMake(key: string, fields: RouteFields['claimMake'], idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }> }>;
  /**
   * POST /v1/claim/{key}/namePayee. Calls `claim.namePayee`, and answers with the proven
   * receipt.
   */
  claimNamePayee(key: string, fields: RouteFields['claimNamePayee'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/open. Opens the record's files, by the member's own right or under an
   * authorisation.
   */
  claimOpen(key: string, fields: RouteFields['claimOpen'], idempotencyKey?: string): Promise<{ 'caution'?: string; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'name'?: string; 'type'?: string }>; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'use'?: string }>;
  /**
   * POST /v1/claim/{key}/papers. Opens a claim's papers: a checked application's payee, and
   * today's calculation.
   */
  claimPapers(key: string, fields: RouteFields['claimPapers']): Promise<{ 'applicant'?: { 'identityNumber'?: string; 'name'?: string }; 'calculation'?: { 'benefitFen'?: number; 'catalogue'?: string; 'classBFen'?: number; 'deductibleFen'?: number; 'eligibleFen'?: number; 'grantedFen'?: number; 'lines'?: Array<{ 'code'?: string; 'eligibleYuan'?: string; 'grade'?: string; 'name'?: string; 'yuan'?: string }>; 'notes'?: Array<Problem>; 'overLimitFen'?: number; 'policy'?: string; 'pooledFen'?: number; 'setOffFen'?: number; 'totalFen'?: number; 'uncoveredFen'?: number; 'visits'?: Array<{ 'care'?: string; 'careDate'?: number; 'cutFen'?: number; 'earlierFen'?: number; 'eligibleFen'?: number; 'grantedFen'?: number; 'invoices'?: Array<string>; 'obstacle'?: string; 'paidFen'?: number; 'policy'?: string; 'source'?: string; 'steps'?: Array<{ 'bandedFen'?: number; 'bands'?: string; 'baseFen'?: number; 'beforeFen'?: number; 'capFen'?: number; 'conditions'?: string; 'deductedFen'?: number; 'deductibleFen'?: number; 'dueFen'?: number; 'fund'?: string; 'row'?: number; 'terms'?: Array<{ 'fen'?: number; 'words'?: string }>; 'usedFen'?: number }> }> }; 'insurance'?: string; 'payee'?: { 'account'?: string; 'name'?: string }; 'payers'?: Array<string>; 'problem'?: Problem; 'region'?: string; 'relation'?: 'proxy' | 'guardian' | 'heir' | 'carer'; 'typed'?: boolean }>;
  /**
   * POST /v1/claim/{key}/pass. Confirms the payee that the reviewer read in the papers, and
   * reviews the claim.
   */
  claimPass(key: string, fields: RouteFields['claimPass'], idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * POST /v1/claim/{key}/payer. Opens a person's invoices for a new claim, and gives their name
   * and insurance.
   */
  claimPayer(key: string, fields: RouteFields['claimPayer']): Promise<{ 'insurance'?: string; 'name'?: string }>;
  /**
   * POST /v1/claim/{key}/post. Posts a decided claim and completes its approval, as the flow
   * `postings` does.
   */
  claimPost(key: string, fields: RouteFields['claimPost'], idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }> }>;
  /**
   * POST /v1/claim/{key}/refuse. Calls `claim.refuse`, and answers with the proven receipt.
   */
  claimRefuse(key: string, fields: RouteFields['claimRefuse'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/removeReader. Calls `claim.removeReader`, and answers with the proven
   * receipt.
   */
  claimRemoveReader(key: string, fields: RouteFields['claimRemoveReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/return. Calls `claim.return`, and answers with the proven receipt.
   */
  claimReturn(key: string, fields: RouteFields['claimReturn'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/review. Calls `claim.review`, and answers with the proven receipt.
   */
  claimReview(key: string, fields: RouteFields['claimReview'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * GET /v1/claim. Searches by facts, the newest change first. Each hit is proven; some may be
   * missing.
   */
  claimSearch(parameters?: { 'agency'?: string; 'application'?: string; 'askedFen'?: number; 'askedFen.max'?: number; 'askedFen.min'?: number; 'assessmentCatalogue'?: string; 'assessmentClassBFen'?: number; 'assessmentClassBFen.max'?: number; 'assessmentClassBFen.min'?: number; 'assessmentEligibleFen'?: number; 'assessmentEligibleFen.max'?: number; 'assessmentEligibleFen.min'?: number; 'assessmentGrantedFen'?: number; 'assessmentGrantedFen.max'?: number; 'assessmentGrantedFen.min'?: number; 'assessmentOverLimitFen'?: number; 'assessmentOverLimitFen.max'?: number; 'assessmentOverLimitFen.min'?: number; 'assessmentUncoveredFen'?: number; 'assessmentUncoveredFen.max'?: number; 'assessmentUncoveredFen.min'?: number; 'assessmentVersion'?: number; 'assessmentVersion.max'?: number; 'assessmentVersion.min'?: number; 'basis'?: string; 'business'?: ClaimsFactsBusiness; 'business.not'?: ClaimsFactsBusiness; 'corrects'?: string; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'institution'?: string; 'institution.part'?: string; 'insurance'?: string; 'limit'?: number; 'owner'?: string; 'period'?: number; 'period.max'?: number; 'period.min'?: number; 'status'?: ClaimsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' | 'application'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ClaimsState }> }>;
  /**
   * GET /v1/claim/{key}. The record, proven. A 404 has the proof of its absence.
   */
  claimShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ClaimsState }>;
  /**
   * GET /v1/templates/claim. An empty workbook with the columns that the import reads.
   */
  claimTemplate(): Promise<Uint8Array>;
  /**
   * GET /v1/totals/claim. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  claimTotals(parameters?: { 'agency'?: string; 'application'?: string; 'askedFen'?: number; 'askedFen.max'?: number; 'askedFen.min'?: number; 'assessmentCatalogue'?: string; 'assessmentClassBFen'?: number; 'assessmentClassBFen.max'?: number; 'assessmentClassBFen.min'?: number; 'assessmentEligibleFen'?: number; 'assessmentEligibleFen.max'?: number; 'assessmentEligibleFen.min'?: number; 'assessmentGrantedFen'?: number; 'assessmentGrantedFen.max'?: number; 'assessmentGrantedFen.min'?: number; 'assessmentOverLimitFen'?: number; 'assessmentOverLimitFen.max'?: number; 'assessmentOverLimitFen.min'?: number; 'assessmentUncoveredFen'?: number; 'assessmentUncoveredFen.max'?: number; 'assessmentUncoveredFen.min'?: number; 'assessmentVersion'?: number; 'assessmentVersion.max'?: number; 'assessmentVersion.min'?: number; 'basis'?: string; 'business'?: ClaimsFactsBusiness; 'business.not'?: ClaimsFactsBusiness; 'corrects'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'institution'?: string; 'institution.part'?: string; 'insurance'?: string; 'owner'?: string; 'period'?: number; 'period.max'?: number; 'period.min'?: number; 'status'?: ClaimsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' | 'application'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: { 'askedFen'?: number; 'assessmentClassBFen'?: number; 'assessmentEligibleFen'?: number; 'assessmentGrantedFen'?: number; 'assessmentOverLimitFen'?: number; 'assessmentUncoveredFen'?: number; 'totalFen'?: number } }>;
  /**
   * GET /v1/claim/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  claimTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ClaimsState; 'withheld'?: boolean }>;
  /**
   * POST /v1/claim/trails. The histories of up to 1,024 records, each proven. Ask for missing
   * ones singly.
   */
  claimTrails(fields: RouteFields['claimTrails']): Promise<{ 'trails'?: Array<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: ClaimsState; 'withheld'?: boolean }> }>;
  /**
   * POST /v1/claim/{key}/withdraw. Calls `claim.withdraw`, and answers with the proven receipt.
   */
  claimWithdraw(key: string, fields: RouteFields['claimWithdraw'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/claim/{key}/writeOff. Calls `claim.writeOff`, and answers with the proven receipt.
   */
  claimWriteOff(key: string, fields: RouteFields['claimWriteOff'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/staff/{key}/confirm. Confirms another manager's change and gives the password's
   * second half, or drops it.
   */
  confirmAppointment(key: string, fields: RouteFields['confirmAppointment']): Promise<{ 'password'?: string; 'waits'?: boolean }>;
  /**
   * POST /v1/entries/confirm. Confirms the entries of a table of enrolments, if they wait as
   * the rows have them.
   */
  confirmEntries(file: Uint8Array, parameters?: { 'cells'?: 'visible' | 'all'; 'column'?: string; 'place'?: string; 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'notes'?: Array<string>; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'rows'?: Array<{ 'account'?: string; 'fault'?: Problem; 'outcome'?: 'proposed' | 'moved' | 'confirmed' | 'waiting' | 'known' | 'refused'; 'place'?: string }> }>;
  /**
   * POST /v1/restore/confirm. Confirms the staff list of a restored desk. The second manager
   * unlocks the logins.
   */
  confirmStaff(fields: RouteFields['confirmStaff']): Promise<{ 'waits'?: boolean }>;
  /**
   * GET /v1/debts. The money that was paid too much, and is not repaid, set off or written off.
   */
  debts(parameters?: { 'listedOnly'?: boolean }): Promise<{ 'debts'?: Array<{ 'causes'?: Array<string>; 'claim'?: string; 'fen'?: number; 'fund'?: string; 'institution'?: string; 'insurance'?: string; 'period'?: number; 'proposedFen'?: number; 'recoveringFen'?: number }> }>;
  /**
   * GET /v1/decisions. The newest proposals that are no longer open, and how each ended.
   */
  decisions(): Promise<{ 'decisions'?: Array<{ 'ballots'?: Array<{ 'approve'?: boolean; 'organisation'?: string }>; 'changes'?: Array<string>; 'decidedHeight'?: number; 'id'?: string; 'lines'?: Array<string>; 'organisation'?: string; 'proposedMs'?: number; 'reason'?: string; 'status'?: string }> }>;
  /**
   * POST /v1/todos/{key}/decline. Drops it from the list. A use is denied.
   */
  declineTodo(key: string): Promise<{ 'already'?: boolean }>;
  /**
   * GET /v1/desk. The member, the operator, the rules, and the declarations of all kinds.
   */
  describe(): Promise<{ 'allPosts'?: Array<string>; 'chain'?: string; 'choices'?: Record<string, any>; 'genesis'?: string; 'hasProvider'?: boolean; 'heartbeatMs'?: number; 'kinds'?: Array<Record<string, any>>; 'member'?: string; 'memberRoles'?: Record<string, any>; 'members'?: Record<string, any>; 'needsUpgrade'?: boolean; 'operator'?: string; 'organisation'?: string; 'organisations'?: Record<string, any>; 'people'?: Record<string, any>; 'person'?: string; 'posts'?: Array<string>; 'region'?: string; 'roles'?: Array<string>; 'rules'?: { 'adopt'?: Array<'settlement' | 'publication' | 'archive' | 'claim'>; 'answerUses'?: boolean; 'feedback'?: { 'channel'?: string; 'member'?: string } | null; 'flows'?: Array<'attribute' | 'compare' | 'sync' | 'feedback' | 'queries' | 'filings' | 'vouchers' | 'passing' | 'applications' | 'releases' | 'postings' | 'batches' | 'results'>; 'index'?: Array<'account' | 'invoice' | 'settlement' | 'statement' | 'archive' | 'claim' | 'fund' | 'payment' | 'budget'>; 'linkLate'?: boolean; 'partners'?: { 'centre'?: { 'channel'?: string; 'member'?: string }; 'finance'?: { 'channel'?: string; 'member'?: string }; 'national'?: { 'channel'?: string; 'member'?: string }; 'trading'?: { 'channel'?: string; 'member'?: string } }; 'registrars'?: Array<string> }; 'rulesVersion'?: number; 'safeguards'?: Array<string>; 'schemas'?: Record<string, any>; 'titles'?: Record<string, any>; 'unit'?: string; 'votes'?: boolean }>;
  /**
   * POST /v1/staff/{key}/dismiss. Ends a person's login and sessions. The name stays for the
   * trails.
   */
  dismiss(key: string, fields: RouteFields['dismiss']): Promise<Record<string, any>>;
  /**
   * POST /v1/qr. The modules of a QR code.
   */
  drawCode(fields: RouteFields['drawCode']): Promise<{ 'rows'?: Array<string> }>;
  /**
   * GET /v1/events. Server-sent events about records, from now on or from a position. Not
   * proven.
   */
  events(parameters?: { 'from'?: number; 'kind'?: string; 'lastEventId'?: string; 'operation'?: string }): AsyncGenerator<Record<string, any>>;
  /**
   * POST /v1/scans. Files prints or scans as a business archive. With `record` and `version` it
   * updates one.
   */
  fileScans(fields: RouteFields['fileScans'], idempotencyKey?: string): Promise<{ 'key'?: string; 'notHeld'?: Array<string>; 'outcome'?: 'recorded' | 'known'; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }> }>;
  /**
   * POST /v1/persons. The key of a person's or unit's account, and their lists of the last 30
   * years.
   */
  findPerson(fields: RouteFields['findPerson']): Promise<{ 'account'?: string; 'lists'?: Array<{ 'key'?: string; 'kind'?: string; 'namespace'?: string; 'year'?: number }> }>;
  /**
   * POST /v1/fund/{key}/accept. Calls `fund.accept`, and answers with the proven receipt.
   */
  fundAccept(key: string, fields: RouteFields['fundAccept'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/add. Calls `fund.add`, and answers with the proven receipt.
   */
  fundAdd(key: string, fields: RouteFields['fundAdd'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/addReader. Calls `fund.addReader`, and answers with the proven receipt.
   */
  fundAddReader(key: string, fields: RouteFields['fundAddReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/annul. Calls `fund.annul`, and answers with the proven receipt.
   */
  fundAnnul(key: string, fields: RouteFields['fundAnnul'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/answer. Records the bank's answer to an order, from its file.
   */
  fundAnswer(key: string, file: Uint8Array, parameters?: { 'cells'?: 'visible' | 'all'; 'column'?: string; 'final'?: string; 'withoutNumber'?: boolean }, idempotencyKey?: string): Promise<{ 'count'?: number; 'notes'?: Array<string>; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'status'?: string; 'totalFen'?: number; 'version'?: number }>;
  /**
   * POST /v1/fund/{key}/approve. Calls `fund.approve`, and answers with the proven receipt.
   */
  fundApprove(key: string, fields: RouteFields['fundApprove'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * GET /v1/fund/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  fundCertificate(key: string): Promise<Uint8Array>;
  /**
   * POST /v1/fund/{key}/certificate. Opens the record, and answers with a certificate that its
   * originals are compared by.
   */
  fundCertificateOfOriginals(key: string, fields: RouteFields['fundCertificateOfOriginals'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * POST /v1/fund/{key}/correct. Calls `fund.correct`, and answers with the proven receipt.
   */
  fundCorrect(key: string, fields: RouteFields['fundCorrect'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/exports/fund. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  fundExport(parameters?: { 'amounts'?: 'fen' | 'yuan'; 'bank'?: string; 'business'?: ClaimsFactsBusiness; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'count'?: number; 'count.max'?: number; 'count.min'?: number; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'format'?: 'csv' | 'xlsx'; 'insurance'?: string; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'limit'?: number; 'owner'?: string; 'status'?: FundsStateStatus; 'summary'?: string; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number }): Promise<Uint8Array>;
  /**
   * POST /v1/fund/{key}/forward. Sends a batch's trail with its proof to a member of another
   * chain.
   */
  fundForward(key: string, fields: RouteFields['fundForward'], idempotencyKey?: string): Promise<{ 'already'?: boolean; 'height'?: number; 'proof'?: string; 'transaction'?: string }>;
  /**
   * POST /v1/fund. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  fundImport(file: Uint8Array, parameters?: { 'name'?: string; 'owner'?: string }, idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'records'?: Array<{ 'fault'?: Problem; 'file'?: string; 'key'?: string; 'notes'?: Array<string>; 'outcome'?: 'recorded' | 'known' | 'filed' | 'refused' | 'other' }> }>;
  /**
   * GET /v1/lists/fund.bank/{key}. A list of the ledger with its sums, proven to be complete.
   */
  fundListBank(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsState }>; 'sums'?: { 'totalFen'?: number } }>;
  /**
   * GET /v1/lists/fund.person/{key}. A list of the ledger with its sums, proven to be complete.
   */
  fundListPerson(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsState }>; 'sums'?: { 'totalFen'?: number } }>;
  /**
   * POST /v1/fund/{key}/open. Opens the record's files, by the member's own right or under an
   * authorisation.
   */
  fundOpen(key: string, fields: RouteFields['fundOpen'], idempotencyKey?: string): Promise<{ 'caution'?: string; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'name'?: string; 'type'?: string }>; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'use'?: string }>;
  /**
   * POST /v1/fund/{key}/order. Calls `fund.order`, and answers with the proven receipt.
   */
  fundOrder(key: string, fields: RouteFields['fundOrder'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/orderFile. Orders a batch if it is approved, and gives the bank's file
   * until the bank answers.
   */
  fundOrderFile(key: string, fields: RouteFields['fundOrderFile']): Promise<{ 'copy'?: number; 'count'?: number; 'file'?: string; 'notes'?: Array<string>; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'status'?: string; 'totalFen'?: number; 'version'?: number }>;
  /**
   * POST /v1/fund/{key}/override. Calls `fund.override`, and answers with the proven receipt.
   */
  fundOverride(key: string, fields: RouteFields['fundOverride'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/payees. Opens a batch's payee table, checks it against the ledger, and
   * lists the payees.
   */
  fundPayees(key: string, fields: RouteFields['fundPayees']): Promise<{ 'account'?: string; 'payees'?: Array<{ 'account'?: string; 'amountFen'?: number; 'bank'?: string; 'city'?: string; 'marks'?: Array<string>; 'name'?: string; 'payment'?: string }>; 'unnumbered'?: number; 'version'?: number }>;
  /**
   * POST /v1/fund/{key}/pick. Makes a batch of approved claims: one payment for each, to its
   * payee.
   */
  fundPick(key: string, fields: RouteFields['fundPick'], idempotencyKey?: string): Promise<{ 'count'?: number; 'notes'?: Array<string>; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'status'?: string; 'totalFen'?: number; 'version'?: number }>;
  /**
   * POST /v1/fund/{key}/readAnswer. Compares the bank's file with the order, and counts its new
   * results. Records none.
   */
  fundReadAnswer(key: string, file: Uint8Array, parameters?: { 'cells'?: 'visible' | 'all'; 'column'?: string; 'final'?: string; 'withoutNumber'?: boolean }): Promise<{ 'failed'?: number; 'failedFen'?: number; 'notes'?: Array<string>; 'paid'?: number; 'paidFen'?: number; 'waiting'?: Array<{ 'amountFen'?: number; 'count'?: number; 'mayBeFinal'?: boolean; 'reason'?: string }> }>;
  /**
   * POST /v1/fund/{key}/receive. Calls `fund.receive`, and answers with the proven receipt.
   */
  fundReceive(key: string, fields: RouteFields['fundReceive'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/recheck. Calls `fund.recheck`, and answers with the proven receipt.
   */
  fundRecheck(key: string, fields: RouteFields['fundRecheck'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * POST /v1/fund/{key}/reconcile. Calls `fund.reconcile`, and answers with the proven receipt.
   */
  fundReconcile(key: string, fields: RouteFields['fundReconcile'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/release. Calls `fund.release`, and answers with the proven receipt.
   */
  fundRelease(key: string, fields: RouteFields['fundRelease'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/removeReader. Calls `fund.removeReader`, and answers with the proven
   * receipt.
   */
  fundRemoveReader(key: string, fields: RouteFields['fundRemoveReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/report. Calls `fund.report`, and answers with the proven receipt.
   */
  fundReport(key: string, fields: RouteFields['fundReport'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/return. Calls `fund.return`, and answers with the proven receipt.
   */
  fundReturn(key: string, fields: RouteFields['fundReturn'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/review. Calls `fund.review`, and answers with the proven receipt.
   */
  fundReview(key: string, fields: RouteFields['fundReview'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * POST /v1/fund/{key}/revoke. Calls `fund.revoke`, and answers with the proven receipt.
   */
  fundRevoke(key: string, fields: RouteFields['fundRevoke'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/fund. Searches by facts, the newest change first. Each hit is proven; some may be
   * missing.
   */
  fundSearch(parameters?: { 'bank'?: string; 'business'?: ClaimsFactsBusiness; 'count'?: number; 'count.max'?: number; 'count.min'?: number; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'insurance'?: string; 'limit'?: number; 'owner'?: string; 'status'?: FundsStateStatus; 'steps'?: boolean; 'summary'?: string; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsState }> }>;
  /**
   * POST /v1/fund/{key}/setTerms. Calls `fund.setTerms`, and answers with the proven receipt.
   */
  fundSetTerms(key: string, fields: RouteFields['fundSetTerms'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/fund/{key}. The record, proven. A 404 has the proof of its absence.
   */
  fundShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsState }>;
  /**
   * POST /v1/fund/{key}/stop. Calls `fund.stop`, and answers with the proven receipt.
   */
  fundStop(key: string, fields: RouteFields['fundStop'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/fund/{key}/table. Makes a batch from a payee table: a workbook or CSV.
   */
  fundTable(key: string, file: Uint8Array, parameters?: { 'account'?: string; 'bank'?: string; 'cells'?: 'visible' | 'all'; 'column'?: string; 'date'?: number; 'summary'?: string }, idempotencyKey?: string): Promise<{ 'count'?: number; 'notes'?: Array<string>; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'status'?: string; 'totalFen'?: number; 'version'?: number }>;
  /**
   * GET /v1/totals/fund. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  fundTotals(parameters?: { 'bank'?: string; 'business'?: ClaimsFactsBusiness; 'count'?: number; 'count.max'?: number; 'count.min'?: number; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'insurance'?: string; 'owner'?: string; 'status'?: FundsStateStatus; 'steps'?: boolean; 'summary'?: string; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: { 'totalFen'?: number } }>;
  /**
   * GET /v1/fund/{key}/trail. The record with its history, proven. `earlier` counts events that
   * are left out.
   */
  fundTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsState; 'withheld'?: boolean }>;
  /**
   * POST /v1/fund/trails. The histories of up to 1,024 records, each proven. Ask for missing
   * ones singly.
   */
  fundTrails(fields: RouteFields['fundTrails']): Promise<{ 'trails'?: Array<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsState; 'withheld'?: boolean }> }>;
  /**
   * GET /v1/imports/{key}. One of the operator's own lists, with its rows. Not proven.
   */
  importList(key: string): Promise<{ 'key'?: string; 'rows'?: Array<Record<string, any>>; 'summary'?: Record<string, any>; 'timeMs'?: number }>;
  /**
   * GET /v1/imports. The operator's own lists of imports of the last 30 days, the newest first.
   */
  imports(): Promise<{ 'imports'?: Array<{ 'key'?: string; 'summary'?: Record<string, any>; 'timeMs'?: number }> }>;
  /**
   * POST /v1/invoice/{key}/addReader. Calls `invoice.addReader`, and answers with the proven
   * receipt.
   */
  invoiceAddReader(key: string, fields: RouteFields['invoiceAddReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/invoice/{key}/annul. Calls `invoice.annul`, and answers with the proven receipt.
   */
  invoiceAnnul(key: string, fields: RouteFields['invoiceAnnul'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/invoice/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  invoiceCertificate(key: string): Promise<Uint8Array>;
  /**
   * POST /v1/invoice/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  invoiceCertificateOfOriginals(key: string, fields: RouteFields['invoiceCertificateOfOriginals'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * GET /v1/invoice/{key}/claims. The claims of this chain that name the invoice and have not
   * ended. Not proven.
   */
  invoiceClaims(key: string): Promise<{ 'claims'?: Array<string> }>;
  /**
   * POST /v1/invoice/{key}/confirmPayer. Calls `invoice.confirmPayer`, and answers with the
   * proven receipt.
   */
  invoiceConfirmPayer(key: string, fields: RouteFields['invoiceConfirmPayer'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/invoice/{key}/exchangePaper. Calls `invoice.exchangePaper`, and answers with the
   * proven receipt.
   */
  invoiceExchangePaper(key: string, fields: RouteFields['invoiceExchangePaper'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/exports/invoice. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  invoiceExport(parameters?: { 'amountFen'?: number; 'amountFen.max'?: number; 'amountFen.min'?: number; 'amounts'?: 'fen' | 'yuan'; 'code'?: string; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'comparison'?: 'AGREES' | 'DIFFERS' | 'NOT_COMPARED'; 'cursor'?: string; 'format'?: 'csv' | 'xlsx'; 'institution'?: string; 'institution.part'?: string; 'institutionName'?: string; 'institutionName.part'?: string; 'issueDate'?: number; 'issueDate.max'?: number; 'issueDate.min'?: number; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'limit'?: number; 'number'?: string; 'owner'?: string; 'region'?: string; 'settledDate'?: number; 'settledDate.max'?: number; 'settledDate.min'?: number; 'settledId'?: string; 'settledPooledFen'?: number; 'settledPooledFen.max'?: number; 'settledPooledFen.min'?: number; 'settledSelfPaidFen'?: number; 'settledSelfPaidFen.max'?: number; 'settledSelfPaidFen.min'?: number; 'signed'?: InvoicesFactsSigned; 'status'?: InvoicesStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' | 'institutionName' }): Promise<Uint8Array>;
  /**
   * POST /v1/invoice. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  invoiceImport(file: Uint8Array, parameters?: { 'name'?: string; 'owner'?: string }, idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'records'?: Array<{ 'fault'?: Problem; 'file'?: string; 'key'?: string; 'notes'?: Array<string>; 'outcome'?: 'recorded' | 'known' | 'filed' | 'refused' | 'other' }> }>;
  /**
   * POST /v1/invoice/{key}/layout. Opens the record, and answers with a layout file that has
   * its originals inside.
   */
  invoiceLayout(key: string, fields: RouteFields['invoiceLayout'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * GET /v1/lists/invoice.matched/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  invoiceListMatched(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: InvoicesState }>; 'sums'?: Record<string, any> }>;
  /**
   * GET /v1/lists/invoice.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  invoiceListPerson(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: InvoicesState }>; 'sums'?: { 'amountFen'?: number } }>;
  /**
   * POST /v1/invoice/{key}/lock. Calls `invoice.lock`, and answers with the proven receipt.
   */
  invoiceLock(key: string, fields: RouteFields['invoiceLock'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/invoice/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  invoiceOpen(key: string, fields: RouteFields['invoiceOpen'], idempotencyKey?: string): Promise<{ 'caution'?: string; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'name'?: string; 'type'?: string }>; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'use'?: string }>;
  /**
   * POST /v1/invoice/{key}/post. Calls `invoice.post`, and answers with the proven receipt.
   */
  invoicePost(key: string, fields: RouteFields['invoicePost'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/invoice/{key}/preview. Opens the record, and answers with the pages of its layout,
   * in micrometres.
   */
  invoicePreview(key: string, fields: RouteFields['invoicePreview'], idempotencyKey?: string): Promise<{ 'height'?: number; 'pages'?: Array<Array<{ 'boxes'?: Array<Array<number>>; 'colour'?: string; 'sort'?: string; 'text'?: string }>>; 'width'?: number }>;
  /**
   * POST /v1/invoice/{key}/print. Calls `invoice.print`, and answers with the proven receipt.
   */
  invoicePrint(key: string, fields: RouteFields['invoicePrint'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/invoice/{key}/removeReader. Calls `invoice.removeReader`, and answers with the
   * proven receipt.
   */
  invoiceRemoveReader(key: string, fields: RouteFields['invoiceRemoveReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/invoice/{key}/reportPayment. Calls `invoice.reportPayment`, and answers with the
   * proven receipt.
   */
  invoiceReportPayment(key: string, fields: RouteFields['invoiceReportPayment'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/invoice. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  invoiceSearch(parameters?: { 'amountFen'?: number; 'amountFen.max'?: number; 'amountFen.min'?: number; 'code'?: string; 'comparison'?: 'AGREES' | 'DIFFERS' | 'NOT_COMPARED'; 'cursor'?: string; 'institution'?: string; 'institution.part'?: string; 'institutionName'?: string; 'institutionName.part'?: string; 'issueDate'?: number; 'issueDate.max'?: number; 'issueDate.min'?: number; 'limit'?: number; 'number'?: string; 'owner'?: string; 'region'?: string; 'settledDate'?: number; 'settledDate.max'?: number; 'settledDate.min'?: number; 'settledId'?: string; 'settledPooledFen'?: number; 'settledPooledFen.max'?: number; 'settledPooledFen.min'?: number; 'settledSelfPaidFen'?: number; 'settledSelfPaidFen.max'?: number; 'settledSelfPaidFen.min'?: number; 'signed'?: InvoicesFactsSigned; 'status'?: InvoicesStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' | 'institutionName' }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: InvoicesState }> }>;
  /**
   * GET /v1/invoice/{key}. The record, proven. A 404 has the proof of its absence.
   */
  invoiceShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: InvoicesState }>;
  /**
   * GET /v1/totals/invoice. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  invoiceTotals(parameters?: { 'amountFen'?: number; 'amountFen.max'?: number; 'amountFen.min'?: number; 'code'?: string; 'comparison'?: 'AGREES' | 'DIFFERS' | 'NOT_COMPARED'; 'institution'?: string; 'institution.part'?: string; 'institutionName'?: string; 'institutionName.part'?: string; 'issueDate'?: number; 'issueDate.max'?: number; 'issueDate.min'?: number; 'number'?: string; 'owner'?: string; 'region'?: string; 'settledDate'?: number; 'settledDate.max'?: number; 'settledDate.min'?: number; 'settledId'?: string; 'settledPooledFen'?: number; 'settledPooledFen.max'?: number; 'settledPooledFen.min'?: number; 'settledSelfPaidFen'?: number; 'settledSelfPaidFen.max'?: number; 'settledSelfPaidFen.min'?: number; 'signed'?: InvoicesFactsSigned; 'status'?: InvoicesStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' | 'institutionName' }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: { 'amountFen'?: number; 'settledPooledFen'?: number; 'settledSelfPaidFen'?: number } }>;
  /**
   * GET /v1/invoice/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  invoiceTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: InvoicesState; 'withheld'?: boolean }>;
  /**
   * POST /v1/invoice/trails. The histories of up to 1,024 records, each proven. Ask for missing
   * ones singly.
   */
  invoiceTrails(fields: RouteFields['invoiceTrails']): Promise<{ 'trails'?: Array<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: InvoicesState; 'withheld'?: boolean }> }>;
  /**
   * POST /v1/invoice/{key}/unlock. Calls `invoice.unlock`, and answers with the proven receipt.
   */
  invoiceUnlock(key: string, fields: RouteFields['invoiceUnlock'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/invoice/{key}/unpost. Calls `invoice.unpost`, and answers with the proven receipt.
   */
  invoiceUnpost(key: string, fields: RouteFields['invoiceUnpost'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/codes. A one-time code that a person shows to a unit that wants to request
   * consent.
   */
  issueCode(fields: RouteFields['issueCode']): Promise<{ 'code'?: string; 'expiresMs'?: number }>;
  /**
   * POST /v1/imports/{key}. Keeps or replaces the list of an import. Its key is 32 hexadecimal
   * digits.
   */
  keepImportList(key: string, fields: RouteFields['keepImportList']): Promise<{ 'key'?: string; 'summary'?: Record<string, any>; 'timeMs'?: number }>;
  /**
   * POST /v1/sessions. Begins a person's session.
   */
  logIn(fields: RouteFields['logIn']): Promise<{ 'idleSeconds'?: number; 'token'?: string }>;
  /**
   * DELETE /v1/sessions. Ends the session.
   */
  logOut(): Promise<Record<string, any>>;
  /**
   * GET /v1/members. The chain's organisations, members, settings and safeguards.
   */
  members(): Promise<{ 'members'?: Array<{ 'hasIndexKey'?: boolean; 'id'?: string; 'isSuspended'?: boolean; 'organisation'?: string; 'region'?: string; 'roles'?: Array<string>; 'validUntilMs'?: number }>; 'organisations'?: Array<{ 'id'?: string; 'isSuspended'?: boolean }>; 'safeguards'?: Record<string, any>; 'settings'?: Record<string, any> }>;
  /**
   * GET /v1/metrics. Metrics of all posts, in the text format of Prometheus.
   */
  metrics(): Promise<Uint8Array>;
  /**
   * POST /v1/months/{key}/approve. Approves each reviewed claim of a month, but for those with
   * differences.
   */
  monthApprove(key: string, fields: RouteFields['monthApprove'], idempotencyKey?: string): Promise<{ 'changed'?: number; 'changedFen'?: number; 'notes'?: Array<string>; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'period'?: number; 'refused'?: number; 'rows'?: Array<{ 'approved'?: Array<string>; 'askedFen'?: number; 'careRegion'?: string; 'changed'?: boolean; 'claim'?: string; 'doubts'?: Array<Array<string>>; 'dueFen'?: number; 'findings'?: Array<{ 'invoice'?: string; 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string; 'verdict'?: 'UNKNOWN_AT_ORIGIN' | 'DIFFERS' | 'NOT_COMPARED' | 'OUTSIDE_AGREEMENT' }>; 'fund'?: string; 'grantedFen'?: number; 'heldFen'?: number; 'homeRegion'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'leftOut'?: Array<{ 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string }>; 'leftOutCount'?: number; 'listed'?: Array<string>; 'notes'?: Array<string>; 'obstacle'?: string; 'otherSideFen'?: number; 'outsideAgreement'?: number; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'payeeLacks'?: 'entry' | 'confirmation'; 'period'?: number; 'pooledFen'?: number; 'readyFen'?: number; 'refusal'?: string; 'settlements'?: number; 'sort'?: 'ADJUSTMENT' | 'CLEARING'; 'stale'?: boolean; 'statement'?: string; 'status'?: string; 'unclaimedFen'?: number; 'undividedFen'?: number; 'unknownAtOrigin'?: number; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>; 'unknownAtOrigin'?: number }>;
  /**
   * POST /v1/months/{key}/claim. Makes and assesses all institutions' claims of a month, or
   * clearings of a year.
   */
  monthClaim(key: string, fields: RouteFields['monthClaim'], idempotencyKey?: string): Promise<{ 'changed'?: number; 'changedFen'?: number; 'notes'?: Array<string>; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'period'?: number; 'refused'?: number; 'rows'?: Array<{ 'approved'?: Array<string>; 'askedFen'?: number; 'careRegion'?: string; 'changed'?: boolean; 'claim'?: string; 'doubts'?: Array<Array<string>>; 'dueFen'?: number; 'findings'?: Array<{ 'invoice'?: string; 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string; 'verdict'?: 'UNKNOWN_AT_ORIGIN' | 'DIFFERS' | 'NOT_COMPARED' | 'OUTSIDE_AGREEMENT' }>; 'fund'?: string; 'grantedFen'?: number; 'heldFen'?: number; 'homeRegion'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'leftOut'?: Array<{ 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string }>; 'leftOutCount'?: number; 'listed'?: Array<string>; 'notes'?: Array<string>; 'obstacle'?: string; 'otherSideFen'?: number; 'outsideAgreement'?: number; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'payeeLacks'?: 'entry' | 'confirmation'; 'period'?: number; 'pooledFen'?: number; 'readyFen'?: number; 'refusal'?: string; 'settlements'?: number; 'sort'?: 'ADJUSTMENT' | 'CLEARING'; 'stale'?: boolean; 'statement'?: string; 'status'?: string; 'unclaimedFen'?: number; 'undividedFen'?: number; 'unknownAtOrigin'?: number; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>; 'unknownAtOrigin'?: number }>;
  /**
   * POST /v1/months/{key}/clear. Makes and assesses the month's claims with other provinces.
   */
  monthClear(key: string, fields: RouteFields['monthClear'], idempotencyKey?: string): Promise<{ 'changed'?: number; 'changedFen'?: number; 'notes'?: Array<string>; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'period'?: number; 'refused'?: number; 'rows'?: Array<{ 'approved'?: Array<string>; 'askedFen'?: number; 'careRegion'?: string; 'changed'?: boolean; 'claim'?: string; 'doubts'?: Array<Array<string>>; 'dueFen'?: number; 'findings'?: Array<{ 'invoice'?: string; 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string; 'verdict'?: 'UNKNOWN_AT_ORIGIN' | 'DIFFERS' | 'NOT_COMPARED' | 'OUTSIDE_AGREEMENT' }>; 'fund'?: string; 'grantedFen'?: number; 'heldFen'?: number; 'homeRegion'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'leftOut'?: Array<{ 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string }>; 'leftOutCount'?: number; 'listed'?: Array<string>; 'notes'?: Array<string>; 'obstacle'?: string; 'otherSideFen'?: number; 'outsideAgreement'?: number; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'payeeLacks'?: 'entry' | 'confirmation'; 'period'?: number; 'pooledFen'?: number; 'readyFen'?: number; 'refusal'?: string; 'settlements'?: number; 'sort'?: 'ADJUSTMENT' | 'CLEARING'; 'stale'?: boolean; 'statement'?: string; 'status'?: string; 'unclaimedFen'?: number; 'undividedFen'?: number; 'unknownAtOrigin'?: number; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>; 'unknownAtOrigin'?: number }>;
  /**
   * POST /v1/months/{key}/pay. Makes one batch of a month's approved claims that lack nothing.
   */
  monthPay(key: string, fields: RouteFields['monthPay'], idempotencyKey?: string): Promise<{ 'changed'?: number; 'changedFen'?: number; 'notes'?: Array<string>; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'period'?: number; 'refused'?: number; 'rows'?: Array<{ 'approved'?: Array<string>; 'askedFen'?: number; 'careRegion'?: string; 'changed'?: boolean; 'claim'?: string; 'doubts'?: Array<Array<string>>; 'dueFen'?: number; 'findings'?: Array<{ 'invoice'?: string; 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string; 'verdict'?: 'UNKNOWN_AT_ORIGIN' | 'DIFFERS' | 'NOT_COMPARED' | 'OUTSIDE_AGREEMENT' }>; 'fund'?: string; 'grantedFen'?: number; 'heldFen'?: number; 'homeRegion'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'leftOut'?: Array<{ 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string }>; 'leftOutCount'?: number; 'listed'?: Array<string>; 'notes'?: Array<string>; 'obstacle'?: string; 'otherSideFen'?: number; 'outsideAgreement'?: number; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'payeeLacks'?: 'entry' | 'confirmation'; 'period'?: number; 'pooledFen'?: number; 'readyFen'?: number; 'refusal'?: string; 'settlements'?: number; 'sort'?: 'ADJUSTMENT' | 'CLEARING'; 'stale'?: boolean; 'statement'?: string; 'status'?: string; 'unclaimedFen'?: number; 'undividedFen'?: number; 'unknownAtOrigin'?: number; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>; 'unknownAtOrigin'?: number }>;
  /**
   * POST /v1/months/{key}/payees. Enters or confirms the payees of a month's claims, from a
   * table of institutions. With an empty body, from their standing payees.
   */
  monthPayees(key: string, file: Uint8Array, parameters?: { 'cells'?: 'visible' | 'all'; 'column'?: string; 'fund'?: string; 'institution'?: string; 'insurance'?: string; 'replace'?: boolean }, idempotencyKey?: string): Promise<{ 'changed'?: number; 'changedFen'?: number; 'notes'?: Array<string>; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'period'?: number; 'refused'?: number; 'rows'?: Array<{ 'approved'?: Array<string>; 'askedFen'?: number; 'careRegion'?: string; 'changed'?: boolean; 'claim'?: string; 'doubts'?: Array<Array<string>>; 'dueFen'?: number; 'findings'?: Array<{ 'invoice'?: string; 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string; 'verdict'?: 'UNKNOWN_AT_ORIGIN' | 'DIFFERS' | 'NOT_COMPARED' | 'OUTSIDE_AGREEMENT' }>; 'fund'?: string; 'grantedFen'?: number; 'heldFen'?: number; 'homeRegion'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'leftOut'?: Array<{ 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string }>; 'leftOutCount'?: number; 'listed'?: Array<string>; 'notes'?: Array<string>; 'obstacle'?: string; 'otherSideFen'?: number; 'outsideAgreement'?: number; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'payeeLacks'?: 'entry' | 'confirmation'; 'period'?: number; 'pooledFen'?: number; 'readyFen'?: number; 'refusal'?: string; 'settlements'?: number; 'sort'?: 'ADJUSTMENT' | 'CLEARING'; 'stale'?: boolean; 'statement'?: string; 'status'?: string; 'unclaimedFen'?: number; 'undividedFen'?: number; 'unknownAtOrigin'?: number; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>; 'unknownAtOrigin'?: number }>;
  /**
   * GET /v1/months/{key}/progress. How far this desk is with the caller's request about the
   * month; empty if none.
   */
  monthProgress(key: string): Promise<{ 'progress'?: string }>;
  /**
   * POST /v1/months/{key}/refuse. Refuses the named institutions' claims of a month.
   */
  monthRefuse(key: string, fields: RouteFields['monthRefuse'], idempotencyKey?: string): Promise<{ 'changed'?: number; 'changedFen'?: number; 'notes'?: Array<string>; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'period'?: number; 'refused'?: number; 'rows'?: Array<{ 'approved'?: Array<string>; 'askedFen'?: number; 'careRegion'?: string; 'changed'?: boolean; 'claim'?: string; 'doubts'?: Array<Array<string>>; 'dueFen'?: number; 'findings'?: Array<{ 'invoice'?: string; 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string; 'verdict'?: 'UNKNOWN_AT_ORIGIN' | 'DIFFERS' | 'NOT_COMPARED' | 'OUTSIDE_AGREEMENT' }>; 'fund'?: string; 'grantedFen'?: number; 'heldFen'?: number; 'homeRegion'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'leftOut'?: Array<{ 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string }>; 'leftOutCount'?: number; 'listed'?: Array<string>; 'notes'?: Array<string>; 'obstacle'?: string; 'otherSideFen'?: number; 'outsideAgreement'?: number; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'payeeLacks'?: 'entry' | 'confirmation'; 'period'?: number; 'pooledFen'?: number; 'readyFen'?: number; 'refusal'?: string; 'settlements'?: number; 'sort'?: 'ADJUSTMENT' | 'CLEARING'; 'stale'?: boolean; 'statement'?: string; 'status'?: string; 'unclaimedFen'?: number; 'undividedFen'?: number; 'unknownAtOrigin'?: number; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>; 'unknownAtOrigin'?: number }>;
  /**
   * POST /v1/months/{key}/report. Issues each region's fund report and payment form of a month
   * (yyyymm).
   */
  monthReport(key: string, fields: RouteFields['monthReport'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'insurances'?: Array<{ 'advancedFen'?: number; 'bankFen'?: number; 'insurance'?: string; 'otherFundsFen'?: number; 'reportedFen'?: number; 'statements'?: Array<{ 'key'?: string; 'lines'?: Array<{ 'count'?: number; 'fen'?: number; 'item'?: string }>; 'outcome'?: 'ISSUED' | 'UNCHANGED' | 'REHEARSED'; 'recipient'?: string; 'sort'?: string }>; 'unassignedFen'?: number }> }>;
  /**
   * POST /v1/months/{key}/return. Returns the named institutions' claims, or those whose
   * settlements changed.
   */
  monthReturn(key: string, fields: RouteFields['monthReturn'], idempotencyKey?: string): Promise<{ 'changed'?: number; 'changedFen'?: number; 'notes'?: Array<string>; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'period'?: number; 'refused'?: number; 'rows'?: Array<{ 'approved'?: Array<string>; 'askedFen'?: number; 'careRegion'?: string; 'changed'?: boolean; 'claim'?: string; 'doubts'?: Array<Array<string>>; 'dueFen'?: number; 'findings'?: Array<{ 'invoice'?: string; 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string; 'verdict'?: 'UNKNOWN_AT_ORIGIN' | 'DIFFERS' | 'NOT_COMPARED' | 'OUTSIDE_AGREEMENT' }>; 'fund'?: string; 'grantedFen'?: number; 'heldFen'?: number; 'homeRegion'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'leftOut'?: Array<{ 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string }>; 'leftOutCount'?: number; 'listed'?: Array<string>; 'notes'?: Array<string>; 'obstacle'?: string; 'otherSideFen'?: number; 'outsideAgreement'?: number; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'payeeLacks'?: 'entry' | 'confirmation'; 'period'?: number; 'pooledFen'?: number; 'readyFen'?: number; 'refusal'?: string; 'settlements'?: number; 'sort'?: 'ADJUSTMENT' | 'CLEARING'; 'stale'?: boolean; 'statement'?: string; 'status'?: string; 'unclaimedFen'?: number; 'undividedFen'?: number; 'unknownAtOrigin'?: number; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>; 'unknownAtOrigin'?: number }>;
  /**
   * POST /v1/months/{key}/review. Reviews each assessed claim of a month.
   */
  monthReview(key: string, fields: RouteFields['monthReview'], idempotencyKey?: string): Promise<{ 'changed'?: number; 'changedFen'?: number; 'notes'?: Array<string>; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'period'?: number; 'refused'?: number; 'rows'?: Array<{ 'approved'?: Array<string>; 'askedFen'?: number; 'careRegion'?: string; 'changed'?: boolean; 'claim'?: string; 'doubts'?: Array<Array<string>>; 'dueFen'?: number; 'findings'?: Array<{ 'invoice'?: string; 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string; 'verdict'?: 'UNKNOWN_AT_ORIGIN' | 'DIFFERS' | 'NOT_COMPARED' | 'OUTSIDE_AGREEMENT' }>; 'fund'?: string; 'grantedFen'?: number; 'heldFen'?: number; 'homeRegion'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'leftOut'?: Array<{ 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string }>; 'leftOutCount'?: number; 'listed'?: Array<string>; 'notes'?: Array<string>; 'obstacle'?: string; 'otherSideFen'?: number; 'outsideAgreement'?: number; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'payeeLacks'?: 'entry' | 'confirmation'; 'period'?: number; 'pooledFen'?: number; 'readyFen'?: number; 'refusal'?: string; 'settlements'?: number; 'sort'?: 'ADJUSTMENT' | 'CLEARING'; 'stale'?: boolean; 'statement'?: string; 'status'?: string; 'unclaimedFen'?: number; 'undividedFen'?: number; 'unknownAtOrigin'?: number; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>; 'unknownAtOrigin'?: number }>;
  /**
   * GET /v1/months/{key}. The claims of a month (yyyymm) or a year (yyyy), and the settlements
   * that differ.
   */
  monthShow(key: string, parameters?: { 'fund'?: string; 'institution'?: string; 'insurance'?: string }): Promise<{ 'changed'?: number; 'changedFen'?: number; 'notes'?: Array<string>; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'period'?: number; 'refused'?: number; 'rows'?: Array<{ 'approved'?: Array<string>; 'askedFen'?: number; 'careRegion'?: string; 'changed'?: boolean; 'claim'?: string; 'doubts'?: Array<Array<string>>; 'dueFen'?: number; 'findings'?: Array<{ 'invoice'?: string; 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string; 'verdict'?: 'UNKNOWN_AT_ORIGIN' | 'DIFFERS' | 'NOT_COMPARED' | 'OUTSIDE_AGREEMENT' }>; 'fund'?: string; 'grantedFen'?: number; 'heldFen'?: number; 'homeRegion'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'leftOut'?: Array<{ 'pooledFen'?: number; 'reason'?: string; 'settlement'?: string }>; 'leftOutCount'?: number; 'listed'?: Array<string>; 'notes'?: Array<string>; 'obstacle'?: string; 'otherSideFen'?: number; 'outsideAgreement'?: number; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'payeeLacks'?: 'entry' | 'confirmation'; 'period'?: number; 'pooledFen'?: number; 'readyFen'?: number; 'refusal'?: string; 'settlements'?: number; 'sort'?: 'ADJUSTMENT' | 'CLEARING'; 'stale'?: boolean; 'statement'?: string; 'status'?: string; 'unclaimedFen'?: number; 'undividedFen'?: number; 'unknownAtOrigin'?: number; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>; 'unknownAtOrigin'?: number }>;
  /**
   * POST /v1/months/{key}/stays. Explains the points and deductions of institutions' stays in a
   * month or a year.
   */
  monthStays(key: string, fields: RouteFields['monthStays']): Promise<{ 'years'?: Array<{ 'adjustmentFen'?: number; 'clearingFen'?: number; 'dueFen'?: number; 'institution'?: string; 'insurance'?: string; 'lines'?: Array<{ 'count'?: number; 'fen'?: number; 'item'?: string }>; 'notes'?: Array<string>; 'otherClaims'?: Array<string>; 'stayCount'?: number; 'stays'?: Array<{ 'advanceBp'?: number; 'date'?: number; 'days'?: number; 'deductedFen'?: { 'account'?: number; 'aid'?: number; 'civil'?: number; 'other'?: number; 'pooled'?: number; 'serious'?: number }; 'dueFen'?: number; 'factor'?: string; 'findings'?: Array<{ 'fen'?: number; 'fund'?: string; 'rule'?: string }>; 'group'?: string; 'hasUnstatedDays'?: boolean; 'plan'?: string; 'pooledFen'?: number; 'region'?: string; 'settlements'?: Array<string>; 'totalFen'?: number; 'value'?: string; 'weighing'?: { 'base'?: string; 'coefficient'?: string; 'formula'?: 'NORMAL' | 'LOW' | 'HIGH' | 'DAYS' | 'ASSESSED'; 'mean'?: string; 'points'?: string; 'terms'?: string } }>; 'year'?: number }> }>;
  /**
   * POST /v1/entries/move. Proposes or completes moves between units: those of a table, or with
   * `unit`, `to` and an empty body those of all its persons.
   */
  moveEnrolments(file: Uint8Array, parameters?: { 'cells'?: 'visible' | 'all'; 'column'?: string; 'fromDate'?: number; 'rehearse'?: boolean; 'to'?: string; 'unit'?: string }, idempotencyKey?: string): Promise<{ 'notes'?: Array<string>; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'rows'?: Array<{ 'account'?: string; 'fault'?: Problem; 'outcome'?: 'proposed' | 'moved' | 'confirmed' | 'waiting' | 'known' | 'refused'; 'place'?: string }> }>;
  /**
   * GET /v1/network. The status that the nodes report, now and each minute of the last day. Not
   * proven.
   */
  network(): Promise<{ 'history'?: Array<Record<string, any>>; 'nodes'?: Array<Record<string, any>>; 'nowMs'?: number; 'projection'?: { 'position'?: number; 'stopped'?: boolean }; 'validators'?: Array<Record<string, any>> }>;
  /**
   * POST /v1/accounts. Opens the account of a person or unit, unless there is one.
   */
  openAccount(fields: RouteFields['openAccount'], idempotencyKey?: string): Promise<{ 'account'?: string; 'already'?: boolean }>;
  /**
   * POST /v1/packets/{key}/open. Opens the document that arrived for the member in packet
   * CHANNEL:SEQUENCE.
   */
  packetOpen(key: string, fields: RouteFields['packetOpen']): Promise<{ 'businessKey'?: string; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'type'?: string }>; 'messageType'?: string; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'sender'?: string; 'sourceChain'?: string }>;
  /**
   * GET /v1/packets/{key}/trail. Packet CHANNEL:SEQUENCE of one direction, with all that this
   * chain did to it, proven.
   */
  packetTrail(key: string, parameters?: { 'direction'?: 'sent' | 'received' }): Promise<{ 'chains'?: Record<string, any>; 'events'?: Array<{ 'actor'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'proof'?: string; 'value'?: Record<string, any> }>;
  /**
   * GET /v1/packets. The newest packets to and from other chains, and those under way. Each is
   * proven.
   */
  packets(): Promise<{ 'chains'?: Record<string, any>; 'proofs'?: Array<string>; 'received'?: Array<{ 'key'?: string; 'value'?: RelayReceivedPacket }>; 'sent'?: Array<{ 'key'?: string; 'value'?: RelaySentPacket }> }>;
  /**
   * GET /v1/templates/paper. An empty workbook with the columns of paper invoices.
   */
  paperTemplate(): Promise<Uint8Array>;
  /**
   * POST /v1/papers. Enters the paper invoices of a table. A second handler's equal entry
   * records them.
   */
  papersEnter(fields: RouteFields['papersEnter'], parameters?: { 'cells'?: 'visible' | 'all'; 'column'?: string }, idempotencyKey?: string): Promise<{ 'invoices'?: Array<{ 'entry'?: 'entered' | 'recorded' | 'known'; 'invoice'?: string; 'problem'?: Problem; 'refusal'?: string }>; 'notes'?: Array<string>; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }> }>;
  /**
   * GET /v1/patientPage. The address of the page for insured persons; empty if the desk knows
   * none.
   */
  patientPage(): Promise<{ 'url'?: string }>;
  /**
   * GET /v1/payment/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  paymentCertificate(key: string): Promise<Uint8Array>;
  /**
   * POST /v1/payment/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  paymentCertificateOfOriginals(key: string, fields: RouteFields['paymentCertificateOfOriginals'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * GET /v1/exports/payment. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  paymentExport(parameters?: { 'amountFen'?: number; 'amountFen.max'?: number; 'amountFen.min'?: number; 'amounts'?: 'fen' | 'yuan'; 'bank'?: string; 'batch'?: string; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'format'?: 'csv' | 'xlsx'; 'institution'?: string; 'institution.part'?: string; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'limit'?: number; 'line'?: number; 'line.max'?: number; 'line.min'?: number; 'owner'?: string; 'replaces'?: string; 'status'?: FundsPaymentStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' }): Promise<Uint8Array>;
  /**
   * GET /v1/lists/payment.batch/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  paymentListBatch(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsPaymentState }>; 'sums'?: { 'amountFen'?: number } }>;
  /**
   * GET /v1/lists/payment.institution/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  paymentListInstitution(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsPaymentState }>; 'sums'?: { 'amountFen'?: number } }>;
  /**
   * GET /v1/lists/payment.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  paymentListPerson(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsPaymentState }>; 'sums'?: { 'amountFen'?: number } }>;
  /**
   * POST /v1/payment/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  paymentOpen(key: string, fields: RouteFields['paymentOpen'], idempotencyKey?: string): Promise<{ 'caution'?: string; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'name'?: string; 'type'?: string }>; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'use'?: string }>;
  /**
   * GET /v1/payment. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  paymentSearch(parameters?: { 'amountFen'?: number; 'amountFen.max'?: number; 'amountFen.min'?: number; 'bank'?: string; 'batch'?: string; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'institution'?: string; 'institution.part'?: string; 'limit'?: number; 'line'?: number; 'line.max'?: number; 'line.min'?: number; 'owner'?: string; 'replaces'?: string; 'status'?: FundsPaymentStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsPaymentState }> }>;
  /**
   * GET /v1/payment/{key}. The record, proven. A 404 has the proof of its absence.
   */
  paymentShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsPaymentState }>;
  /**
   * GET /v1/totals/payment. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  paymentTotals(parameters?: { 'amountFen'?: number; 'amountFen.max'?: number; 'amountFen.min'?: number; 'bank'?: string; 'batch'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'institution'?: string; 'institution.part'?: string; 'line'?: number; 'line.max'?: number; 'line.min'?: number; 'owner'?: string; 'replaces'?: string; 'status'?: FundsPaymentStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: { 'amountFen'?: number } }>;
  /**
   * GET /v1/payment/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  paymentTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: FundsPaymentState; 'withheld'?: boolean }>;
  /**
   * POST /v1/todos/{key}/perform. Performs a to-do entry, or retries it.
   */
  performTodo(key: string): Promise<{ 'already'?: boolean }>;
  /**
   * POST /v1/years. A person's visits of a year, and the deductibles and caps that are left.
   * With `sealed` it opens no settlement.
   */
  personYear(fields: RouteFields['personYear']): Promise<{ 'limits'?: Array<{ 'capFen'?: number; 'capLeftFen'?: number; 'conditions'?: string; 'deductibleFen'?: number; 'deductibleLeftFen'?: number; 'policy'?: string; 'usedFen'?: number }>; 'pending'?: Array<string>; 'proofs'?: Array<string>; 'visits'?: Array<{ 'aidFen'?: number; 'care'?: string; 'careDate'?: number; 'eligibleFen'?: number; 'institution'?: string; 'insurance'?: string; 'pooledFen'?: number; 'records'?: Array<string>; 'reversed'?: boolean; 'seriousFen'?: number }>; 'year'?: number }>;
  /**
   * GET /v1/templates/plan. An empty workbook with the sheets of a plan.
   */
  planTemplate(): Promise<Uint8Array>;
  /**
   * GET /v1/templates/policy. An empty workbook with the columns of a policy's table.
   */
  policyTemplate(): Promise<Uint8Array>;
  /**
   * POST /v1/proposals/{key}. Proposes changes, in the JSON of `yilian governance propose
   * --changes`.
   */
  propose(key: string, fields: RouteFields['propose'], idempotencyKey?: string): Promise<{ 'already'?: boolean; 'height'?: number; 'proof'?: string; 'transaction'?: string }>;
  /**
   * POST /v1/publication/{key}/approve. Calls `publication.approve`, and answers with the
   * proven receipt.
   */
  publicationApprove(key: string, fields: RouteFields['publicationApprove'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * POST /v1/publication/{key}/assess. Classifies charges by this catalogue, and computes what
   * a policy pays. Records nothing.
   */
  publicationAssess(key: string, fields: RouteFields['publicationAssess']): Promise<{ 'charges'?: Array<{ 'code'?: string; 'eligibleFen'?: number; 'firstSelfPaidFen'?: number; 'grade'?: string; 'listed'?: boolean; 'name'?: string; 'overLimitFen'?: number; 'uncoveredFen'?: number }>; 'eligibleFen'?: number; 'firstSelfPaidFen'?: number; 'height'?: number; 'overLimitFen'?: number; 'paidFen'?: number; 'steps'?: Array<{ 'bandedFen'?: number; 'bands'?: string; 'baseFen'?: number; 'beforeFen'?: number; 'capFen'?: number; 'conditions'?: string; 'deductedFen'?: number; 'deductibleFen'?: number; 'dueFen'?: number; 'fund'?: string; 'row'?: number; 'terms'?: Array<{ 'fen'?: number; 'words'?: string }>; 'usedFen'?: number }>; 'uncoveredFen'?: number }>;
  /**
   * GET /v1/publication/{key}/certificate. The record's facts and trail as PDF, with their
   * proof attached.
   */
  publicationCertificate(key: string): Promise<Uint8Array>;
  /**
   * GET /v1/publication/{key}/changes. The changed cells of the open proposal, and who changed
   * what before.
   */
  publicationChanges(key: string, parameters?: { 'code'?: string; 'offset'?: number }): Promise<{ 'history'?: { 'entries'?: Array<{ 'member'?: string; 'operator'?: string; 'outcome'?: 'direct' | 'waiting' | 'approved' | 'discarded'; 'rows'?: Array<{ 'cells'?: Array<{ 'column'?: string; 'new'?: string; 'old'?: string }>; 'code'?: string; 'example'?: { 'classBFen'?: number; 'daysBefore'?: number; 'earlier'?: number; 'earlierCare'?: string; 'eligibleFen'?: number; 'newFen'?: number; 'oldFen'?: number }; 'fromDate'?: number; 'title'?: string; 'untilDate'?: number }>; 'timeMs'?: number }>; 'partial'?: boolean }; 'proposal'?: { 'authors'?: Array<string>; 'codes'?: number; 'fromDate'?: number; 'next'?: number; 'rows'?: Array<{ 'cells'?: Array<{ 'column'?: string; 'new'?: string; 'old'?: string }>; 'code'?: string; 'example'?: { 'classBFen'?: number; 'daysBefore'?: number; 'earlier'?: number; 'earlierCare'?: string; 'eligibleFen'?: number; 'newFen'?: number; 'oldFen'?: number }; 'fromDate'?: number; 'title'?: string; 'untilDate'?: number }>; 'version'?: number } }>;
  /**
   * POST /v1/publication/{key}/discard. Calls `publication.discard`, and answers with the
   * proven receipt.
   */
  publicationDiscard(key: string, fields: RouteFields['publicationDiscard'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/exports/publication. The same search as CSV or a workbook. The header `Yilian-
   * Cursor` names the next page.
   */
  publicationExport(parameters?: { 'amounts'?: 'fen' | 'yuan'; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'cursor'?: string; 'document'?: string; 'format'?: 'csv' | 'xlsx'; 'fromDate'?: number; 'fromDate.max'?: number; 'fromDate.min'?: number; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'limit'?: number; 'owner'?: string; 'published'?: number; 'published.max'?: number; 'published.min'?: number; 'sort'?: PublicationsFactsSort; 'status'?: PublicationsStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'title'; 'title'?: string; 'title.part'?: string; 'untilDate'?: number; 'untilDate.max'?: number; 'untilDate.min'?: number }): Promise<Uint8Array>;
  /**
   * GET /v1/publication/{key}/figures. The figures of a plan, of a point's value or of a table
   * of rights, as they are read.
   */
  publicationFigures(key: string): Promise<{ 'calculation'?: { 'fundFen'?: number; 'plannedFen'?: number; 'shareBp'?: number }; 'sheets'?: Array<{ 'count'?: number; 'headings'?: Array<string>; 'rows'?: Array<Array<string>>; 'title'?: string }>; 'value'?: { 'othersFen'?: number; 'plan'?: string; 'points'?: string; 'pooledFen'?: number; 'stays'?: number; 'through'?: number; 'value'?: string }; 'version'?: number }>;
  /**
   * POST /v1/publication. Records a file as it is, or those in a ZIP archive. Repeating is
   * safe.
   */
  publicationImport(file: Uint8Array, parameters?: { 'name'?: string; 'owner'?: string; 'update'?: boolean }, idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'records'?: Array<{ 'fault'?: Problem; 'file'?: string; 'key'?: string; 'notes'?: Array<string>; 'outcome'?: 'recorded' | 'known' | 'filed' | 'refused' | 'other' }> }>;
  /**
   * POST /v1/publication/{key}/items. Sets the codes of a publication from catalogues (1301 to
   * 1319), or a policy's table. With a title, sort and fromDate it makes the publication too.
   * Repeating is safe.
   */
  publicationItems(key: string, file: Uint8Array, parameters?: { 'cells'?: 'visible' | 'all'; 'class'?: string; 'classBPercent'?: number; 'column'?: string; 'fromDate'?: number; 'name'?: string; 'only'?: string; 'sort'?: string; 'title'?: string }, idempotencyKey?: string): Promise<{ 'entries'?: number; 'notes'?: Array<string>; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'waitsForApproval'?: boolean }>;
  /**
   * POST /v1/publication/{key}/open. Opens the record's files, by the member's own right or
   * under an authorisation.
   */
  publicationOpen(key: string, fields: RouteFields['publicationOpen'], idempotencyKey?: string): Promise<{ 'caution'?: string; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'name'?: string; 'type'?: string }>; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'use'?: string }>;
  /**
   * POST /v1/publication/{key}/publish. Publishes a document for everybody to read, or a new
   * version of it.
   */
  publicationPublish(key: string, file: Uint8Array, parameters?: { 'document'?: string; 'fromDate'?: number; 'published'?: number; 'sort'?: PublicationsFactsSort; 'title'?: string; 'untilDate'?: number }, idempotencyKey?: string): Promise<{ 'already'?: boolean; 'height'?: number; 'proof'?: string; 'transaction'?: string }>;
  /**
   * GET /v1/publication/{key}/rows. The approved rows of a policy, of the 200 codes changed
   * last, or of one code.
   */
  publicationRows(key: string, parameters?: { 'code'?: string }): Promise<{ 'partial'?: boolean; 'rows'?: Array<{ 'cells'?: Array<{ 'column'?: string; 'new'?: string; 'old'?: string }>; 'code'?: string; 'example'?: { 'classBFen'?: number; 'daysBefore'?: number; 'earlier'?: number; 'earlierCare'?: string; 'eligibleFen'?: number; 'newFen'?: number; 'oldFen'?: number }; 'fromDate'?: number; 'title'?: string; 'untilDate'?: number }> }>;
  /**
   * GET /v1/publication. Searches by facts, the newest change first. Each hit is proven; some
   * may be missing.
   */
  publicationSearch(parameters?: { 'cursor'?: string; 'document'?: string; 'fromDate'?: number; 'fromDate.max'?: number; 'fromDate.min'?: number; 'limit'?: number; 'owner'?: string; 'published'?: number; 'published.max'?: number; 'published.min'?: number; 'sort'?: PublicationsFactsSort; 'status'?: PublicationsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'title'; 'title'?: string; 'title.part'?: string; 'untilDate'?: number; 'untilDate.max'?: number; 'untilDate.min'?: number }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: PublicationsState }> }>;
  /**
   * POST /v1/publication/{key}/setItems. Calls `publication.setItems`, and answers with the
   * proven receipt.
   */
  publicationSetItems(key: string, fields: RouteFields['publicationSetItems'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/publication/{key}. The record, proven. A 404 has the proof of its absence.
   */
  publicationShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: PublicationsState }>;
  /**
   * GET /v1/publication/{key}/table. A policy's table as the workbook that the import of items
   * reads.
   */
  publicationTable(key: string): Promise<Uint8Array>;
  /**
   * GET /v1/totals/publication. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  publicationTotals(parameters?: { 'document'?: string; 'fromDate'?: number; 'fromDate.max'?: number; 'fromDate.min'?: number; 'owner'?: string; 'published'?: number; 'published.max'?: number; 'published.min'?: number; 'sort'?: PublicationsFactsSort; 'status'?: PublicationsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'title'; 'title'?: string; 'title.part'?: string; 'untilDate'?: number; 'untilDate.max'?: number; 'untilDate.min'?: number }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: Record<string, any> }>;
  /**
   * GET /v1/publication/{key}/trail. The record with its history, proven. `earlier` counts
   * events that are left out.
   */
  publicationTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: PublicationsState; 'withheld'?: boolean }>;
  /**
   * POST /v1/publication/trails. The histories of up to 1,024 records, each proven. Ask for
   * missing ones singly.
   */
  publicationTrails(fields: RouteFields['publicationTrails']): Promise<{ 'trails'?: Array<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: PublicationsState; 'withheld'?: boolean }> }>;
  /**
   * POST /v1/publication/{key}/value. Calculates the value of a plan's points through a month,
   * and proposes it.
   */
  publicationValue(key: string, fields: RouteFields['publicationValue'], idempotencyKey?: string): Promise<{ 'key'?: string; 'othersFen'?: number; 'plan'?: string; 'points'?: string; 'pooledFen'?: number; 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'stays'?: number; 'through'?: number; 'value'?: string }>;
  /**
   * POST /v1/publication/{key}/withdraw. Calls `publication.withdraw`, and answers with the
   * proven receipt.
   */
  publicationWithdraw(key: string, fields: RouteFields['publicationWithdraw'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/files. Identifies which invoice or settlement a file or a picture of a QR code is
   * about.
   */
  recognise(file: Uint8Array): Promise<{ 'blinding'?: string; 'facts'?: Record<string, any>; 'key'?: string; 'kind'?: string }>;
  /**
   * GET /v1/reports. The reimbursements of a month (yyyymm; this one by default) beside the
   * last, by group and by stage, and the double claims that were stopped. Counted by the desk.
   */
  report(parameters?: { 'month'?: number }): Promise<{ 'countsClaims'?: boolean; 'days'?: Array<{ 'count'?: number; 'day'?: number; 'fen'?: number }>; 'groups'?: { 'clerk'?: Array<{ 'count'?: number; 'fen'?: number; 'value'?: string }>; 'institution'?: Array<{ 'count'?: number; 'fen'?: number; 'value'?: string }>; 'insurance'?: Array<{ 'count'?: number; 'fen'?: number; 'value'?: string }>; 'region'?: Array<{ 'count'?: number; 'fen'?: number; 'value'?: string }> }; 'month'?: number; 'nowMs'?: number; 'postings'?: { 'count'?: number; 'fen'?: number; 'meanSeconds'?: number }; 'previous'?: { 'days'?: Array<{ 'count'?: number; 'day'?: number; 'fen'?: number }>; 'month'?: number; 'reimbursed'?: { 'count'?: number; 'fen'?: number }; 'stopped'?: { 'count'?: number; 'fen'?: number } }; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'reimbursed'?: { 'count'?: number; 'fen'?: number }; 'stages'?: Array<{ 'passed'?: { 'count'?: number; 'meanSeconds'?: number }; 'status'?: string; 'waiting'?: { 'count'?: number; 'fen'?: number; 'longestSeconds'?: number } }>; 'stopped'?: { 'count'?: number; 'fen'?: number }; 'unit'?: string }>;
  /**
   * GET /v1/reports/rows. The rows that a figure of a report counts, with proofs of their
   * records. `waiting` and `passed` need a `status`; `waiting` has the oldest first.
   */
  reportRows(parameters?: { 'clerk'?: string; 'cursor'?: string; 'day'?: number; 'figure'?: 'reimbursed' | 'postings' | 'stopped' | 'waiting' | 'passed'; 'institution'?: string; 'insurance'?: string; 'limit'?: number; 'month'?: number; 'region'?: string; 'status'?: 'SUBMITTED' | 'ACCEPTED' | 'ASSESSED' | 'REVIEWED' | 'APPROVED' | 'PAYING' }): Promise<{ 'cursor'?: string | null; 'proofs'?: Array<string>; 'rows'?: Array<{ 'clerk'?: string; 'code'?: string; 'fen'?: number; 'institution'?: string; 'insurance'?: string; 'key'?: string; 'kind'?: string; 'region'?: string; 'seconds'?: number; 'timeMs'?: number }> }>;
  /**
   * GET /v1/rules. The rules by which the desk acts for its member.
   */
  rules(): Promise<{ 'adopt'?: Array<'settlement' | 'publication' | 'archive' | 'claim'>; 'answerUses'?: boolean; 'feedback'?: { 'channel'?: string; 'member'?: string } | null; 'flows'?: Array<'attribute' | 'compare' | 'sync' | 'feedback' | 'queries' | 'filings' | 'vouchers' | 'passing' | 'applications' | 'releases' | 'postings' | 'batches' | 'results'>; 'index'?: Array<'account' | 'invoice' | 'settlement' | 'statement' | 'archive' | 'claim' | 'fund' | 'payment' | 'budget'>; 'linkLate'?: boolean; 'partners'?: { 'centre'?: { 'channel'?: string; 'member'?: string }; 'finance'?: { 'channel'?: string; 'member'?: string }; 'national'?: { 'channel'?: string; 'member'?: string }; 'trading'?: { 'channel'?: string; 'member'?: string } }; 'registrars'?: Array<string> }>;
  /**
   * POST /v1/applications. Sends an application for reimbursement to its province. Sending it
   * again is harmless.
   */
  sendApplication(fields: RouteFields['sendApplication']): Promise<{ 'already'?: boolean; 'cause'?: { 'code'?: string; 'remedy'?: string }; 'claim'?: string; 'grantedFen'?: number; 'number'?: string; 'packet'?: string; 'status'?: string }>;
  /**
   * POST /v1/identity/codes. Has the provider send a code to a person's phone, for a check by
   * SMS.
   */
  sendSmsCode(fields: RouteFields['sendSmsCode'], idempotencyKey?: string): Promise<{ 'challenge'?: string; 'notice'?: string; 'standIn'?: boolean }>;
  /**
   * POST /v1/settlement/{key}/addReader. Calls `settlement.addReader`, and answers with the
   * proven receipt.
   */
  settlementAddReader(key: string, fields: RouteFields['settlementAddReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/settlement/{key}/annul. Calls `settlement.annul`, and answers with the proven
   * receipt.
   */
  settlementAnnul(key: string, fields: RouteFields['settlementAnnul'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/settlement/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  settlementCertificate(key: string): Promise<Uint8Array>;
  /**
   * POST /v1/settlement/{key}/certificate. Opens the record, and answers with a certificate
   * that its originals are compared by.
   */
  settlementCertificateOfOriginals(key: string, fields: RouteFields['settlementCertificateOfOriginals'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * POST /v1/settlement/{key}/compareCopy. Calls `settlement.compareCopy`, and answers with the
   * proven receipt.
   */
  settlementCompareCopy(key: string, fields: RouteFields['settlementCompareCopy'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/settlement/{key}/confirm. Calls `settlement.confirm`, and answers with the proven
   * receipt.
   */
  settlementConfirm(key: string, fields: RouteFields['settlementConfirm'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/settlement/{key}/confirmDecision. Calls `settlement.confirmDecision`, and answers
   * with the proven receipt.
   */
  settlementConfirmDecision(key: string, fields: RouteFields['settlementConfirmDecision'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/settlement/{key}/decide. Calls `settlement.decide`, and answers with the proven
   * receipt.
   */
  settlementDecide(key: string, fields: RouteFields['settlementDecide'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/exports/settlement. The same search as CSV or a workbook. The header `Yilian-
   * Cursor` names the next page.
   */
  settlementExport(parameters?: { 'accountFen'?: number; 'accountFen.max'?: number; 'accountFen.min'?: number; 'amounts'?: 'fen' | 'yuan'; 'carePlace'?: string; 'cashFen'?: number; 'cashFen.max'?: number; 'cashFen.min'?: number; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'comparison'?: 'AGREES' | 'DIFFERS' | 'NOT_COMPARED'; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'enrolmentPlace'?: string; 'format'?: 'csv' | 'xlsx'; 'institution'?: string; 'institution.part'?: string; 'institutionName'?: string; 'institutionName.part'?: string; 'insurance'?: string; 'invoice'?: string; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'limit'?: number; 'otherFen'?: number; 'otherFen.max'?: number; 'otherFen.min'?: number; 'owner'?: string; 'pooledFen'?: number; 'pooledFen.max'?: number; 'pooledFen.min'?: number; 'selfPaidFen'?: number; 'selfPaidFen.max'?: number; 'selfPaidFen.min'?: number; 'status'?: SettlementsStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' | 'institutionName'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number; 'voucher'?: string }): Promise<Uint8Array>;
  /**
   * POST /v1/settlement. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  settlementImport(file: Uint8Array, parameters?: { 'carePlace'?: string; 'enrolmentPlace'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'name'?: string; 'owner'?: string; 'revoke'?: boolean }, idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'records'?: Array<{ 'fault'?: Problem; 'file'?: string; 'key'?: string; 'notes'?: Array<string>; 'outcome'?: 'recorded' | 'known' | 'filed' | 'refused' | 'other' }> }>;
  /**
   * POST /v1/settlement/{key}/layout. Opens the record, and answers with a layout file that has
   * its originals inside.
   */
  settlementLayout(key: string, fields: RouteFields['settlementLayout'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * POST /v1/settlement/{key}/link. Calls `settlement.link`, and answers with the proven
   * receipt.
   */
  settlementLink(key: string, fields: RouteFields['settlementLink'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/lists/settlement.between/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  settlementListBetween(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: SettlementsState }>; 'sums'?: { 'accountFen'?: number; 'aidFen'?: number; 'cashFen'?: number; 'civilFen'?: number; 'familyFen'?: number; 'otherFen'?: number; 'otherFundsFen'?: number; 'pooledFen'?: number; 'selfPaidFen'?: number; 'seriousFen'?: number; 'totalFen'?: number } }>;
  /**
   * GET /v1/lists/settlement.held/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  settlementListHeld(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: SettlementsState }>; 'sums'?: { 'accountFen'?: number; 'aidFen'?: number; 'cashFen'?: number; 'civilFen'?: number; 'familyFen'?: number; 'otherFen'?: number; 'otherFundsFen'?: number; 'pooledFen'?: number; 'selfPaidFen'?: number; 'seriousFen'?: number; 'totalFen'?: number } }>;
  /**
   * GET /v1/lists/settlement.institution/{key}. A list of the ledger with its sums, proven to
   * be complete.
   */
  settlementListInstitution(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: SettlementsState }>; 'sums'?: { 'accountFen'?: number; 'aidFen'?: number; 'cashFen'?: number; 'civilFen'?: number; 'familyFen'?: number; 'otherFen'?: number; 'otherFundsFen'?: number; 'pooledFen'?: number; 'selfPaidFen'?: number; 'seriousFen'?: number; 'totalFen'?: number } }>;
  /**
   * GET /v1/lists/settlement.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  settlementListPerson(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: SettlementsState }>; 'sums'?: { 'accountFen'?: number; 'aidFen'?: number; 'cashFen'?: number; 'civilFen'?: number; 'familyFen'?: number; 'otherFen'?: number; 'otherFundsFen'?: number; 'pooledFen'?: number; 'selfPaidFen'?: number; 'seriousFen'?: number; 'totalFen'?: number } }>;
  /**
   * POST /v1/settlement/{key}/open. Opens the record's files, by the member's own right or
   * under an authorisation.
   */
  settlementOpen(key: string, fields: RouteFields['settlementOpen'], idempotencyKey?: string): Promise<{ 'caution'?: string; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'name'?: string; 'type'?: string }>; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'use'?: string }>;
  /**
   * POST /v1/settlement/{key}/preview. Opens the record, and answers with the pages of its
   * layout, in micrometres.
   */
  settlementPreview(key: string, fields: RouteFields['settlementPreview'], idempotencyKey?: string): Promise<{ 'height'?: number; 'pages'?: Array<Array<{ 'boxes'?: Array<Array<number>>; 'colour'?: string; 'sort'?: string; 'text'?: string }>>; 'width'?: number }>;
  /**
   * POST /v1/settlement/{key}/refund. Calls `settlement.refund`, and answers with the proven
   * receipt.
   */
  settlementRefund(key: string, fields: RouteFields['settlementRefund'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/settlement/{key}/removeReader. Calls `settlement.removeReader`, and answers with
   * the proven receipt.
   */
  settlementRemoveReader(key: string, fields: RouteFields['settlementRemoveReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/settlement/{key}/reserve. Calls `settlement.reserve`, and answers with the proven
   * receipt.
   */
  settlementReserve(key: string, fields: RouteFields['settlementReserve'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/settlement/{key}/revoke. Calls `settlement.revoke`, and answers with the proven
   * receipt.
   */
  settlementRevoke(key: string, fields: RouteFields['settlementRevoke'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/settlement. Searches by facts, the newest change first. Each hit is proven; some
   * may be missing.
   */
  settlementSearch(parameters?: { 'accountFen'?: number; 'accountFen.max'?: number; 'accountFen.min'?: number; 'carePlace'?: string; 'cashFen'?: number; 'cashFen.max'?: number; 'cashFen.min'?: number; 'comparison'?: 'AGREES' | 'DIFFERS' | 'NOT_COMPARED'; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'enrolmentPlace'?: string; 'institution'?: string; 'institution.part'?: string; 'institutionName'?: string; 'institutionName.part'?: string; 'insurance'?: string; 'invoice'?: string; 'limit'?: number; 'otherFen'?: number; 'otherFen.max'?: number; 'otherFen.min'?: number; 'owner'?: string; 'pooledFen'?: number; 'pooledFen.max'?: number; 'pooledFen.min'?: number; 'selfPaidFen'?: number; 'selfPaidFen.max'?: number; 'selfPaidFen.min'?: number; 'status'?: SettlementsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' | 'institutionName'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number; 'voucher'?: string }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'pairs'?: { 'agree'?: number; 'differ'?: number; 'notCompared'?: number }; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: SettlementsState }> }>;
  /**
   * GET /v1/settlement/{key}. The record, proven. A 404 has the proof of its absence.
   */
  settlementShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: SettlementsState }>;
  /**
   * GET /v1/totals/settlement. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  settlementTotals(parameters?: { 'accountFen'?: number; 'accountFen.max'?: number; 'accountFen.min'?: number; 'carePlace'?: string; 'cashFen'?: number; 'cashFen.max'?: number; 'cashFen.min'?: number; 'comparison'?: 'AGREES' | 'DIFFERS' | 'NOT_COMPARED'; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'enrolmentPlace'?: string; 'institution'?: string; 'institution.part'?: string; 'institutionName'?: string; 'institutionName.part'?: string; 'insurance'?: string; 'invoice'?: string; 'otherFen'?: number; 'otherFen.max'?: number; 'otherFen.min'?: number; 'owner'?: string; 'pooledFen'?: number; 'pooledFen.max'?: number; 'pooledFen.min'?: number; 'selfPaidFen'?: number; 'selfPaidFen.max'?: number; 'selfPaidFen.min'?: number; 'status'?: SettlementsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' | 'institution' | 'institutionName'; 'totalFen'?: number; 'totalFen.max'?: number; 'totalFen.min'?: number; 'voucher'?: string }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: { 'accountFen'?: number; 'cashFen'?: number; 'otherFen'?: number; 'pooledFen'?: number; 'selfPaidFen'?: number; 'totalFen'?: number } }>;
  /**
   * GET /v1/settlement/{key}/trail. The record with its history, proven. `earlier` counts
   * events that are left out.
   */
  settlementTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: SettlementsState; 'withheld'?: boolean }>;
  /**
   * POST /v1/settlement/trails. The histories of up to 1,024 records, each proven. Ask for
   * missing ones singly.
   */
  settlementTrails(fields: RouteFields['settlementTrails']): Promise<{ 'trails'?: Array<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: SettlementsState; 'withheld'?: boolean }> }>;
  /**
   * POST /v1/settlement/{key}/upload. Reserves the fund's share on the chain that recorded the
   * invoice; with `revoke` frees it.
   */
  settlementUpload(key: string, fields: RouteFields['settlementUpload'], idempotencyKey?: string): Promise<{ 'already'?: boolean; 'height'?: number; 'proof'?: string; 'transaction'?: string }>;
  /**
   * POST /v1/settlement/{key}/void. Calls `settlement.void`, and answers with the proven
   * receipt.
   */
  settlementVoid(key: string, fields: RouteFields['settlementVoid'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/staff. The operators with their posts, and the changes that wait for a second
   * manager.
   */
  staff(): Promise<{ 'changes'?: Array<{ 'by'?: string; 'id'?: string; 'manager'?: boolean; 'name'?: string; 'newPassword'?: boolean; 'operator'?: string; 'posts'?: Array<string>; 'staff'?: string; 'timeMs'?: number }>; 'operators'?: Array<{ 'left'?: boolean; 'loginMs'?: number; 'manager'?: boolean; 'name'?: string; 'operator'?: string; 'posts'?: Array<string>; 'program'?: boolean; 'staff'?: string; 'unit'?: string }>; 'restored'?: { 'confirmedBy'?: string; 'id'?: string } }>;
  /**
   * POST /v1/statement/{key}/addReader. Calls `statement.addReader`, and answers with the
   * proven receipt.
   */
  statementAddReader(key: string, fields: RouteFields['statementAddReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/statement/{key}/annul. Calls `statement.annul`, and answers with the proven
   * receipt.
   */
  statementAnnul(key: string, fields: RouteFields['statementAnnul'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/statement/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  statementCertificate(key: string): Promise<Uint8Array>;
  /**
   * POST /v1/statement/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  statementCertificateOfOriginals(key: string, fields: RouteFields['statementCertificateOfOriginals'], idempotencyKey?: string): Promise<Uint8Array>;
  /**
   * POST /v1/statement/{key}/check. Calculates a derived statement again from its inputs.
   */
  statementCheck(key: string, fields: RouteFields['statementCheck']): Promise<{ 'text'?: string; 'verdict'?: 'AGREE' | 'DIFFER' | 'TYPED' | 'UNREADABLE' }>;
  /**
   * POST /v1/statement/{key}/confirm. Calls `statement.confirm`, and answers with the proven
   * receipt.
   */
  statementConfirm(key: string, fields: RouteFields['statementConfirm'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * POST /v1/statement/{key}/dispute. Calls `statement.dispute`, and answers with the proven
   * receipt.
   */
  statementDispute(key: string, fields: RouteFields['statementDispute'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/exports/statement. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  statementExport(parameters?: { 'amounts'?: 'fen' | 'yuan'; 'codes'?: 'plain' | 'words'; 'columns'?: 'facts' | 'all'; 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'dueMs'?: number; 'dueMs.max'?: number; 'dueMs.min'?: number; 'format'?: 'csv' | 'xlsx'; 'insurance'?: string; 'lang'?: 'en' | 'zh'; 'lastRow'?: 'record' | 'total'; 'limit'?: number; 'owner'?: string; 'period'?: number; 'period.max'?: number; 'period.min'?: number; 'recipient'?: string; 'sort'?: StatementsFactsSort; 'status'?: StatementsStateStatus; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' }): Promise<Uint8Array>;
  /**
   * POST /v1/statement/{key}/gap. Computes a year's gap and its shares, and issues them as
   * statements.
   */
  statementGap(key: string, fields: RouteFields['statementGap'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'statements'?: Array<{ 'advancedFen'?: number; 'key'?: string; 'lines'?: Array<{ 'count'?: number; 'fen'?: number; 'item'?: string }>; 'sort'?: string; 'unassignedFen'?: number }> }>;
  /**
   * POST /v1/statement. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  statementImport(file: Uint8Array, parameters?: { 'cells'?: 'visible' | 'all'; 'column'?: string; 'dueDate'?: string; 'fund'?: string; 'name'?: string; 'owner'?: string; 'place'?: string; 'update'?: boolean }, idempotencyKey?: string): Promise<{ 'receipts'?: Array<{ 'height'?: number; 'proof'?: string; 'transaction'?: string }>; 'records'?: Array<{ 'fault'?: Problem; 'file'?: string; 'key'?: string; 'notes'?: Array<string>; 'outcome'?: 'recorded' | 'known' | 'filed' | 'refused' | 'other' }> }>;
  /**
   * POST /v1/statement/{key}/layout. Answers with a layout file of the statement's lines.
   */
  statementLayout(key: string, fields: RouteFields['statementLayout']): Promise<Uint8Array>;
  /**
   * GET /v1/lists/statement.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  statementListPerson(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: StatementsState }>; 'sums'?: Record<string, any> }>;
  /**
   * GET /v1/lists/statement.recipient/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  statementListRecipient(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'complete'?: boolean; 'inForce'?: number; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: StatementsState }>; 'sums'?: Record<string, any> }>;
  /**
   * POST /v1/statement/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  statementOpen(key: string, fields: RouteFields['statementOpen'], idempotencyKey?: string): Promise<{ 'caution'?: string; 'files'?: Array<{ 'blinding'?: string; 'content'?: string; 'fields'?: Array<{ 'key'?: string; 'label'?: string; 'value'?: any }>; 'name'?: string; 'type'?: string }>; 'proof'?: string; 'provenBy'?: { 'author'?: string; 'basis'?: 'endorsed' | 'author' | 'nodes' | 'signature' | 'owner'; 'block'?: number; 'chain'?: string; 'signers'?: Array<string> }; 'use'?: string }>;
  /**
   * POST /v1/statement/{key}/removeReader. Calls `statement.removeReader`, and answers with the
   * proven receipt.
   */
  statementRemoveReader(key: string, fields: RouteFields['statementRemoveReader'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * GET /v1/statement. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  statementSearch(parameters?: { 'cursor'?: string; 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'dueMs'?: number; 'dueMs.max'?: number; 'dueMs.min'?: number; 'insurance'?: string; 'limit'?: number; 'owner'?: string; 'period'?: number; 'period.max'?: number; 'period.min'?: number; 'recipient'?: string; 'sort'?: StatementsFactsSort; 'status'?: StatementsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' }): Promise<{ 'complete'?: boolean; 'cursor'?: string | null; 'projection'?: { 'logSize'?: number; 'position'?: number }; 'proofs'?: Array<string>; 'records'?: Array<{ 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: StatementsState }> }>;
  /**
   * GET /v1/statement/{key}. The record, proven. A 404 has the proof of its absence.
   */
  statementShow(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: StatementsState }>;
  /**
   * GET /v1/totals/statement. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  statementTotals(parameters?: { 'date'?: number; 'date.max'?: number; 'date.min'?: number; 'dueMs'?: number; 'dueMs.max'?: number; 'dueMs.min'?: number; 'insurance'?: string; 'owner'?: string; 'period'?: number; 'period.max'?: number; 'period.min'?: number; 'recipient'?: string; 'sort'?: StatementsFactsSort; 'status'?: StatementsStateStatus; 'steps'?: boolean; 'text'?: string; 'textIn'?: 'number' | 'beginning' | 'end' }): Promise<{ 'complete'?: boolean; 'count'?: number; 'statuses'?: Record<string, any>; 'sums'?: Record<string, any> }>;
  /**
   * GET /v1/statement/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  statementTrail(key: string, parameters?: { 'steps'?: boolean }): Promise<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: StatementsState; 'withheld'?: boolean }>;
  /**
   * POST /v1/statement/trails. The histories of up to 1,024 records, each proven. Ask for
   * missing ones singly.
   */
  statementTrails(fields: RouteFields['statementTrails']): Promise<{ 'trails'?: Array<{ 'earlier'?: number; 'events'?: Array<{ 'actor'?: string; 'details'?: string; 'height'?: number; 'operation'?: string; 'outcome'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'key'?: string; 'kind'?: string; 'lacks'?: Array<string>; 'news'?: { 'ageMs'?: number; 'chain'?: string; 'hub'?: string; 'name'?: string }; 'proof'?: string; 'turn'?: { 'due'?: string; 'hasHandled'?: boolean; 'needs'?: Array<'entry' | 'confirmation' | 'basis'>; 'others'?: Array<string>; 'steps'?: Array<string> }; 'value'?: StatementsState; 'withheld'?: boolean }> }>;
  /**
   * POST /v1/statement/{key}/uphold. Calls `statement.uphold`, and answers with the proven
   * receipt.
   */
  statementUphold(key: string, fields: RouteFields['statementUphold'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string; 'warnings'?: Array<{ 'cause'?: string; 'overridden'?: boolean; 'text'?: string }> }>;
  /**
   * POST /v1/statement/{key}/withdraw. Calls `statement.withdraw`, and answers with the proven
   * receipt.
   */
  statementWithdraw(key: string, fields: RouteFields['statementWithdraw'], parameters?: { 'rehearse'?: boolean }, idempotencyKey?: string): Promise<{ 'accepted'?: boolean; 'already'?: boolean; 'height'?: number; 'proof'?: string; 'skipped'?: Array<string>; 'transaction'?: string }>;
  /**
   * POST /v1/bankProfiles/{key}. Stores the profile of a bank's organisation. Without `profile`
   * it removes that.
   */
  storeBankProfile(key: string, fields: RouteFields['storeBankProfile']): Promise<{ 'formats'?: Array<{ 'elements'?: Array<Record<string, any>>; 'name'?: string }>; 'profiles'?: Record<string, any> }>;
  /**
   * POST /v1/tables/{key}. Reads a table as its import does, and records nothing. The key is
   * its kind: claim, account, payees, answer, catalogue, policy, paper, settlements,
   * claimPayees, monthPayees, claimList, codes, groups, findings, plan, moves, rights,
   * distinct.
   */
  tablePreview(key: string, file: Uint8Array, parameters?: { 'cells'?: 'visible' | 'all'; 'class'?: string; 'classBPercent'?: number; 'column'?: string; 'fromDate'?: number; 'only'?: string; 'place'?: string }): Promise<{ 'columns'?: Array<{ 'letter'?: string; 'name'?: string; 'needed'?: boolean }>; 'count'?: number; 'fault'?: Problem; 'headings'?: Array<string>; 'notes'?: Array<string>; 'reason'?: string; 'rows'?: Array<Array<string>> }>;
  /**
   * GET /v1/todos. The to-do entries of this desk user, the oldest first. Not proven.
   */
  todos(): Promise<{ 'todos'?: Array<{ 'details'?: Record<string, any>; 'id'?: string; 'problem'?: Problem; 'records'?: Array<{ 'key'?: string; 'kind'?: string }>; 'retried'?: boolean; 'rule'?: 'adopt' | 'answerUses' | 'linkLate' | 'feedback' | 'transferPostings' | 'recordRed' | 'askBank' | 'reportPaper' | 'tellPaper' | 'attribute' | 'compare' | 'reserveShare' | 'correctClaim' | 'correctYear' | 'clearYear' | 'linkBar' | 'confirmStation' | 'sync' | 'answerQuery' | 'shareCodes' | 'sendFiling' | 'adoptFiling' | 'reportVoucher' | 'passDocument' | 'application' | 'release' | 'postings' | 'corrections' | 'batches' | 'results' | 'index'; 'sinceMs'?: number }> }>;
  /**
   * GET /v1/transactions/{key}. The first receipts of a transaction, and its first events of
   * records, proven.
   */
  transaction(key: string, parameters?: { 'kind'?: string; 'record'?: string }): Promise<{ 'calls'?: number; 'events'?: Array<{ 'actor'?: string; 'height'?: number; 'key'?: string; 'kind'?: string; 'operation'?: string; 'outcome'?: string; 'proof'?: string; 'sequence'?: number; 'timeMs'?: number; 'transaction'?: string }>; 'height'?: number; 'more'?: boolean; 'proof'?: string; 'receipts'?: Array<{ 'contract'?: string; 'member'?: string; 'method'?: string; 'refusal'?: string }> }>;
  /**
   * POST /v1/votes/{key}. Casts the vote of the member's organisation. It is final; repeating
   * is safe.
   */
  vote(key: string, fields: RouteFields['vote']): Promise<{ 'already'?: boolean; 'height'?: number; 'proof'?: string; 'transaction'?: string }>;
  /**
   * GET /v1/votes. Open governance proposals, with their changes in the caller's language.
   */
  votes(): Promise<{ 'height'?: number; 'needed'?: number; 'proposals'?: Array<{ 'ballots'?: Array<{ 'approve'?: boolean; 'organisation'?: string }>; 'changes'?: Array<string>; 'deadlineMs'?: number; 'id'?: string; 'lines'?: Array<string>; 'organisation'?: string; 'reason'?: string }> }>;
  /**
   * GET /v1/waiting. The steps for two people that wait for this member, and that no status
   * shows.
   */
  waitingSteps(): Promise<{ 'steps'?: Array<{ 'by'?: string; 'key'?: string; 'kind'?: string; 'step'?: string }> }>;
}

/** The fields that routes take, named after the route. The desk says which it needs. */
export interface RouteFields {
  accountAddTag: { 'phone'?: string; 'tag'?: AccountsTag };
  accountAdoptFiling: { 'key'?: string; 'standing'?: AccountsStanding; 'version'?: number };
  accountAnnul: Record<string, any>;
  accountCertificateOfOriginals: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  accountCheckIdentity: { 'check'?: AccountsIdentityCheck };
  accountClose: { 'reason'?: string; 'version'?: number };
  accountConfirmStanding: { 'kind'?: AccountsStandingKind; 'number'?: string; 'reason'?: string; 'version'?: number };
  accountEndStanding: { 'kind'?: AccountsStandingKind; 'number'?: string; 'reason'?: string };
  accountEndTag: { 'phone'?: string; 'tag'?: AccountsTag };
  accountExportNames: { 'purpose'?: string };
  accountListOpen: { 'name'?: string; 'purpose'?: string };
  accountMoveEnrolment: { 'kind'?: AccountsStandingKind; 'number'?: string; 'reason'?: string; 'version'?: number };
  accountName: { 'name'?: string };
  accountOpen: { 'authorisation'?: string; 'purpose'?: string };
  accountPayee: { 'account'?: string; 'bank'?: string; 'city'?: string; 'holder'?: string; 'person'?: string; 'replace'?: boolean; 'unit'?: string; 'use'?: string };
  accountSetStanding: { 'standing'?: AccountsStanding };
  accountTrails: { 'keys'?: Array<string> };
  aidCheck: { 'measure'?: 'eligible' | 'selfPaid' | 'paid'; 'persons'?: Array<string>; 'thresholds'?: string; 'year'?: number };
  aidList: { 'dueDate'?: number; 'measure'?: 'eligible' | 'selfPaid' | 'paid'; 'recipient'?: string; 'thresholds'?: string; 'year'?: number };
  appoint: { 'manager'?: boolean; 'name'?: string; 'newPassword'?: boolean; 'posts'?: Array<string> };
  archiveAddReader: { 'member'?: string };
  archiveAnnul: Record<string, any>;
  archiveCertificateOfOriginals: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  archiveCheck: { 'check'?: ArchivesCheck };
  archiveLayout: { 'authorisation'?: string; 'format'?: 'pdf' | 'ofd'; 'purpose'?: string; 'use'?: string };
  archiveOpen: { 'authorisation'?: string; 'purpose'?: string; 'version'?: number };
  archivePreview: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  archiveRemoveReader: { 'member'?: string };
  archiveRevoke: { 'reason'?: string; 'version'?: number };
  archiveTrails: { 'keys'?: Array<string> };
  archiveTransfer: { 'owner'?: string; 'reason'?: string; 'statement'?: string; 'version'?: number };
  assignStaff: { 'operator'?: string; 'staff'?: string };
  authorisationAccept: { 'person'?: string; 'records'?: Array<string>; 'unit'?: string };
  authorisationApprove: { 'reason'?: string };
  authorisationGrant: { 'account'?: string; 'facts'?: AuthorisationsFacts; 'tags'?: Array<string> };
  authorisationRefuse: { 'reason'?: string };
  authorisationRequest: { 'code'?: string; 'facts'?: AuthorisationsFacts };
  authorisationRevoke: { 'reason'?: string };
  budgetCertificateOfOriginals: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  budgetOpen: { 'authorisation'?: string; 'purpose'?: string };
  changePassword: { 'password'?: string };
  changeRules: { 'adopt'?: Array<'settlement' | 'publication' | 'archive' | 'claim'>; 'answerUses'?: boolean; 'feedback'?: { 'channel'?: string; 'member'?: string } | null; 'flows'?: Array<'attribute' | 'compare' | 'sync' | 'feedback' | 'queries' | 'filings' | 'vouchers' | 'passing' | 'applications' | 'releases' | 'postings' | 'batches' | 'results'>; 'index'?: Array<'account' | 'invoice' | 'settlement' | 'statement' | 'archive' | 'claim' | 'fund' | 'payment' | 'budget'>; 'linkLate'?: boolean; 'partners'?: { 'centre'?: { 'channel'?: string; 'member'?: string }; 'finance'?: { 'channel'?: string; 'member'?: string }; 'national'?: { 'channel'?: string; 'member'?: string }; 'trading'?: { 'channel'?: string; 'member'?: string } }; 'registrars'?: Array<string> };
  checkPerson: { 'application'?: string; 'authorisation'?: string; 'challenge'?: string; 'code'?: string; 'grantee'?: string; 'means'?: 'face' | 'carrier' | 'sms' | 'idCard'; 'name'?: string; 'person'?: string; 'phone'?: string; 'picture'?: string; 'purpose'?: string };
  claimAccept: { 'reason'?: string; 'version'?: number };
  claimAddReader: { 'member'?: string };
  claimAnnul: Record<string, any>;
  claimAnnulReview: { 'reason'?: string; 'version'?: number };
  claimApprove: { 'despiteDifferences'?: boolean; 'institutions'?: Array<string>; 'reason'?: string; 'version'?: number };
  claimAssess: { 'assessment'?: ClaimsAssessment; 'calculation'?: ClaimsCalculation; 'distinct'?: string; 'reason'?: string; 'regions'?: Array<ClaimsRegion>; 'setOffs'?: Array<ClaimsSetOff>; 'sharesFen'?: Array<number>; 'version'?: number; 'yearly'?: boolean };
  claimCalculate: { 'admissionDate'?: number; 'applicant'?: { 'identityNumber'?: string; 'name'?: string }; 'care'?: string; 'careDate'?: number; 'check'?: { 'outcome'?: Record<string, any>; 'salt'?: string }; 'classBFen'?: number; 'grade'?: string; 'insurance'?: string; 'invoices'?: Array<string>; 'overLimitFen'?: number; 'payee'?: { 'account'?: string; 'bank'?: string; 'city'?: string; 'name'?: string }; 'policy'?: string; 'region'?: string; 'settlements'?: Array<string>; 'uncoveredFen'?: number; 'verify'?: { 'challenge'?: string; 'code'?: string; 'means'?: 'face' | 'carrier' | 'sms' | 'idCard'; 'phone'?: string; 'picture'?: string }; 'version'?: number };
  claimCertificateOfOriginals: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  claimCheckDebt: { 'fund'?: RecordsFund; 'homeRegion'?: string; 'institution'?: string; 'insurance'?: string; 'leftOut'?: Array<ClaimsLeftOut>; 'period'?: number };
  claimComplete: { 'reason'?: string; 'version'?: number };
  claimConfirmBasis: { 'reason'?: string; 'version'?: number };
  claimCorrect: { 'catalogues'?: Array<string>; 'differenceFen'?: number; 'distinct'?: string; 'invoice'?: string; 'policies'?: Array<string>; 'reason'?: string };
  claimDecide: { 'despiteDifferences'?: boolean; 'institutions'?: Array<string>; 'reason'?: string; 'version'?: number };
  claimDifferences: { 'catalogues'?: Array<string>; 'policies'?: Array<string>; 'year'?: number };
  claimGrant: { 'admissionDate'?: number; 'aidFen'?: number; 'care'?: string; 'careDate'?: number; 'classBFen'?: number; 'distinct'?: string; 'grade'?: string; 'grantedFen'?: number; 'overLimitFen'?: number; 'policy'?: string; 'reason'?: string; 'seriousFen'?: number; 'uncoveredFen'?: number; 'version'?: number };
  claimMake: { 'admissionDate'?: number; 'aidFen'?: number; 'applicant'?: { 'identityNumber'?: string; 'name'?: string }; 'care'?: string; 'careDate'?: number; 'check'?: { 'outcome'?: Record<string, any>; 'salt'?: string }; 'classBFen'?: number; 'distinct'?: string; 'grade'?: string; 'grantedFen'?: number; 'insurance'?: string; 'invoices'?: Array<string>; 'overLimitFen'?: number; 'payee'?: { 'account'?: string; 'bank'?: string; 'city'?: string; 'name'?: string }; 'policy'?: string; 'reason'?: string; 'region'?: string; 'relation'?: 'proxy' | 'guardian' | 'heir' | 'carer'; 'seriousFen'?: number; 'settlements'?: Array<string>; 'uncoveredFen'?: number; 'verify'?: { 'challenge'?: string; 'code'?: string; 'means'?: 'face' | 'carrier' | 'sms' | 'idCard'; 'phone'?: string; 'picture'?: string }; 'version'?: number };
  claimNamePayee: { 'account'?: string; 'bank'?: string; 'city'?: string; 'holder'?: string; 'person'?: string; 'reason'?: string; 'relation'?: 'proxy' | 'guardian' | 'heir' | 'carer'; 'replace'?: boolean; 'unit'?: string; 'version'?: number };
  claimOpen: { 'authorisation'?: string; 'purpose'?: string };
  claimPapers: { 'admissionDate'?: number; 'care'?: string; 'careDate'?: number; 'classBFen'?: number; 'grade'?: string; 'overLimitFen'?: number; 'policy'?: string; 'uncoveredFen'?: number };
  claimPass: { 'account'?: string; 'holder'?: string; 'reason'?: string; 'relation'?: 'proxy' | 'guardian' | 'heir' | 'carer'; 'version'?: number };
  claimPayer: { 'identityNumber'?: string; 'invoices'?: Array<string> };
  claimPost: Record<string, any>;
  claimRefuse: { 'reason'?: string; 'version'?: number };
  claimRemoveReader: { 'member'?: string };
  claimReturn: { 'reason'?: string; 'version'?: number };
  claimReview: { 'reason'?: string; 'version'?: number };
  claimTrails: { 'keys'?: Array<string> };
  claimWithdraw: { 'reason'?: string; 'version'?: number };
  claimWriteOff: { 'amountFen'?: number; 'reason'?: string };
  confirmAppointment: { 'drop'?: boolean; 'id'?: string };
  confirmStaff: { 'id'?: string };
  dismiss: Record<string, any>;
  drawCode: { 'text'?: string };
  fileScans: { 'about'?: string; 'channel'?: string; 'code'?: string; 'date'?: number; 'files'?: Array<string>; 'institution'?: string; 'keptElsewhere'?: boolean; 'names'?: Array<string>; 'person'?: string; 'place'?: string; 'record'?: string; 'reference'?: string; 'remark'?: string; 'title'?: string; 'version'?: number; 'years'?: number };
  findPerson: { 'account'?: string; 'person'?: string; 'unit'?: string };
  fundAccept: { 'reason'?: string; 'version'?: number };
  fundAdd: { 'payments'?: Array<FundsAddEntry> };
  fundAddReader: { 'member'?: string };
  fundAnnul: Record<string, any>;
  fundApprove: { 'despiteSilence'?: boolean; 'reason'?: string; 'version'?: number };
  fundCertificateOfOriginals: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  fundCorrect: { 'reason'?: string; 'result'?: FundsResult };
  fundForward: { 'channel'?: string; 'recipient'?: string };
  fundOpen: { 'authorisation'?: string; 'purpose'?: string };
  fundOrder: { 'despiteSilence'?: boolean; 'despiteSuspensions'?: boolean; 'reason'?: string; 'version'?: number };
  fundOrderFile: { 'account'?: string; 'despiteSilence'?: boolean; 'despiteSuspensions'?: boolean; 'format'?: 'icbc' | 'cmb' | 'text'; 'profile'?: Record<string, any>; 'reason'?: string; 'version'?: number };
  fundOverride: { 'payments'?: Array<string>; 'reason'?: string };
  fundPayees: Record<string, any>;
  fundPick: { 'account'?: string; 'bank'?: string; 'banks'?: Array<{ 'bank'?: string; 'city'?: string; 'claim'?: string }>; 'claims'?: Array<string>; 'date'?: number; 'summary'?: string };
  fundReceive: { 'file'?: string; 'reason'?: string };
  fundRecheck: { 'reason'?: string; 'version'?: number };
  fundReconcile: { 'paid'?: FundsTally; 'reason'?: string; 'unpaid'?: FundsTally; 'version'?: number };
  fundRelease: { 'payments'?: Array<string>; 'reason'?: string };
  fundRemoveReader: { 'member'?: string };
  fundReport: { 'results'?: Array<FundsResult> };
  fundReturn: { 'reason'?: string; 'version'?: number };
  fundReview: { 'reason'?: string; 'version'?: number };
  fundRevoke: { 'reason'?: string; 'version'?: number };
  fundSetTerms: { 'account'?: string };
  fundStop: { 'payments'?: Array<string>; 'reason'?: string };
  fundTrails: { 'keys'?: Array<string> };
  invoiceAddReader: { 'channel'?: string; 'member'?: string; 'recipient'?: string };
  invoiceAnnul: Record<string, any>;
  invoiceCertificateOfOriginals: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  invoiceConfirmPayer: { 'person'?: string };
  invoiceExchangePaper: { 'paperCode'?: string; 'paperNumber'?: string };
  invoiceLayout: { 'authorisation'?: string; 'format'?: 'pdf' | 'ofd'; 'purpose'?: string; 'use'?: string };
  invoiceLock: { 'channel'?: string; 'expiresMs'?: number; 'purpose'?: string; 'recipient'?: string };
  invoiceOpen: { 'authorisation'?: string; 'purpose'?: string };
  invoicePost: { 'amountFen'?: number; 'channel'?: string; 'postingId'?: string; 'recipient'?: string };
  invoicePreview: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  invoicePrint: Record<string, any>;
  invoiceRemoveReader: { 'channel'?: string; 'member'?: string; 'recipient'?: string };
  invoiceReportPayment: { 'payment'?: InvoicesPayment; 'postingId'?: string };
  invoiceTrails: { 'keys'?: Array<string> };
  invoiceUnlock: { 'channel'?: string; 'recipient'?: string };
  invoiceUnpost: { 'channel'?: string; 'postingId'?: string; 'recipient'?: string };
  issueCode: { 'person'?: string; 'unit'?: string };
  keepImportList: { 'rows'?: Array<Record<string, any>>; 'summary'?: Record<string, any> };
  logIn: { 'operator'?: string; 'password'?: string };
  monthApprove: { 'despiteDifferences'?: boolean; 'fund'?: string; 'institutions'?: Array<string>; 'insurance'?: string; 'reason'?: string; 'totalFen'?: number };
  monthClaim: { 'distinct'?: Array<{ 'reason'?: string; 'settlement'?: string }>; 'dueDate'?: number; 'fund'?: string; 'institutions'?: Array<string>; 'insurance'?: string; 'place'?: string; 'reason'?: string };
  monthClear: { 'distinct'?: Array<{ 'reason'?: string; 'settlement'?: string }>; 'fund'?: string; 'institutions'?: Array<string>; 'insurance'?: string; 'place'?: string; 'reason'?: string };
  monthPay: { 'account'?: string; 'bank'?: string; 'batch'?: string; 'date'?: number; 'fund'?: string; 'institutions'?: Array<string>; 'insurance'?: string; 'reason'?: string; 'summary'?: string; 'totalFen'?: number };
  monthRefuse: { 'fund'?: string; 'institutions'?: Array<string>; 'insurance'?: string; 'reason'?: string; 'totalFen'?: number };
  monthReport: { 'dueDate'?: number; 'insurance'?: string; 'recipient'?: string; 'region'?: string };
  monthReturn: { 'fund'?: string; 'institutions'?: Array<string>; 'insurance'?: string; 'reason'?: string; 'totalFen'?: number };
  monthReview: { 'fund'?: string; 'institutions'?: Array<string>; 'insurance'?: string; 'reason'?: string; 'totalFen'?: number };
  monthStays: { 'fund'?: string; 'institutions'?: Array<string>; 'insurance'?: string; 'reason'?: string };
  openAccount: { 'insurance'?: string; 'name'?: string; 'person'?: string; 'place'?: string; 'unit'?: string };
  packetOpen: { 'purpose'?: string };
  papersEnter: { 'scan'?: string; 'table'?: string };
  paymentCertificateOfOriginals: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  paymentOpen: { 'authorisation'?: string; 'purpose'?: string };
  personYear: { 'person'?: string; 'policies'?: Array<string>; 'sealed'?: boolean; 'year'?: number };
  propose: { 'changes'?: Array<Record<string, any>>; 'hours'?: number; 'reason'?: string };
  publicationApprove: { 'reason'?: string; 'version'?: number };
  publicationAssess: { 'care'?: string; 'charges'?: Array<{ 'amountFen'?: number; 'code'?: string; 'quantity'?: number | string }>; 'codes'?: string; 'date'?: number; 'earlierEligibleFen'?: number; 'earlierPaidFen'?: Array<number>; 'grade'?: string; 'groups'?: Array<string>; 'place'?: string; 'policy'?: string };
  publicationDiscard: { 'reason'?: string; 'version'?: number };
  publicationOpen: { 'authorisation'?: string; 'purpose'?: string };
  publicationSetItems: { 'items'?: Array<PublicationsItem> };
  publicationTrails: { 'keys'?: Array<string> };
  publicationValue: { 'through'?: number };
  publicationWithdraw: { 'reason'?: string; 'version'?: number };
  sendApplication: { 'applicant'?: { 'identityNumber'?: string; 'name'?: string }; 'check'?: { 'outcome'?: Record<string, any>; 'salt'?: string }; 'insurance'?: string; 'invoices'?: Array<string>; 'number'?: string; 'payee'?: { 'account'?: string; 'bank'?: string; 'city'?: string; 'name'?: string }; 'region'?: string; 'settlements'?: Array<string>; 'verify'?: { 'challenge'?: string; 'code'?: string; 'means'?: 'face' | 'carrier' | 'sms' | 'idCard'; 'phone'?: string; 'picture'?: string } };
  sendSmsCode: { 'account'?: string; 'grantee'?: string; 'holder'?: string; 'name'?: string; 'person'?: string; 'phone'?: string; 'purpose'?: string };
  settlementAddReader: { 'member'?: string };
  settlementAnnul: Record<string, any>;
  settlementCertificateOfOriginals: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  settlementCompareCopy: Record<string, any>;
  settlementConfirm: { 'reason'?: string; 'version'?: number };
  settlementConfirmDecision: { 'invoice'?: string; 'reason'?: string; 'verdict'?: SettlementsDecideVerdict };
  settlementDecide: { 'invoice'?: string; 'reason'?: string; 'verdict'?: SettlementsDecideVerdict };
  settlementLayout: { 'authorisation'?: string; 'format'?: 'pdf' | 'ofd'; 'purpose'?: string; 'use'?: string };
  settlementLink: { 'invoice'?: string };
  settlementOpen: { 'authorisation'?: string; 'purpose'?: string };
  settlementPreview: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  settlementRefund: { 'channel'?: string; 'reason'?: string; 'recipient'?: string; 'version'?: number };
  settlementRemoveReader: { 'member'?: string };
  settlementReserve: { 'invoice'?: string };
  settlementRevoke: { 'channel'?: string; 'reason'?: string; 'recipient'?: string; 'version'?: number };
  settlementTrails: { 'keys'?: Array<string> };
  settlementUpload: { 'channel'?: string; 'recipient'?: string; 'revoke'?: boolean };
  settlementVoid: { 'channel'?: string; 'reason'?: string; 'recipient'?: string; 'version'?: number };
  statementAddReader: { 'member'?: string };
  statementAnnul: Record<string, any>;
  statementCertificateOfOriginals: { 'authorisation'?: string; 'purpose'?: string; 'use'?: string };
  statementCheck: Record<string, any>;
  statementConfirm: { 'reason'?: string; 'version'?: number };
  statementDispute: { 'reason'?: string; 'version'?: number };
  statementGap: { 'baseFen'?: number; 'basis'?: 'accrual' | 'cash' | 'reported'; 'dueDate'?: number; 'governmentFen'?: number; 'insurance'?: string; 'own'?: boolean; 'recipient'?: string; 'region'?: string; 'reports'?: Array<string>; 'shares'?: string; 'update'?: boolean; 'year'?: number };
  statementLayout: { 'format'?: 'pdf' | 'ofd' };
  statementOpen: { 'authorisation'?: string; 'purpose'?: string };
  statementRemoveReader: { 'member'?: string };
  statementTrails: { 'keys'?: Array<string> };
  statementUphold: { 'reason'?: string; 'version'?: number };
  statementWithdraw: { 'reason'?: string; 'version'?: number };
  storeBankProfile: { 'profile'?: Record<string, any> };
  vote: { 'approve'?: boolean; 'opinion'?: string };
}

export type AccountsAdoptFiling = { 'key'?: string; 'record'?: string; 'standing'?: AccountsStanding; 'version'?: number };
export type AccountsChangeTag = { 'record'?: string; 'tag'?: AccountsTag };
export type AccountsCheckIdentity = { 'check'?: AccountsIdentityCheck; 'record'?: string };
export type AccountsFacts = { 'insurance'?: string; 'place'?: string; 'type'?: AccountsFactsType };
export type AccountsFactsType = 'ID_CARD' | 'PASSPORT' | 'OTHER' | 'UNIT_CODE';
export type AccountsIdentityCheck = { 'means'?: AccountsIdentityCheckMeans; 'outcome'?: AccountsIdentityCheckOutcome; 'provider'?: string; 'purpose'?: string; 'reference'?: string; 'timeMs'?: number };
export type AccountsIdentityCheckMeans = 'FACE' | 'CARRIER' | 'SMS' | 'ID_CARD' | 'INSURANCE_CODE';
export type AccountsIdentityCheckOutcome = 'FAILED' | 'RECOGNISED' | 'VERIFIED';
export type AccountsOpen = { 'draft'?: RecordsDraft; 'facts'?: AccountsFacts };
export type AccountsRecordCheck = { 'check'?: AccountsSignedCheck; 'sealed'?: string };
export type AccountsSetStanding = { 'operator'?: string; 'record'?: string; 'standing'?: AccountsStanding };
export type AccountsShareStanding = { 'account'?: string; 'key'?: string; 'kind'?: AccountsStandingKind; 'number'?: string };
export type AccountsShared = { 'account'?: string; 'channel'?: string; 'entry'?: AccountsStanding; 'height'?: number; 'member'?: string; 'packetKey'?: string; 'version'?: number };
export type AccountsSignedCheck = { 'account'?: string; 'application'?: string; 'authorisation'?: string; 'chain'?: string; 'grantee'?: string; 'id'?: string; 'means'?: AccountsIdentityCheckMeans; 'outcome'?: AccountsIdentityCheckOutcome; 'person'?: string; 'provider'?: string; 'purpose'?: string; 'signature'?: string; 'standIn'?: boolean; 'timeMs'?: number };
export type AccountsStanding = { 'by'?: string; 'chosen'?: boolean; 'fromDate'?: number; 'institution'?: string; 'kind'?: AccountsStandingKind; 'number'?: string; 'place'?: string; 'scope'?: string; 'status'?: AccountsStandingStatus; 'untilDate'?: number };
export type AccountsStandingKind = 'ENROLMENT' | 'FILING' | 'BENEFIT' | 'MEDICATION' | 'INSTITUTION' | 'AID' | 'PRESCRIPTION' | 'BLACK' | 'WHITE' | 'SUSPENSION' | 'AGREEMENT' | 'STATION' | 'LICENCE' | 'RIGHT';
export type AccountsStandingStatus = 'PROPOSED' | 'IN_FORCE' | 'ENDED';
export type AccountsStandingStep = { 'kind'?: AccountsStandingKind; 'number'?: string; 'operator'?: string; 'reason'?: string; 'record'?: string };
export type AccountsState = { 'changes'?: Array<AccountsStanding>; 'check'?: AccountsIdentityCheck; 'facts'?: AccountsFacts; 'fromRecord'?: boolean; 'head'?: RecordsHead; 'signed'?: AccountsSignedCheck; 'standings'?: Array<AccountsStanding>; 'status'?: AccountsStateStatus; 'tags'?: Array<AccountsTag> };
export type AccountsStateStatus = 'OPEN' | 'CLOSED' | 'ANNULLED';
export type AccountsTag = { 'kind'?: AccountsTagKind; 'tag'?: string };
export type AccountsTagKind = 'PHONE' | 'INSURED_CODE' | 'FORMER';
export type AccountsTagged = { 'account'?: string };
export type ArchivesCheck = { 'authentic'?: boolean; 'complete'?: boolean; 'problems'?: Array<string>; 'secure'?: boolean; 'stage'?: ArchivesCheckStage; 'timeMs'?: number; 'usable'?: boolean; 'version'?: number };
export type ArchivesCheckCall = { 'check'?: ArchivesCheck; 'record'?: string };
export type ArchivesCheckStage = 'FILING' | 'TRANSFER' | 'PRESERVATION';
export type ArchivesEarlierKey = { 'attachment'?: string; 'key'?: RecordsWrappedKey };
export type ArchivesFacts = { 'category'?: ArchivesFactsCategory; 'date'?: number; 'institution'?: string; 'matter'?: ArchivesMatter; 'years'?: number };
export type ArchivesFactsCategory = 'INSURED' | 'CONTRIBUTION' | 'TRANSFER' | 'CHANGE' | 'MATTER';
export type ArchivesHandOver = { 'earlier'?: Array<ArchivesEarlierKey>; 'keys'?: Array<RecordsWrappedKey>; 'operator'?: string; 'owner'?: string; 'reason'?: string; 'record'?: string; 'statement'?: string; 'version'?: number };
export type ArchivesMatter = { 'channel'?: string; 'outcome'?: string; 'rating'?: number; 'station'?: string };
export type ArchivesPut = { 'draft'?: RecordsDraft; 'facts'?: ArchivesFacts };
export type ArchivesState = { 'checks'?: Array<ArchivesCheck>; 'custodian'?: string; 'facts'?: ArchivesFacts; 'head'?: RecordsHead; 'status'?: ArchivesStateStatus };
export type ArchivesStateStatus = 'FILED' | 'REVOKED' | 'ANNULLED';
export type AuthorisationsAccept = { 'account'?: string; 'name'?: string; 'operator'?: string; 'records'?: Array<string>; 'tags'?: Array<string> };
export type AuthorisationsAnswer = { 'denied'?: string; 'keys'?: Array<AuthorisationsKey>; 'name'?: string };
export type AuthorisationsCodeState = { 'authorisation'?: string; 'expiresMs'?: number; 'registrar'?: string };
export type AuthorisationsDecision = { 'name'?: string; 'operator'?: string; 'reason'?: string };
export type AuthorisationsFacts = { 'code'?: string; 'custodian'?: string; 'expiresMs'?: number; 'fromDate'?: number; 'grantee'?: string; 'kinds'?: Array<string>; 'levels'?: number; 'outlet'?: AuthorisationsFactsOutlet; 'purpose'?: string; 'records'?: Array<string>; 'untilDate'?: number; 'uses'?: number };
export type AuthorisationsFactsOutlet = 'COUNTER' | 'WIDGET' | 'QR_CODE' | 'APP' | 'TERMINAL';
export type AuthorisationsGrant = { 'account'?: string; 'facts'?: AuthorisationsFacts; 'name'?: string; 'tags'?: Array<string> };
export type AuthorisationsHit = { 'member'?: string; 'reason'?: AuthorisationsReason; 'records'?: Array<string> };
export type AuthorisationsHitState = { 'day'?: number; 'operators'?: Array<string> };
export type AuthorisationsIssueCode = { 'account'?: string; 'name'?: string };
export type AuthorisationsKey = { 'further'?: Array<RecordsWrappedKey>; 'key'?: RecordsWrappedKey; 'record'?: string };
export type AuthorisationsReason = { 'operator'?: string; 'purpose'?: string };
export type AuthorisationsRequest = { 'facts'?: AuthorisationsFacts; 'name'?: string; 'operator'?: string };
export type AuthorisationsState = { 'approvers'?: Array<string>; 'by'?: string; 'check'?: string; 'facts'?: AuthorisationsFacts; 'grantedMs'?: number; 'persons'?: Array<RecordsPerson>; 'provider'?: string; 'registrar'?: string; 'standIn'?: boolean; 'status'?: AuthorisationsStateStatus; 'used'?: number };
export type AuthorisationsStateStatus = 'REQUESTED' | 'GRANTED' | 'REFUSED' | 'REVOKED';
export type AuthorisationsUse = { 'authorisation'?: string; 'name'?: string; 'reason'?: AuthorisationsReason; 'records'?: Array<string> };
export type AuthorisationsUseState = { 'contents'?: Array<string>; 'keys'?: Array<AuthorisationsKey>; 'member'?: string; 'owners'?: Array<string>; 'registrar'?: string; 'status'?: AuthorisationsUseStateStatus; 'timeMs'?: number; 'use'?: AuthorisationsUse };
export type AuthorisationsUseStateStatus = 'ASKED' | 'ANSWERED' | 'DENIED';
export type ClaimsAmounts = { 'aidFen'?: number; 'pooledFen'?: number; 'seriousFen'?: number };
export type ClaimsAssess = { 'assessment'?: ClaimsAssessment; 'calculation'?: ClaimsCalculation; 'operator'?: string; 'reason'?: string; 'record'?: string; 'regions'?: Array<ClaimsRegion>; 'setOffs'?: Array<ClaimsSetOff>; 'sharesFen'?: Array<number>; 'version'?: number; 'yearly'?: boolean };
export type ClaimsAssessment = { 'catalogue'?: string; 'classBFen'?: number; 'eligibleFen'?: number; 'grantedFen'?: number; 'items'?: Array<StatementsLine>; 'overLimitFen'?: number; 'uncoveredFen'?: number; 'version'?: number };
export type ClaimsBasis = { 'claim'?: string };
export type ClaimsBill = { 'admissionDate'?: number; 'care'?: RecordsCare; 'careDate'?: number; 'classBFen'?: number; 'deductedFen'?: Array<number>; 'dueFen'?: Array<number>; 'eligibleFen'?: number; 'granted'?: ClaimsAmounts; 'invoice'?: string; 'limited'?: boolean; 'otherFundsFen'?: number; 'policy'?: number; 'region'?: string; 'replaces'?: string; 'rows'?: Array<number>; 'settlement'?: string; 'source'?: ClaimsBillSource; 'stated'?: ClaimsAmounts; 'visit'?: string };
export type ClaimsBillSource = 'ISSUE' | 'DISCHARGE' | 'VISIT' | 'SETTLEMENT' | 'HANDLER';
export type ClaimsCalculation = { 'bills'?: Array<ClaimsBill>; 'care'?: RecordsCare; 'catalogues'?: Array<string>; 'codes'?: Array<string>; 'grade'?: string; 'insurance'?: string; 'policies'?: Array<ClaimsCalculationPolicy>; 'tags'?: Array<string>; 'typed'?: boolean; 'yearFen'?: number };
export type ClaimsCalculationPolicy = { 'name'?: string; 'version'?: number };
export type ClaimsCheckDebt = { 'fund'?: RecordsFund; 'homeRegion'?: string; 'institution'?: string; 'insurance'?: string; 'leftOut'?: Array<ClaimsLeftOut>; 'period'?: number; 'record'?: string };
export type ClaimsCheckYear = { 'lists'?: Array<ClaimsCheckYearList> };
export type ClaimsCheckYearList = { 'kind'?: string; 'tag'?: string; 'totals'?: RecordsTotals; 'year'?: number };
export type ClaimsConfirmBasis = { 'operator'?: string; 'reason'?: string; 'record'?: string; 'version'?: number };
export type ClaimsDebt = { 'causes'?: Array<string>; 'lapsedFen'?: number; 'proposedFen'?: number; 'proposer'?: ClaimsWorker; 'repaidFen'?: number; 'setOffFen'?: number; 'writtenOffFen'?: number };
export type ClaimsDebtor = { 'months'?: Array<ClaimsSetOff> };
export type ClaimsDecision = { 'invoices'?: Array<string>; 'operator'?: string; 'reviewer'?: string; 'timeMs'?: number; 'version'?: number };
export type ClaimsFacts = { 'agency'?: string; 'application'?: string; 'askedFen'?: number; 'assessment'?: ClaimsAssessment; 'basis'?: string; 'business'?: ClaimsFactsBusiness; 'careRegion'?: string; 'corrects'?: string; 'date'?: number; 'fund'?: RecordsFund; 'homeRegion'?: string; 'institution'?: string; 'insurance'?: string; 'invoices'?: Array<string>; 'period'?: number; 'settlements'?: Array<string>; 'totalFen'?: number };
export type ClaimsFactsBusiness = 'REMOTE' | 'SCATTERED' | 'MATERNITY' | 'ALLOWANCE' | 'SPECIAL' | 'MAKE_UP' | 'MONTH' | 'CLEARING' | 'PREPAYMENT' | 'REFUND' | 'TRANSFER' | 'ALLOCATION' | 'MANUAL' | 'RECOVERY' | 'BETWEEN';
export type ClaimsLeftOut = { 'fen'?: number; 'period'?: number; 'settlement'?: string };
export type ClaimsNamePayee = { 'commitment'?: string; 'operator'?: string; 'reason'?: string; 'record'?: string; 'sealed'?: RecordsContent; 'treasurers'?: Array<RecordsWrappedKey>; 'version'?: number };
export type ClaimsPayee = { 'commitment'?: string; 'confirmedBy'?: string; 'enteredBy'?: string; 'late'?: boolean };
export type ClaimsPayeeState = { 'facts'?: ClaimsPayee; 'head'?: RecordsHead; 'status'?: ClaimsPayeeStateStatus };
export type ClaimsPayeeStateStatus = 'ENTERED' | 'ANNULLED';
export type ClaimsRecovery = { 'approvedFen'?: number; 'freed'?: Array<number>; 'orderedFen'?: number; 'paidFen'?: number; 'returned'?: Array<number> };
export type ClaimsRegion = { 'code'?: string; 'fen'?: number; 'period'?: number };
export type ClaimsSetOff = { 'claim'?: string; 'fen'?: number; 'period'?: number };
export type ClaimsState = { 'basisConfirmedBy'?: string; 'debt'?: ClaimsDebt; 'decision'?: ClaimsDecision; 'facts'?: ClaimsFacts; 'head'?: RecordsHead; 'overpaid'?: Array<string>; 'payee'?: ClaimsPayee; 'payment'?: string; 'recovery'?: ClaimsRecovery; 'regions'?: Array<ClaimsRegion>; 'setOffs'?: Array<ClaimsSetOff>; 'shared'?: Array<string>; 'sharesFen'?: Array<number>; 'status'?: ClaimsStateStatus; 'workers'?: Array<ClaimsWorker>; 'yearly'?: boolean };
export type ClaimsStateStatus = 'SUBMITTED' | 'ACCEPTED' | 'ASSESSED' | 'REVIEWED' | 'APPROVED' | 'PAYING' | 'PAID' | 'RECOVERED' | 'REFUSED' | 'WITHDRAWN' | 'ANNULLED';
export type ClaimsSubmit = { 'draft'?: RecordsDraft; 'facts'?: ClaimsFacts };
export type ClaimsWorker = { 'member'?: string; 'reviews'?: boolean; 'staff'?: string };
export type ClaimsWriteOff = { 'amountFen'?: number; 'operator'?: string; 'reason'?: string; 'record'?: string };
export type ClaimsYear = { 'approved'?: Array<ClaimsSetOff>; 'claimedFen'?: Array<number>; 'cleared'?: Array<ClaimsSetOff>; 'clearings'?: Array<string>; 'leftOut'?: Array<ClaimsLeftOut>; 'outsideFen'?: number; 'setOffFen'?: number; 'withFunds'?: Array<number> };
export type FundsAdd = { 'payments'?: Array<FundsAddEntry>; 'record'?: string };
export type FundsAddEntry = { 'amountFen'?: number; 'claims'?: Array<string>; 'name'?: string; 'replaces'?: string };
export type FundsBudget = { 'leastFen'?: number; 'mostFen'?: number; 'quarterFen'?: Array<number>; 'totalFen'?: number };
export type FundsBudgetState = { 'facts'?: FundsBudget; 'head'?: RecordsHead; 'paidFen'?: number; 'reservedFen'?: number; 'status'?: FundsBudgetStateStatus };
export type FundsBudgetStateStatus = 'UNSET' | 'IN_FORCE' | 'ANNULLED';
export type FundsCompare = { 'complete'?: boolean; 'orders'?: Array<FundsStatedOrder> };
export type FundsComparison = { 'banks'?: Array<string>; 'invoices'?: Array<string>; 'missing'?: Array<FundsStatedOrder>; 'neighbours'?: Array<FundsNeighbour>; 'round'?: number };
export type FundsCorrect = { 'operator'?: string; 'reason'?: string; 'record'?: string; 'result'?: FundsResult };
export type FundsCustody = { 'bank'?: Array<RecordsReader>; 'earlyFailures'?: number; 'foundAtBank'?: boolean; 'packetKey'?: string; 'round'?: number; 'stopCount'?: number; 'stops'?: string; 'tied'?: boolean };
export type FundsFacts = { 'bank'?: string; 'business'?: ClaimsFactsBusiness; 'count'?: number; 'date'?: number; 'insurance'?: string; 'summary'?: string; 'totalFen'?: number };
export type FundsFile = { 'account'?: string; 'commitment'?: string; 'format'?: string; 'operator'?: string; 'reason'?: string; 'record'?: string };
export type FundsGenerate = { 'draft'?: RecordsDraft; 'facts'?: FundsFacts };
export type FundsHold = { 'banks'?: Array<string>; 'channels'?: Array<string>; 'invoices'?: Array<string> };
export type FundsItem = { 'item'?: string; 'paidFen'?: number; 'waitingFen'?: number };
export type FundsNeighbour = { 'channel'?: string; 'posts'?: boolean; 'received'?: number; 'sent'?: number };
export type FundsPayment = { 'amountFen'?: number; 'bank'?: string; 'batch'?: string; 'claims'?: Array<string>; 'date'?: number; 'institution'?: string; 'items'?: Array<StatementsLine>; 'line'?: number; 'replaces'?: string };
export type FundsPaymentState = { 'facts'?: FundsPayment; 'head'?: RecordsHead; 'outOfRange'?: boolean; 'overrideBy'?: string; 'overrideReviewer'?: string; 'proposed'?: FundsResult; 'recalled'?: string; 'result'?: FundsResult; 'status'?: FundsPaymentStateStatus; 'stopNumber'?: number; 'suspended'?: boolean; 'unapplied'?: FundsResult };
export type FundsPaymentStateStatus = 'WAITING' | 'PAID' | 'FAILED' | 'BOUNCED' | 'STOPPED' | 'ANNULLED';
export type FundsReconcile = { 'operator'?: string; 'paid'?: FundsTally; 'reason'?: string; 'record'?: string; 'unpaid'?: FundsTally; 'version'?: number };
export type FundsRegions = { 'codes'?: Array<string> };
export type FundsReport = { 'record'?: string; 'results'?: Array<FundsResult> };
export type FundsResult = { 'amountFen'?: number; 'code'?: string; 'entry'?: string; 'payment'?: string; 'status'?: FundsPaymentStateStatus; 'timeMs'?: number };
export type FundsSetBudget = { 'budget'?: string; 'facts'?: FundsBudget; 'operator'?: string; 'reason'?: string };
export type FundsSetTerms = { 'account'?: string; 'bank'?: Array<RecordsAddReader>; 'record'?: string };
export type FundsState = { 'account'?: string; 'accountUnreviewed'?: boolean; 'bounced'?: FundsTally; 'businesses'?: Array<string>; 'custody'?: FundsCustody; 'facts'?: FundsFacts; 'failed'?: FundsTally; 'head'?: RecordsHead; 'items'?: Array<FundsItem>; 'makers'?: Array<string>; 'nothing'?: Array<string>; 'paid'?: FundsTally; 'receivedBy'?: string; 'status'?: FundsStateStatus; 'stopped'?: FundsTally; 'waiting'?: FundsTally; 'warnings'?: FundsWarnings; 'workers'?: Array<ClaimsWorker> };
export type FundsStateStatus = 'GENERATED' | 'ACCEPTED' | 'REVIEWED' | 'RECHECKED' | 'APPROVED' | 'ORDERED' | 'ANSWERED' | 'RECONCILED' | 'RETURNED' | 'REVOKED' | 'ANNULLED';
export type FundsStatedOrder = { 'bank'?: string; 'batch'?: string; 'lines'?: FundsTally; 'member'?: string; 'number'?: string };
export type FundsStop = { 'operator'?: string; 'payments'?: Array<string>; 'reason'?: string; 'record'?: string };
export type FundsSummary = { 'ordered'?: string; 'returned'?: string };
export type FundsTally = { 'count'?: number; 'fen'?: number };
export type FundsWarnings = { 'corrections'?: number; 'outOfRange'?: number; 'overBudget'?: Array<string>; 'overrides'?: number; 'recalled'?: number; 'suspended'?: number };
export type InvoicesAsk = { 'checkCode'?: string; 'keeper'?: string; 'name'?: string; 'record'?: string };
export type InvoicesBillListener = { 'chain'?: string; 'isOlder'?: boolean; 'recipient'?: string; 'round'?: number; 'status'?: InvoicesBillStatus; 'toldVersion'?: number };
export type InvoicesBillOrigin = { 'chain'?: string; 'isOlder'?: boolean; 'reported'?: InvoicesBillReport; 'status'?: InvoicesBillStatus };
export type InvoicesBillReport = { 'after'?: number; 'asked'?: Array<InvoicesPosting>; 'facts'?: InvoicesFacts; 'origin'?: string; 'postings'?: Array<InvoicesPosting>; 'recipient'?: string; 'round'?: number };
export type InvoicesBillStatus = { 'askers'?: Array<string>; 'fundFen'?: number; 'limitFen'?: number; 'paidElsewhere'?: boolean; 'redCode'?: string; 'redNumber'?: string; 'version'?: number };
export type InvoicesConfirmEvidence = { 'code'?: string; 'number'?: string; 'sequence'?: number };
export type InvoicesConfirmPayer = { 'operator'?: string; 'record'?: string };
export type InvoicesEnterPaper = { 'digest'?: string; 'name'?: string; 'operator'?: string };
export type InvoicesEvidence = { 'sequence'?: number; 'verifiedBy'?: Array<string> };
export type InvoicesExchangePaper = { 'code'?: string; 'number'?: string; 'paperCode'?: string; 'paperNumber'?: string };
export type InvoicesFacts = { 'amountFen'?: number; 'code'?: string; 'institution'?: string; 'institutionName'?: string; 'issueDate'?: number; 'number'?: string; 'region'?: string; 'settled'?: InvoicesSettled; 'signed'?: InvoicesFactsSigned };
export type InvoicesFactsSigned = 'NOT_CHECKED' | 'NOT_SIGNED' | 'NOT_CHECKABLE' | 'VERIFIED';
export type InvoicesHold = { 'chain'?: string; 'expiresMs'?: number; 'holder'?: string; 'passage'?: InvoicesPassage; 'purpose'?: string; 'sinceMs'?: number; 'unit'?: string };
export type InvoicesKin = { 'invoices'?: Array<InvoicesKinEntry>; 'settlements'?: Array<string>; 'shares'?: Array<InvoicesKinEntry> };
export type InvoicesKinEntry = { 'claimedAgain'?: boolean; 'count'?: number; 'date'?: number; 'fen'?: number; 'record'?: string; 'released'?: Array<string> };
export type InvoicesLink = { 'accepted'?: Array<string>; 'differing'?: Array<string>; 'ended'?: boolean; 'otherFundsFen'?: number; 'pooledFen'?: number; 'reserved'?: boolean; 'settlement'?: string };
export type InvoicesLock = { 'code'?: string; 'expiresMs'?: number; 'number'?: string; 'purpose'?: string };
export type InvoicesPaper = { 'code'?: string; 'number'?: string; 'timeMs'?: number };
export type InvoicesPaperState = { 'alikeShare'?: string; 'askers'?: Array<string>; 'chain'?: string; 'digest'?: string; 'facts'?: InvoicesFacts; 'givenFor'?: string; 'listeners'?: Array<InvoicesBillListener>; 'member'?: string; 'origins'?: Array<InvoicesBillOrigin>; 'passage'?: InvoicesPassage; 'person'?: RecordsPerson; 'postings'?: Array<InvoicesPosting>; 'refusal'?: string; 'round'?: number };
export type InvoicesPassage = { 'channel'?: string; 'ending'?: boolean; 'sequence'?: number };
export type InvoicesPayment = { 'amountFen'?: number; 'timeMs'?: number; 'transaction'?: string };
export type InvoicesPhoneMatch = { 'after'?: number; 'confirmer'?: string; 'former'?: RecordsSubjects; 'payer'?: RecordsSubjects };
export type InvoicesPlace = { 'name'?: string; 'passage'?: InvoicesPassage; 'paymentSent'?: boolean; 'status'?: InvoicesPlaceStatus };
export type InvoicesPlaceStatus = 'WAITING' | 'ACKNOWLEDGED' | 'REFUSED' | 'DISPUTED';
export type InvoicesPost = { 'amountFen'?: number; 'code'?: string; 'number'?: string; 'postingId'?: string };
export type InvoicesPostedShare = { 'fen'?: number; 'passage'?: InvoicesPassage; 'settlement'?: string; 'unit'?: string };
export type InvoicesPosting = { 'amountFen'?: number; 'chain'?: string; 'claim'?: string; 'member'?: string; 'ofPaper'?: boolean; 'owed'?: boolean; 'passage'?: InvoicesPassage; 'payment'?: InvoicesPayment; 'place'?: InvoicesPlace; 'postingId'?: string; 'retriedAt'?: number; 'timeMs'?: number; 'transfer'?: InvoicesPostingTransfer; 'unit'?: string };
export type InvoicesPostingTransfer = 'NONE' | 'DUE' | 'OVERPAID';
export type InvoicesPrint = { 'code'?: string; 'number'?: string };
export type InvoicesPutBlue = { 'content'?: RecordsContent; 'facts'?: InvoicesFacts; 'owner'?: string; 'subjects'?: RecordsSubjects };
export type InvoicesPutDetail = { 'code'?: string; 'content'?: RecordsContent; 'number'?: string };
export type InvoicesPutPaper = { 'contents'?: Array<RecordsContent>; 'facts'?: InvoicesFacts; 'operator'?: string; 'subjects'?: RecordsSubjects };
export type InvoicesPutRed = { 'blueCode'?: string; 'blueNumber'?: string; 'content'?: RecordsContent; 'facts'?: InvoicesFacts; 'owner'?: string; 'subjects'?: RecordsSubjects };
export type InvoicesQuestion = { 'ask'?: InvoicesAsk; 'member'?: string; 'verdict'?: InvoicesQuestionVerdict };
export type InvoicesQuestionVerdict = 'OPEN' | 'AGREES' | 'DIFFERS' | 'UNKNOWN';
export type InvoicesReply = { 'name'?: string; 'verdict'?: InvoicesQuestionVerdict };
export type InvoicesReportPayment = { 'code'?: string; 'number'?: string; 'payment'?: InvoicesPayment; 'postingId'?: string };
export type InvoicesSettled = { 'date'?: number; 'id'?: string; 'pooledFen'?: number; 'selfPaidFen'?: number };
export type InvoicesSharedName = { 'joined'?: boolean; 'reversed'?: boolean; 'settlements'?: Array<string>; 'spelling'?: string; 'upload'?: InvoicesUpload };
export type InvoicesState = { 'awaitsReport'?: boolean; 'bill'?: InvoicesBillStatus; 'copyLink'?: InvoicesLink; 'evidence'?: InvoicesEvidence; 'facts'?: InvoicesFacts; 'head'?: RecordsHead; 'hold'?: InvoicesHold; 'lacksShare'?: boolean; 'link'?: InvoicesLink; 'originReserves'?: boolean; 'otherFundsFen'?: number; 'paper'?: InvoicesPaper; 'postedShare'?: InvoicesPostedShare; 'postings'?: Array<InvoicesPosting>; 'prints'?: number; 'relatedCode'?: string; 'relatedNumber'?: string; 'releasedOver'?: Array<string>; 'revoked'?: Array<InvoicesPosting>; 'revokedByUnit'?: boolean; 'status'?: InvoicesStateStatus; 'turns'?: Array<InvoicesTurn>; 'typed'?: InvoicesTyped; 'upload'?: InvoicesUpload; 'use'?: InvoicesUse };
export type InvoicesStateFunds = { 'facts'?: InvoicesFacts; 'otherFundsFen'?: number };
export type InvoicesStateStatus = 'RECORDED' | 'REVERSED' | 'ANNULLED';
export type InvoicesSupply = { 'facts'?: InvoicesFacts; 'subjects'?: RecordsSubjects };
export type InvoicesTurn = { 'chain'?: string; 'count'?: number; 'lockedMs'?: number; 'unit'?: string };
export type InvoicesTyped = { 'copyFundsFen'?: number; 'reports'?: boolean; 'reserved'?: boolean };
export type InvoicesUnlock = { 'code'?: string; 'number'?: string };
export type InvoicesUnpost = { 'code'?: string; 'number'?: string; 'postingId'?: string };
export type InvoicesUpload = { 'chain'?: string; 'id'?: string; 'otherFundsFen'?: number; 'pooledFen'?: number };
export type InvoicesUse = { 'after'?: number; 'annulled'?: boolean; 'events'?: number; 'lockedUntilMs'?: number; 'postedFen'?: number; 'redCode'?: string; 'redNumber'?: string };
export type Problem = { 'cause'?: string; 'code'?: string; 'field'?: string; 'proof'?: string; 'remedy'?: string; 'status'?: number; 'value'?: string };
export type PublicationsAgain = { 'deductibleFen'?: number };
export type PublicationsBenefit = { 'capFen'?: number; 'deductibleFen'?: number; 'tiers'?: Array<PublicationsTier> };
export type PublicationsChange = { 'codes'?: Array<string>; 'facts'?: PublicationsFacts; 'fromDate'?: number; 'operator'?: string; 'reason'?: string; 'record'?: string; 'withdraws'?: boolean };
export type PublicationsCharge = { 'firstSelfPaidBp'?: number; 'grade'?: PublicationsChargeGrade; 'limit'?: number; 'name'?: string };
export type PublicationsChargeGrade = 'NONE' | 'A' | 'B';
export type PublicationsFacts = { 'document'?: string; 'fromDate'?: number; 'published'?: number; 'sort'?: PublicationsFactsSort; 'title'?: string; 'untilDate'?: number };
export type PublicationsFactsSort = 'POLICY' | 'CATALOGUE' | 'STYLE' | 'RULE' | 'CODES' | 'PLAN';
export type PublicationsItem = { 'code'?: string; 'endedDate'?: number; 'sources'?: PublicationsSources; 'term'?: PublicationsTerm };
export type PublicationsItemState = { 'code'?: string; 'proposal'?: PublicationsProposedTerms; 'publication'?: string; 'sources'?: PublicationsSources; 'terms'?: Array<PublicationsTerm>; 'version'?: number };
export type PublicationsMapping = { 'code'?: string };
export type PublicationsProposal = { 'contents'?: Array<RecordsContent>; 'facts'?: PublicationsFacts; 'fromDate'?: number; 'number'?: number; 'owner'?: string; 'version'?: number; 'withdraws'?: boolean };
export type PublicationsProposedTerms = { 'number'?: number; 'sources'?: PublicationsSources; 'terms'?: Array<PublicationsTerm> };
export type PublicationsPut = { 'draft'?: RecordsDraft; 'facts'?: PublicationsFacts };
export type PublicationsRow = { 'again'?: PublicationsAgain; 'benefit'?: PublicationsBenefit; 'capCare'?: Array<RecordsCare>; 'care'?: Array<RecordsCare>; 'deductibleCapFen'?: number; 'deductibleCare'?: Array<RecordsCare>; 'firstSelfPaidBp'?: number; 'fund'?: RecordsFund; 'further'?: boolean; 'furtherGroups'?: Array<string>; 'grade'?: string; 'group'?: string; 'laterDeductiblesFen'?: Array<number>; 'period'?: PublicationsRowPeriod; 'periodCapFen'?: number; 'place'?: PublicationsRowPlace; 'reach'?: PublicationsRowReach; 'withClassB'?: boolean; 'withoutDeductible'?: boolean; 'yearly'?: boolean; 'yearlyBands'?: boolean };
export type PublicationsRowPeriod = 'VISIT' | 'DAY' | 'MONTH' | 'QUARTER';
export type PublicationsRowPlace = 'ANYWHERE' | 'LOCAL' | 'FILED' | 'UNFILED';
export type PublicationsRowReach = 'UNLIMITED' | 'PROVINCE' | 'BEYOND';
export type PublicationsScheme = { 'rows'?: Array<PublicationsRow> };
export type PublicationsSetItems = { 'items'?: Array<PublicationsItem>; 'operator'?: string; 'record'?: string };
export type PublicationsSource = { 'classBBp'?: number; 'fromDate'?: number; 'group'?: string; 'id'?: string; 'property'?: PublicationsSourceProperty; 'region'?: string; 'sort'?: string; 'untilDate'?: number; 'updated'?: number; 'value'?: number; 'withdrawn'?: boolean };
export type PublicationsSourceProperty = 'LISTED' | 'GRADE' | 'LIMIT' | 'SHARE';
export type PublicationsSources = { 'rows'?: Array<PublicationsSource> };
export type PublicationsState = { 'approvals'?: Array<number>; 'backdatedMs'?: number; 'facts'?: PublicationsFacts; 'head'?: RecordsHead; 'proposal'?: PublicationsProposal; 'status'?: PublicationsStateStatus };
export type PublicationsStateStatus = 'PROPOSED' | 'IN_FORCE' | 'WITHDRAWN' | 'ANNULLED';
export type PublicationsTerm = { 'benefit'?: PublicationsBenefit; 'charge'?: PublicationsCharge; 'fromDate'?: number; 'mapping'?: PublicationsMapping; 'scheme'?: PublicationsScheme; 'threshold'?: PublicationsThreshold; 'untilDate'?: number };
export type PublicationsThreshold = { 'least'?: number; 'most'?: number };
export type PublicationsTier = { 'aboveFen'?: number; 'ratioBp'?: number };
export type RecordsAddReader = { 'keys'?: Array<RecordsWrappedKey>; 'member'?: string; 'record'?: string };
export type RecordsAdopt = { 'channel'?: string; 'draft'?: RecordsDraft; 'sequence'?: number };
export type RecordsAnnul = { 'record'?: string };
export type RecordsAttach = { 'draft'?: RecordsDraft };
export type RecordsAttribute = { 'operator'?: string; 'record'?: string; 'subjects'?: RecordsSubjects };
export type RecordsCare = 'UNSTATED' | 'OUTPATIENT' | 'INPATIENT' | 'CHRONIC' | 'PHARMACY' | 'MATERNITY';
export type RecordsContent = { 'attachment'?: string; 'commitment'?: string; 'ownerKey'?: RecordsWrappedKey; 'schema'?: number; 'sealer'?: string };
export type RecordsCopy = { 'channel'?: string; 'content'?: RecordsContent; 'sequence'?: number };
export type RecordsDestination = { 'after'?: number; 'chain'?: string; 'recipient'?: string };
export type RecordsDraft = { 'contents'?: Array<RecordsContent>; 'name'?: string; 'operator'?: string; 'owner'?: string; 'subjects'?: RecordsSubjects; 'version'?: number };
export type RecordsFund = 'POOLED' | 'SERIOUS' | 'ACCOUNT' | 'CIVIL' | 'AID' | 'OTHER';
export type RecordsHead = { 'after'?: number; 'contents'?: Array<RecordsContent>; 'copies'?: Array<RecordsCopy>; 'destinations'?: Array<RecordsDestination>; 'hands'?: Array<string>; 'openings'?: Array<RecordsOpenings>; 'origin'?: RecordsOrigin; 'owner'?: string; 'persons'?: Array<RecordsPerson>; 'readers'?: Array<RecordsReader>; 'version'?: number };
export type RecordsListed = { 'record'?: string };
export type RecordsOpenings = { 'count'?: number; 'organisation'?: string };
export type RecordsOrigin = { 'adopted'?: boolean; 'chain'?: string; 'channel'?: string; 'contents'?: Array<string>; 'sequence'?: number; 'through'?: string };
export type RecordsPerson = { 'matter'?: string; 'organisation'?: string; 'staff'?: string };
export type RecordsReader = { 'by'?: string; 'chain'?: string; 'keys'?: Array<RecordsWrappedKey>; 'member'?: string; 'sinceMs'?: number };
export type RecordsRemoveReader = { 'member'?: string; 'record'?: string };
export type RecordsStep = { 'operator'?: string; 'reason'?: string; 'record'?: string; 'version'?: number };
export type RecordsSubject = { 'part'?: RecordsSubjectPart; 'tag'?: string };
export type RecordsSubjectPart = 'PERSON' | 'UNIT' | 'APPLICANT' | 'PAYER' | 'PAYEE';
export type RecordsSubjects = { 'by'?: string; 'elements'?: string; 'subjects'?: Array<RecordsSubject> };
export type RecordsTotals = { 'fen'?: Array<number>; 'records'?: number };
export type RecordsWrappedKey = { 'keyId'?: string; 'recipient'?: string; 'wrapped'?: string };
export type RelayAcknowledgement = { 'failure'?: RelayFailure; 'height'?: number; 'open'?: boolean; 'result'?: string };
export type RelayDepositor = { 'gateway'?: string; 'trustRoot'?: string };
export type RelayFailure = 'FAILURE_NONE' | 'FAILURE_TIMED_OUT' | 'FAILURE_MESSAGE_TYPE' | 'FAILURE_BODY' | 'FAILURE_UNKNOWN_RECIPIENT' | 'FAILURE_BUSINESS_KEY' | 'FAILURE_OTHER_PACKET' | 'FAILURE_CONTENT' | 'FAILURE_REFUSED' | 'FAILURE_UNDECIDED' | 'FAILURE_EFFECT';
export type RelayPacket = { 'body'?: string; 'businessKey'?: string; 'channel'?: string; 'commitment'?: string; 'destinationChain'?: string; 'messageType'?: string; 'organisation'?: string; 'policy'?: string; 'purpose'?: string; 'recipient'?: string; 'schema'?: number; 'schemaVersion'?: number; 'sender'?: string; 'sentMs'?: number; 'sequence'?: number; 'sourceChain'?: string; 'timeoutMs'?: number; 'told'?: string; 'version'?: number };
export type RelayReceivedPacket = { 'depositor'?: RelayDepositor; 'outcome'?: RelayAcknowledgement; 'packet'?: RelayPacket; 'records'?: Array<RelayReencryption>; 'sealed'?: RelaySealed };
export type RelayReencryption = { 'body'?: string; 'signature'?: string };
export type RelaySealed = { 'attachment'?: string; 'keys'?: Array<RecordsWrappedKey> };
export type RelaySentPacket = { 'givenUp'?: Array<string>; 'outcome'?: RelayAcknowledgement; 'packet'?: RelayPacket; 'sealed'?: RelaySealed; 'state'?: RelaySentPacketState };
export type RelaySentPacketState = 'SENT' | 'ACKNOWLEDGED' | 'FAILED' | 'TIMED_OUT' | 'COMPENSATED';
export type SettlementsCompareCopy = { 'record'?: string };
export type SettlementsDecide = { 'invoice'?: string; 'operator'?: string; 'reason'?: string; 'record'?: string; 'verdict'?: SettlementsDecideVerdict };
export type SettlementsDecideVerdict = 'NONE' | 'ACCEPT' | 'RELEASE' | 'WAIVE';
export type SettlementsDetails = { 'careCode'?: string; 'classBFen'?: number; 'clearedAs'?: RecordsCare; 'dayKnown'?: boolean; 'deductedFen'?: number; 'largeFen'?: number; 'lines'?: Array<SettlementsFundLine>; 'retired'?: boolean; 'statesClassB'?: boolean; 'statesDeducted'?: boolean; 'working'?: boolean };
export type SettlementsFacts = { 'accountFen'?: number; 'carePlace'?: string; 'cashFen'?: number; 'date'?: number; 'enrolmentPlace'?: string; 'institution'?: string; 'institutionName'?: string; 'insurance'?: string; 'invoice'?: string; 'otherFen'?: number; 'pooledFen'?: number; 'selfPaidFen'?: number; 'totalFen'?: number; 'voucher'?: string };
export type SettlementsFundLine = { 'code'?: string; 'fen'?: number; 'inSum'?: boolean; 'payer'?: SettlementsFundLinePayer };
export type SettlementsFundLinePayer = 'UNKNOWN' | 'POOLED' | 'OTHER' | 'SERIOUS' | 'LARGE' | 'CIVIL' | 'AID' | 'INSTITUTION' | 'ACCOUNT';
export type SettlementsFunds = { 'aidFen'?: number; 'civilFen'?: number; 'familyFen'?: number; 'otherFundsFen'?: number; 'seriousFen'?: number };
export type SettlementsLink = { 'invoice'?: string; 'record'?: string };
export type SettlementsNumber = { 'chain'?: string; 'copy'?: string; 'invoice'?: string; 'settlement'?: string; 'unpaired'?: Array<SettlementsNumberUnpaired> };
export type SettlementsNumberUnpaired = { 'date'?: number; 'record'?: string; 'released'?: Array<string>; 'rounded'?: boolean; 'totalFen'?: number };
export type SettlementsPair = { 'awaitsOrigin'?: boolean; 'differing'?: Array<string>; 'distinct'?: boolean; 'invoice'?: string; 'linked'?: boolean; 'named'?: string; 'needsOrigin'?: boolean; 'numberReserved'?: boolean; 'numberTaken'?: boolean; 'olderOrigin'?: boolean; 'otherProvince'?: boolean; 'proposal'?: SettlementsDecide; 'proposer'?: string; 'refusedAtOrigin'?: boolean; 'released'?: Array<string>; 'reservedAtOrigin'?: boolean; 'reservedFen'?: number; 'reservedInvoice'?: string; 'waived'?: boolean };
export type SettlementsParticulars = { 'care'?: RecordsCare; 'careDate'?: number; 'details'?: SettlementsDetails; 'eligibleFen'?: number; 'funds'?: SettlementsFunds };
export type SettlementsPut = { 'draft'?: RecordsDraft; 'facts'?: SettlementsFacts; 'particulars'?: SettlementsParticulars };
export type SettlementsReservation = { 'compared'?: boolean; 'date'?: number; 'distinct'?: boolean; 'ends'?: boolean; 'institution'?: string; 'invoice'?: string; 'origin'?: string; 'otherFundsFen'?: number; 'pooledFen'?: number; 'record'?: string; 'released'?: Array<string>; 'round'?: number; 'totalFen'?: number; 'waived'?: boolean };
export type SettlementsReservationState = { 'asked'?: SettlementsReservation; 'channel'?: string; 'failure'?: RelayFailure; 'granted'?: SettlementsReservation; 'result'?: string; 'sentMs'?: number; 'sequence'?: number; 'underWay'?: boolean };
export type SettlementsRoute = { 'channel'?: string; 'recipient'?: string };
export type SettlementsState = { 'between'?: boolean; 'claims'?: Array<string>; 'facts'?: SettlementsFacts; 'head'?: RecordsHead; 'heldAtOrigin'?: boolean; 'invoice'?: string; 'pair'?: SettlementsPair; 'status'?: SettlementsStateStatus; 'unfundedFen'?: number };
export type SettlementsStateStatus = 'SETTLED' | 'CONFIRMED' | 'VOID' | 'REVOKED' | 'REFUNDED' | 'ANNULLED';
export type SettlementsSupply = { 'particulars'?: SettlementsParticulars; 'record'?: string };
export type StatementsFacts = { 'date'?: number; 'dueMs'?: number; 'insurance'?: string; 'lines'?: Array<StatementsLine>; 'period'?: number; 'recipient'?: string; 'sort'?: StatementsFactsSort };
export type StatementsFactsSort = 'LEDGER' | 'PAYMENT_FORM' | 'FUND_REPORT' | 'COLLECTION' | 'GAP' | 'GAP_SHARE' | 'FINDING' | 'GROUPING' | 'LIST' | 'HAND_OVER';
export type StatementsIssue = { 'draft'?: RecordsDraft; 'facts'?: StatementsFacts };
export type StatementsLine = { 'count'?: number; 'fen'?: number; 'item'?: string };
export type StatementsState = { 'claims'?: Array<string>; 'differing'?: Array<string>; 'facts'?: StatementsFacts; 'head'?: RecordsHead; 'status'?: StatementsStateStatus; 'transferred'?: number };
export type StatementsStateStatus = 'ISSUED' | 'CONFIRMED' | 'DISPUTED' | 'UPHELD' | 'WITHDRAWN' | 'ANNULLED';

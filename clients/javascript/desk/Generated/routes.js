// DO NOT EDIT. Written by scripts/generate-clients.
// routes.d.ts documents the interface.

export const WORKFLOWS = [
  "account/name", "archive/transfer", "claim/correct", "claim/grant", "claim/make",
  "claim/pass", "claim/post", "fund/answer", "fund/forward", "fund/orderFile", "fund/pick",
  "fund/table", "publication/items", "publication/publish", "publication/value",
  "settlement/upload", "statement/gap"];

export class Routes {
  #caller;

  constructor(caller) {
    this.#caller = caller;
  }

  accountAddTag(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/addTag', { key, fields, parameters, idempotencyKey, once: true });
  }

  accountAdoptFiling(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/adoptFiling', { key, fields, parameters, idempotencyKey, once: true });
  }

  accountAnnul(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/annul', { key, fields, parameters, idempotencyKey, once: true });
  }

  accountCertificate(key) {
    return this.#caller.file('GET', 'account/{key}/certificate', { key });
  }

  accountCertificateOfOriginals(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'account/{key}/certificate', { key, fields, idempotencyKey, once: true });
  }

  accountCheckIdentity(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/checkIdentity', { key, fields, parameters, idempotencyKey, once: true });
  }

  accountClose(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/close', { key, fields, parameters, idempotencyKey, once: true });
  }

  accountConfirmStanding(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/confirmStanding', { key, fields, parameters, idempotencyKey, once: true });
  }

  accountEndStanding(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/endStanding', { key, fields, parameters, idempotencyKey, once: true });
  }

  accountEndTag(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/endTag', { key, fields, parameters, idempotencyKey, once: true });
  }

  accountExport(parameters) {
    return this.#caller.file('GET', 'exports/account', { parameters });
  }

  accountExportNames(fields, parameters) {
    return this.#caller.file('POST', 'exports/account', { fields, parameters });
  }

  accountImport(file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account', { file, parameters, idempotencyKey, once: true });
  }

  accountListListed(key, parameters) {
    return this.#caller.json('GET', 'lists/account.listed/{key}', { key, parameters });
  }

  accountListOpen(key, fields) {
    return this.#caller.json('POST', 'lists/account.listed/{key}/open', { key, fields });
  }

  accountMoveEnrolment(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/moveEnrolment', { key, fields, parameters, idempotencyKey, once: true });
  }

  accountName(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/name', { key, fields, idempotencyKey, once: true });
  }

  accountOpen(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/open', { key, fields, idempotencyKey, once: true });
  }

  accountPayee(fields, idempotencyKey) {
    return this.#caller.json('POST', 'accounts/payee', { fields, idempotencyKey, once: true });
  }

  accountSearch(parameters) {
    return this.#caller.json('GET', 'account', { parameters });
  }

  accountSetStanding(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'account/{key}/setStanding', { key, fields, parameters, idempotencyKey, once: true });
  }

  accountShow(key, parameters) {
    return this.#caller.json('GET', 'account/{key}', { key, parameters });
  }

  accountTemplate() {
    return this.#caller.file('GET', 'templates/account', {  });
  }

  accountTotals(parameters) {
    return this.#caller.json('GET', 'totals/account', { parameters });
  }

  accountTrail(key, parameters) {
    return this.#caller.json('GET', 'account/{key}/trail', { key, parameters });
  }

  accountTrails(fields) {
    return this.#caller.json('POST', 'account/trails', { fields });
  }

  aidCheck(fields) {
    return this.#caller.json('POST', 'aid', { fields });
  }

  aidList(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'aid/{key}', { key, fields, idempotencyKey, once: true });
  }

  application(key) {
    return this.#caller.json('GET', 'applications/{key}', { key });
  }

  appoint(key, fields) {
    return this.#caller.json('POST', 'staff/{key}', { key, fields });
  }

  archiveAddReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'archive/{key}/addReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  archiveAnnul(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'archive/{key}/annul', { key, fields, parameters, idempotencyKey, once: true });
  }

  archiveCertificate(key) {
    return this.#caller.file('GET', 'archive/{key}/certificate', { key });
  }

  archiveCertificateOfOriginals(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'archive/{key}/certificate', { key, fields, idempotencyKey, once: true });
  }

  archiveCheck(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'archive/{key}/check', { key, fields, parameters, idempotencyKey, once: true });
  }

  archiveExport(parameters) {
    return this.#caller.file('GET', 'exports/archive', { parameters });
  }

  archiveImport(file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'archive', { file, parameters, idempotencyKey, once: true });
  }

  archiveLayout(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'archive/{key}/layout', { key, fields, idempotencyKey, once: true });
  }

  archiveListPerson(key, parameters) {
    return this.#caller.json('GET', 'lists/archive.person/{key}', { key, parameters });
  }

  archiveOpen(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'archive/{key}/open', { key, fields, idempotencyKey, once: true });
  }

  archivePreview(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'archive/{key}/preview', { key, fields, idempotencyKey, once: true });
  }

  archiveRemoveReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'archive/{key}/removeReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  archiveRevoke(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'archive/{key}/revoke', { key, fields, parameters, idempotencyKey, once: true });
  }

  archiveSearch(parameters) {
    return this.#caller.json('GET', 'archive', { parameters });
  }

  archiveShow(key, parameters) {
    return this.#caller.json('GET', 'archive/{key}', { key, parameters });
  }

  archiveTotals(parameters) {
    return this.#caller.json('GET', 'totals/archive', { parameters });
  }

  archiveTrail(key, parameters) {
    return this.#caller.json('GET', 'archive/{key}/trail', { key, parameters });
  }

  archiveTrails(fields) {
    return this.#caller.json('POST', 'archive/trails', { fields });
  }

  archiveTransfer(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'archive/{key}/transfer', { key, fields, idempotencyKey, once: true });
  }

  assignStaff(fields) {
    return this.#caller.json('POST', 'staff', { fields });
  }

  authorisationAccept(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'authorisation/{key}/accept', { key, fields, parameters, idempotencyKey, once: true });
  }

  authorisationApprove(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'authorisation/{key}/approve', { key, fields, parameters, idempotencyKey, once: true });
  }

  authorisationCertificate(key) {
    return this.#caller.file('GET', 'authorisation/{key}/certificate', { key });
  }

  authorisationExport(parameters) {
    return this.#caller.file('GET', 'exports/authorisation', { parameters });
  }

  authorisationGrant(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'authorisation/{key}/grant', { key, fields, parameters, idempotencyKey, once: true });
  }

  authorisationListPerson(key, parameters) {
    return this.#caller.json('GET', 'lists/authorisation.person/{key}', { key, parameters });
  }

  authorisationRefuse(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'authorisation/{key}/refuse', { key, fields, parameters, idempotencyKey, once: true });
  }

  authorisationRequest(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'authorisation/{key}/request', { key, fields, parameters, idempotencyKey, once: true });
  }

  authorisationRevoke(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'authorisation/{key}/revoke', { key, fields, parameters, idempotencyKey, once: true });
  }

  authorisationSearch(parameters) {
    return this.#caller.json('GET', 'authorisation', { parameters });
  }

  authorisationShow(key, parameters) {
    return this.#caller.json('GET', 'authorisation/{key}', { key, parameters });
  }

  authorisationTotals(parameters) {
    return this.#caller.json('GET', 'totals/authorisation', { parameters });
  }

  authorisationTrail(key, parameters) {
    return this.#caller.json('GET', 'authorisation/{key}/trail', { key, parameters });
  }

  bankProfiles() {
    return this.#caller.json('GET', 'bankProfiles', {  });
  }

  block(key) {
    return this.#caller.json('GET', 'blocks/{key}', { key });
  }

  blocks() {
    return this.#caller.json('GET', 'blocks', {  });
  }

  budgetCertificate(key) {
    return this.#caller.file('GET', 'budget/{key}/certificate', { key });
  }

  budgetCertificateOfOriginals(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'budget/{key}/certificate', { key, fields, idempotencyKey, once: true });
  }

  budgetExport(parameters) {
    return this.#caller.file('GET', 'exports/budget', { parameters });
  }

  budgetOpen(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'budget/{key}/open', { key, fields, idempotencyKey, once: true });
  }

  budgetSearch(parameters) {
    return this.#caller.json('GET', 'budget', { parameters });
  }

  budgetShow(key, parameters) {
    return this.#caller.json('GET', 'budget/{key}', { key, parameters });
  }

  budgetTotals(parameters) {
    return this.#caller.json('GET', 'totals/budget', { parameters });
  }

  budgetTrail(key, parameters) {
    return this.#caller.json('GET', 'budget/{key}/trail', { key, parameters });
  }

  changePassword(fields) {
    return this.#caller.json('POST', 'password', { fields });
  }

  changeRules(fields) {
    return this.#caller.json('POST', 'rules', { fields });
  }

  changes(parameters) {
    return this.#caller.json('GET', 'changes', { parameters });
  }

  channels() {
    return this.#caller.json('GET', 'channels', {  });
  }

  checkPerson(fields, idempotencyKey) {
    return this.#caller.json('POST', 'identity/checks', { fields, idempotencyKey, once: true });
  }

  claimAccept(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/accept', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimAddReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/addReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimAnnul(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/annul', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimAnnulReview(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/annulReview', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimApprove(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/approve', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimAssess(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/assess', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimCalculate(key, fields) {
    return this.#caller.json('POST', 'claim/{key}/calculate', { key, fields });
  }

  claimCalculation(key) {
    return this.#caller.json('GET', 'claim/{key}/calculation', { key });
  }

  claimCertificate(key) {
    return this.#caller.file('GET', 'claim/{key}/certificate', { key });
  }

  claimCertificateOfOriginals(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'claim/{key}/certificate', { key, fields, idempotencyKey, once: true });
  }

  claimCheckDebt(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/checkDebt', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimComplete(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/complete', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimConfirmBasis(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/confirmBasis', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimCorrect(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/correct', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimDecide(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/decide', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimDifferences(fields) {
    return this.#caller.json('POST', 'differences', { fields });
  }

  claimExport(parameters) {
    return this.#caller.file('GET', 'exports/claim', { parameters });
  }

  claimGrant(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/grant', { key, fields, idempotencyKey, once: true });
  }

  claimImport(file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim', { file, parameters, idempotencyKey, once: true });
  }

  claimListAgency(key, parameters) {
    return this.#caller.json('GET', 'lists/claim.agency/{key}', { key, parameters });
  }

  claimListInstitution(key, parameters) {
    return this.#caller.json('GET', 'lists/claim.institution/{key}', { key, parameters });
  }

  claimListPerson(key, parameters) {
    return this.#caller.json('GET', 'lists/claim.person/{key}', { key, parameters });
  }

  claimMake(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/make', { key, fields, idempotencyKey, once: true });
  }

  claimNamePayee(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/namePayee', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimOpen(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/open', { key, fields, idempotencyKey, once: true });
  }

  claimPapers(key, fields) {
    return this.#caller.json('POST', 'claim/{key}/papers', { key, fields });
  }

  claimPass(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/pass', { key, fields, idempotencyKey, once: true });
  }

  claimPayer(key, fields) {
    return this.#caller.json('POST', 'claim/{key}/payer', { key, fields });
  }

  claimPost(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/post', { key, fields, idempotencyKey, once: true });
  }

  claimRefuse(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/refuse', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimRemoveReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/removeReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimReturn(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/return', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimReview(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/review', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimSearch(parameters) {
    return this.#caller.json('GET', 'claim', { parameters });
  }

  claimShow(key, parameters) {
    return this.#caller.json('GET', 'claim/{key}', { key, parameters });
  }

  claimTemplate() {
    return this.#caller.file('GET', 'templates/claim', {  });
  }

  claimTotals(parameters) {
    return this.#caller.json('GET', 'totals/claim', { parameters });
  }

  claimTrail(key, parameters) {
    return this.#caller.json('GET', 'claim/{key}/trail', { key, parameters });
  }

  claimTrails(fields) {
    return this.#caller.json('POST', 'claim/trails', { fields });
  }

  claimWithdraw(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/withdraw', { key, fields, parameters, idempotencyKey, once: true });
  }

  claimWriteOff(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'claim/{key}/writeOff', { key, fields, parameters, idempotencyKey, once: true });
  }

  confirmAppointment(key, fields) {
    return this.#caller.json('POST', 'staff/{key}/confirm', { key, fields });
  }

  confirmEntries(file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'entries/confirm', { file, parameters, idempotencyKey, once: true });
  }

  confirmStaff(fields) {
    return this.#caller.json('POST', 'restore/confirm', { fields });
  }

  debts(parameters) {
    return this.#caller.json('GET', 'debts', { parameters });
  }

  decisions() {
    return this.#caller.json('GET', 'decisions', {  });
  }

  declineTodo(key) {
    return this.#caller.json('POST', 'todos/{key}/decline', { key });
  }

  describe() {
    return this.#caller.json('GET', 'desk', {  });
  }

  dismiss(key, fields) {
    return this.#caller.json('POST', 'staff/{key}/dismiss', { key, fields });
  }

  drawCode(fields) {
    return this.#caller.json('POST', 'qr', { fields });
  }

  events(parameters) {
    return this.#caller.stream('GET', 'events', { parameters });
  }

  fileScans(fields, idempotencyKey) {
    return this.#caller.json('POST', 'scans', { fields, idempotencyKey, once: true });
  }

  findPerson(fields) {
    return this.#caller.json('POST', 'persons', { fields });
  }

  fundAccept(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/accept', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundAdd(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/add', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundAddReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/addReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundAnnul(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/annul', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundAnswer(key, file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/answer', { key, file, parameters, idempotencyKey, once: true });
  }

  fundApprove(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/approve', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundCertificate(key) {
    return this.#caller.file('GET', 'fund/{key}/certificate', { key });
  }

  fundCertificateOfOriginals(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'fund/{key}/certificate', { key, fields, idempotencyKey, once: true });
  }

  fundCorrect(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/correct', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundExport(parameters) {
    return this.#caller.file('GET', 'exports/fund', { parameters });
  }

  fundForward(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/forward', { key, fields, idempotencyKey, once: true });
  }

  fundImport(file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund', { file, parameters, idempotencyKey, once: true });
  }

  fundListBank(key, parameters) {
    return this.#caller.json('GET', 'lists/fund.bank/{key}', { key, parameters });
  }

  fundListPerson(key, parameters) {
    return this.#caller.json('GET', 'lists/fund.person/{key}', { key, parameters });
  }

  fundOpen(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/open', { key, fields, idempotencyKey, once: true });
  }

  fundOrder(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/order', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundOrderFile(key, fields) {
    return this.#caller.json('POST', 'fund/{key}/orderFile', { key, fields });
  }

  fundOverride(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/override', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundPayees(key, fields) {
    return this.#caller.json('POST', 'fund/{key}/payees', { key, fields });
  }

  fundPick(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/pick', { key, fields, idempotencyKey, once: true });
  }

  fundReadAnswer(key, file, parameters) {
    return this.#caller.json('POST', 'fund/{key}/readAnswer', { key, file, parameters });
  }

  fundReceive(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/receive', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundRecheck(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/recheck', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundReconcile(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/reconcile', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundRelease(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/release', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundRemoveReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/removeReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundReport(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/report', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundReturn(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/return', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundReview(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/review', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundRevoke(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/revoke', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundSearch(parameters) {
    return this.#caller.json('GET', 'fund', { parameters });
  }

  fundSetTerms(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/setTerms', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundShow(key, parameters) {
    return this.#caller.json('GET', 'fund/{key}', { key, parameters });
  }

  fundStop(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/stop', { key, fields, parameters, idempotencyKey, once: true });
  }

  fundTable(key, file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'fund/{key}/table', { key, file, parameters, idempotencyKey, once: true });
  }

  fundTotals(parameters) {
    return this.#caller.json('GET', 'totals/fund', { parameters });
  }

  fundTrail(key, parameters) {
    return this.#caller.json('GET', 'fund/{key}/trail', { key, parameters });
  }

  fundTrails(fields) {
    return this.#caller.json('POST', 'fund/trails', { fields });
  }

  importList(key) {
    return this.#caller.json('GET', 'imports/{key}', { key });
  }

  imports() {
    return this.#caller.json('GET', 'imports', {  });
  }

  invoiceAddReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/addReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  invoiceAnnul(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/annul', { key, fields, parameters, idempotencyKey, once: true });
  }

  invoiceCertificate(key) {
    return this.#caller.file('GET', 'invoice/{key}/certificate', { key });
  }

  invoiceCertificateOfOriginals(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'invoice/{key}/certificate', { key, fields, idempotencyKey, once: true });
  }

  invoiceClaims(key) {
    return this.#caller.json('GET', 'invoice/{key}/claims', { key });
  }

  invoiceConfirmPayer(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/confirmPayer', { key, fields, parameters, idempotencyKey, once: true });
  }

  invoiceExchangePaper(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/exchangePaper', { key, fields, parameters, idempotencyKey, once: true });
  }

  invoiceExport(parameters) {
    return this.#caller.file('GET', 'exports/invoice', { parameters });
  }

  invoiceImport(file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice', { file, parameters, idempotencyKey, once: true });
  }

  invoiceLayout(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'invoice/{key}/layout', { key, fields, idempotencyKey, once: true });
  }

  invoiceListMatched(key, parameters) {
    return this.#caller.json('GET', 'lists/invoice.matched/{key}', { key, parameters });
  }

  invoiceListPerson(key, parameters) {
    return this.#caller.json('GET', 'lists/invoice.person/{key}', { key, parameters });
  }

  invoiceLock(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/lock', { key, fields, parameters, idempotencyKey, once: true });
  }

  invoiceOpen(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/open', { key, fields, idempotencyKey, once: true });
  }

  invoicePost(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/post', { key, fields, parameters, idempotencyKey, once: true });
  }

  invoicePreview(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/preview', { key, fields, idempotencyKey, once: true });
  }

  invoicePrint(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/print', { key, fields, parameters, idempotencyKey, once: true });
  }

  invoiceRemoveReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/removeReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  invoiceReportPayment(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/reportPayment', { key, fields, parameters, idempotencyKey, once: true });
  }

  invoiceSearch(parameters) {
    return this.#caller.json('GET', 'invoice', { parameters });
  }

  invoiceShow(key, parameters) {
    return this.#caller.json('GET', 'invoice/{key}', { key, parameters });
  }

  invoiceTotals(parameters) {
    return this.#caller.json('GET', 'totals/invoice', { parameters });
  }

  invoiceTrail(key, parameters) {
    return this.#caller.json('GET', 'invoice/{key}/trail', { key, parameters });
  }

  invoiceTrails(fields) {
    return this.#caller.json('POST', 'invoice/trails', { fields });
  }

  invoiceUnlock(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/unlock', { key, fields, parameters, idempotencyKey, once: true });
  }

  invoiceUnpost(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'invoice/{key}/unpost', { key, fields, parameters, idempotencyKey, once: true });
  }

  issueCode(fields) {
    return this.#caller.json('POST', 'codes', { fields });
  }

  keepImportList(key, fields) {
    return this.#caller.json('POST', 'imports/{key}', { key, fields });
  }

  logIn(fields) {
    return this.#caller.json('POST', 'sessions', { fields });
  }

  logOut() {
    return this.#caller.json('DELETE', 'sessions', {  });
  }

  members() {
    return this.#caller.json('GET', 'members', {  });
  }

  metrics() {
    return this.#caller.file('GET', 'metrics', {  });
  }

  monthApprove(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'months/{key}/approve', { key, fields, idempotencyKey, once: true });
  }

  monthClaim(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'months/{key}/claim', { key, fields, idempotencyKey, once: true });
  }

  monthClear(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'months/{key}/clear', { key, fields, idempotencyKey, once: true });
  }

  monthPay(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'months/{key}/pay', { key, fields, idempotencyKey, once: true });
  }

  monthPayees(key, file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'months/{key}/payees', { key, file, parameters, idempotencyKey, once: true });
  }

  monthProgress(key) {
    return this.#caller.json('GET', 'months/{key}/progress', { key });
  }

  monthRefuse(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'months/{key}/refuse', { key, fields, idempotencyKey, once: true });
  }

  monthReport(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'months/{key}/report', { key, fields, parameters, idempotencyKey, once: true });
  }

  monthReturn(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'months/{key}/return', { key, fields, idempotencyKey, once: true });
  }

  monthReview(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'months/{key}/review', { key, fields, idempotencyKey, once: true });
  }

  monthShow(key, parameters) {
    return this.#caller.json('GET', 'months/{key}', { key, parameters });
  }

  monthStays(key, fields) {
    return this.#caller.json('POST', 'months/{key}/stays', { key, fields });
  }

  moveEnrolments(file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'entries/move', { file, parameters, idempotencyKey, once: true });
  }

  network() {
    return this.#caller.json('GET', 'network', {  });
  }

  openAccount(fields, idempotencyKey) {
    return this.#caller.json('POST', 'accounts', { fields, idempotencyKey, once: true });
  }

  packetOpen(key, fields) {
    return this.#caller.json('POST', 'packets/{key}/open', { key, fields });
  }

  packetTrail(key, parameters) {
    return this.#caller.json('GET', 'packets/{key}/trail', { key, parameters });
  }

  packets() {
    return this.#caller.json('GET', 'packets', {  });
  }

  paperTemplate() {
    return this.#caller.file('GET', 'templates/paper', {  });
  }

  papersEnter(fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'papers', { fields, parameters, idempotencyKey, once: true });
  }

  patientPage() {
    return this.#caller.json('GET', 'patientPage', {  });
  }

  paymentCertificate(key) {
    return this.#caller.file('GET', 'payment/{key}/certificate', { key });
  }

  paymentCertificateOfOriginals(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'payment/{key}/certificate', { key, fields, idempotencyKey, once: true });
  }

  paymentExport(parameters) {
    return this.#caller.file('GET', 'exports/payment', { parameters });
  }

  paymentListBatch(key, parameters) {
    return this.#caller.json('GET', 'lists/payment.batch/{key}', { key, parameters });
  }

  paymentListInstitution(key, parameters) {
    return this.#caller.json('GET', 'lists/payment.institution/{key}', { key, parameters });
  }

  paymentListPerson(key, parameters) {
    return this.#caller.json('GET', 'lists/payment.person/{key}', { key, parameters });
  }

  paymentOpen(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'payment/{key}/open', { key, fields, idempotencyKey, once: true });
  }

  paymentSearch(parameters) {
    return this.#caller.json('GET', 'payment', { parameters });
  }

  paymentShow(key, parameters) {
    return this.#caller.json('GET', 'payment/{key}', { key, parameters });
  }

  paymentTotals(parameters) {
    return this.#caller.json('GET', 'totals/payment', { parameters });
  }

  paymentTrail(key, parameters) {
    return this.#caller.json('GET', 'payment/{key}/trail', { key, parameters });
  }

  performTodo(key) {
    return this.#caller.json('POST', 'todos/{key}/perform', { key });
  }

  personYear(fields) {
    return this.#caller.json('POST', 'years', { fields });
  }

  planTemplate() {
    return this.#caller.file('GET', 'templates/plan', {  });
  }

  policyTemplate() {
    return this.#caller.file('GET', 'templates/policy', {  });
  }

  propose(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'proposals/{key}', { key, fields, idempotencyKey, once: true });
  }

  publicationApprove(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'publication/{key}/approve', { key, fields, parameters, idempotencyKey, once: true });
  }

  publicationAssess(key, fields) {
    return this.#caller.json('POST', 'publication/{key}/assess', { key, fields });
  }

  publicationCertificate(key) {
    return this.#caller.file('GET', 'publication/{key}/certificate', { key });
  }

  publicationChanges(key, parameters) {
    return this.#caller.json('GET', 'publication/{key}/changes', { key, parameters });
  }

  publicationDiscard(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'publication/{key}/discard', { key, fields, parameters, idempotencyKey, once: true });
  }

  publicationExport(parameters) {
    return this.#caller.file('GET', 'exports/publication', { parameters });
  }

  publicationFigures(key) {
    return this.#caller.json('GET', 'publication/{key}/figures', { key });
  }

  publicationImport(file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'publication', { file, parameters, idempotencyKey, once: true });
  }

  publicationItems(key, file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'publication/{key}/items', { key, file, parameters, idempotencyKey, once: true });
  }

  publicationOpen(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'publication/{key}/open', { key, fields, idempotencyKey, once: true });
  }

  publicationPublish(key, file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'publication/{key}/publish', { key, file, parameters, idempotencyKey, once: true });
  }

  publicationRows(key, parameters) {
    return this.#caller.json('GET', 'publication/{key}/rows', { key, parameters });
  }

  publicationSearch(parameters) {
    return this.#caller.json('GET', 'publication', { parameters });
  }

  publicationSetItems(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'publication/{key}/setItems', { key, fields, parameters, idempotencyKey, once: true });
  }

  publicationShow(key, parameters) {
    return this.#caller.json('GET', 'publication/{key}', { key, parameters });
  }

  publicationTable(key) {
    return this.#caller.file('GET', 'publication/{key}/table', { key });
  }

  publicationTotals(parameters) {
    return this.#caller.json('GET', 'totals/publication', { parameters });
  }

  publicationTrail(key, parameters) {
    return this.#caller.json('GET', 'publication/{key}/trail', { key, parameters });
  }

  publicationTrails(fields) {
    return this.#caller.json('POST', 'publication/trails', { fields });
  }

  publicationValue(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'publication/{key}/value', { key, fields, idempotencyKey, once: true });
  }

  publicationWithdraw(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'publication/{key}/withdraw', { key, fields, parameters, idempotencyKey, once: true });
  }

  recognise(file) {
    return this.#caller.json('POST', 'files', { file });
  }

  report(parameters) {
    return this.#caller.json('GET', 'reports', { parameters });
  }

  reportRows(parameters) {
    return this.#caller.json('GET', 'reports/rows', { parameters });
  }

  rules() {
    return this.#caller.json('GET', 'rules', {  });
  }

  sendApplication(fields) {
    return this.#caller.json('POST', 'applications', { fields });
  }

  sendSmsCode(fields, idempotencyKey) {
    return this.#caller.json('POST', 'identity/codes', { fields, idempotencyKey, once: true });
  }

  settlementAddReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/addReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementAnnul(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/annul', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementCertificate(key) {
    return this.#caller.file('GET', 'settlement/{key}/certificate', { key });
  }

  settlementCertificateOfOriginals(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'settlement/{key}/certificate', { key, fields, idempotencyKey, once: true });
  }

  settlementCompareCopy(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/compareCopy', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementConfirm(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/confirm', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementConfirmDecision(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/confirmDecision', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementDecide(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/decide', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementExport(parameters) {
    return this.#caller.file('GET', 'exports/settlement', { parameters });
  }

  settlementImport(file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement', { file, parameters, idempotencyKey, once: true });
  }

  settlementLayout(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'settlement/{key}/layout', { key, fields, idempotencyKey, once: true });
  }

  settlementLink(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/link', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementListBetween(key, parameters) {
    return this.#caller.json('GET', 'lists/settlement.between/{key}', { key, parameters });
  }

  settlementListHeld(key, parameters) {
    return this.#caller.json('GET', 'lists/settlement.held/{key}', { key, parameters });
  }

  settlementListInstitution(key, parameters) {
    return this.#caller.json('GET', 'lists/settlement.institution/{key}', { key, parameters });
  }

  settlementListPerson(key, parameters) {
    return this.#caller.json('GET', 'lists/settlement.person/{key}', { key, parameters });
  }

  settlementOpen(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/open', { key, fields, idempotencyKey, once: true });
  }

  settlementPreview(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/preview', { key, fields, idempotencyKey, once: true });
  }

  settlementRefund(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/refund', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementRemoveReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/removeReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementReserve(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/reserve', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementRevoke(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/revoke', { key, fields, parameters, idempotencyKey, once: true });
  }

  settlementSearch(parameters) {
    return this.#caller.json('GET', 'settlement', { parameters });
  }

  settlementShow(key, parameters) {
    return this.#caller.json('GET', 'settlement/{key}', { key, parameters });
  }

  settlementTotals(parameters) {
    return this.#caller.json('GET', 'totals/settlement', { parameters });
  }

  settlementTrail(key, parameters) {
    return this.#caller.json('GET', 'settlement/{key}/trail', { key, parameters });
  }

  settlementTrails(fields) {
    return this.#caller.json('POST', 'settlement/trails', { fields });
  }

  settlementUpload(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/upload', { key, fields, idempotencyKey, once: true });
  }

  settlementVoid(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'settlement/{key}/void', { key, fields, parameters, idempotencyKey, once: true });
  }

  staff() {
    return this.#caller.json('GET', 'staff', {  });
  }

  statementAddReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'statement/{key}/addReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  statementAnnul(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'statement/{key}/annul', { key, fields, parameters, idempotencyKey, once: true });
  }

  statementCertificate(key) {
    return this.#caller.file('GET', 'statement/{key}/certificate', { key });
  }

  statementCertificateOfOriginals(key, fields, idempotencyKey) {
    return this.#caller.file('POST', 'statement/{key}/certificate', { key, fields, idempotencyKey, once: true });
  }

  statementCheck(key, fields) {
    return this.#caller.json('POST', 'statement/{key}/check', { key, fields });
  }

  statementConfirm(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'statement/{key}/confirm', { key, fields, parameters, idempotencyKey, once: true });
  }

  statementDispute(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'statement/{key}/dispute', { key, fields, parameters, idempotencyKey, once: true });
  }

  statementExport(parameters) {
    return this.#caller.file('GET', 'exports/statement', { parameters });
  }

  statementGap(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'statement/{key}/gap', { key, fields, parameters, idempotencyKey, once: true });
  }

  statementImport(file, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'statement', { file, parameters, idempotencyKey, once: true });
  }

  statementLayout(key, fields) {
    return this.#caller.file('POST', 'statement/{key}/layout', { key, fields });
  }

  statementListPerson(key, parameters) {
    return this.#caller.json('GET', 'lists/statement.person/{key}', { key, parameters });
  }

  statementListRecipient(key, parameters) {
    return this.#caller.json('GET', 'lists/statement.recipient/{key}', { key, parameters });
  }

  statementOpen(key, fields, idempotencyKey) {
    return this.#caller.json('POST', 'statement/{key}/open', { key, fields, idempotencyKey, once: true });
  }

  statementRemoveReader(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'statement/{key}/removeReader', { key, fields, parameters, idempotencyKey, once: true });
  }

  statementSearch(parameters) {
    return this.#caller.json('GET', 'statement', { parameters });
  }

  statementShow(key, parameters) {
    return this.#caller.json('GET', 'statement/{key}', { key, parameters });
  }

  statementTotals(parameters) {
    return this.#caller.json('GET', 'totals/statement', { parameters });
  }

  statementTrail(key, parameters) {
    return this.#caller.json('GET', 'statement/{key}/trail', { key, parameters });
  }

  statementTrails(fields) {
    return this.#caller.json('POST', 'statement/trails', { fields });
  }

  statementUphold(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'statement/{key}/uphold', { key, fields, parameters, idempotencyKey, once: true });
  }

  statementWithdraw(key, fields, parameters, idempotencyKey) {
    return this.#caller.json('POST', 'statement/{key}/withdraw', { key, fields, parameters, idempotencyKey, once: true });
  }

  storeBankProfile(key, fields) {
    return this.#caller.json('POST', 'bankProfiles/{key}', { key, fields });
  }

  tablePreview(key, file, parameters) {
    return this.#caller.json('POST', 'tables/{key}', { key, file, parameters });
  }

  todos() {
    return this.#caller.json('GET', 'todos', {  });
  }

  transaction(key, parameters) {
    return this.#caller.json('GET', 'transactions/{key}', { key, parameters });
  }

  vote(key, fields) {
    return this.#caller.json('POST', 'votes/{key}', { key, fields });
  }

  votes() {
    return this.#caller.json('GET', 'votes', {  });
  }

  waitingSteps() {
    return this.#caller.json('GET', 'waiting', {  });
  }
}

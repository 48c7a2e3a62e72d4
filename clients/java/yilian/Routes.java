// DO NOT EDIT. Written by scripts/generate-clients.
package yilian;

import com.google.gson.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A method for each route of the desk. Answers are the desk's word: nothing is proven here. */
public final class Routes {
  /** Routes that write, but have no receipt of their own name to prove a step by. */
  static final Set<String> WORKFLOWS = Set.of(
      "account/name", "archive/transfer", "claim/correct", "claim/grant", "claim/make",
      "claim/pass", "claim/post", "fund/answer", "fund/forward", "fund/orderFile", "fund/pick",
      "fund/table", "publication/items", "publication/publish", "publication/value",
      "settlement/upload", "statement/gap");

  private final Caller caller;

  Routes(Caller caller) {
    this.caller = caller;
  }

  /**
   * POST /v1/account/{key}/addTag. Calls `account.addTag`, and answers with the proven receipt.
   */
  public JsonObject accountAddTag(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountAddTag(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/addTag. Calls `account.addTag`, and answers with the proven receipt.
   */
  public JsonObject accountAddTag(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/addTag", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/account/{key}/adoptFiling. Calls `account.adoptFiling`, and answers with the
   * proven receipt.
   */
  public JsonObject accountAdoptFiling(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountAdoptFiling(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/adoptFiling. Calls `account.adoptFiling`, and answers with the
   * proven receipt.
   */
  public JsonObject accountAdoptFiling(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/adoptFiling", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/account/{key}/annul. Calls `account.annul`, and answers with the proven receipt.
   */
  public JsonObject accountAnnul(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountAnnul(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/annul. Calls `account.annul`, and answers with the proven receipt.
   */
  public JsonObject accountAnnul(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/annul", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/account/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  public byte[] accountCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "account/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] accountCertificateOfOriginals(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountCertificateOfOriginals(key, fields, null);
  }

  /**
   * POST /v1/account/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] accountCertificateOfOriginals(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "account/{key}/certificate", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/account/{key}/checkIdentity. Calls `account.checkIdentity`, and answers with the
   * proven receipt.
   */
  public JsonObject accountCheckIdentity(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountCheckIdentity(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/checkIdentity. Calls `account.checkIdentity`, and answers with the
   * proven receipt.
   */
  public JsonObject accountCheckIdentity(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/checkIdentity", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/account/{key}/close. Calls `account.close`, and answers with the proven receipt.
   */
  public JsonObject accountClose(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountClose(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/close. Calls `account.close`, and answers with the proven receipt.
   */
  public JsonObject accountClose(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/close", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/account/{key}/confirmStanding. Calls `account.confirmStanding`, and answers with
   * the proven receipt.
   */
  public JsonObject accountConfirmStanding(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountConfirmStanding(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/confirmStanding. Calls `account.confirmStanding`, and answers with
   * the proven receipt.
   */
  public JsonObject accountConfirmStanding(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/confirmStanding", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/account/{key}/endStanding. Calls `account.endStanding`, and answers with the
   * proven receipt.
   */
  public JsonObject accountEndStanding(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountEndStanding(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/endStanding. Calls `account.endStanding`, and answers with the
   * proven receipt.
   */
  public JsonObject accountEndStanding(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/endStanding", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/account/{key}/endTag. Calls `account.endTag`, and answers with the proven receipt.
   */
  public JsonObject accountEndTag(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountEndTag(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/endTag. Calls `account.endTag`, and answers with the proven receipt.
   */
  public JsonObject accountEndTag(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/endTag", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/exports/account. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] accountExport()
      throws NotProven, Refused, Unanswered {
    return accountExport(Map.of());
  }

  /**
   * GET /v1/exports/account. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] accountExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/account", "", null, parameters, null);
  }

  /**
   * POST /v1/exports/account. The same export with names and numbers. It records an opening of
   * each account.
   */
  public byte[] accountExportNames(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountExportNames(fields, Map.of());
  }

  /**
   * POST /v1/exports/account. The same export with names and numbers. It records an opening of
   * each account.
   */
  public byte[] accountExportNames(Map<String, ?> fields, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "exports/account", "", fields, parameters, null);
  }

  /**
   * POST /v1/account. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject accountImport(byte[] file)
      throws NotProven, Refused, Unanswered {
    return accountImport(file, Map.of(), null);
  }

  /**
   * POST /v1/account. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject accountImport(byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account", "", file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/lists/account.listed/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject accountListListed(String key)
      throws NotProven, Refused, Unanswered {
    return accountListListed(key, Map.of());
  }

  /**
   * GET /v1/lists/account.listed/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject accountListListed(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/account.listed/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/lists/account.listed/{key}/open. The entries in force of black:REGION or
   * white:REGION, with their owners' names.
   */
  public JsonObject accountListOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "lists/account.listed/{key}/open", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/moveEnrolment. Calls `account.moveEnrolment`, and answers with the
   * proven receipt.
   */
  public JsonObject accountMoveEnrolment(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountMoveEnrolment(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/moveEnrolment. Calls `account.moveEnrolment`, and answers with the
   * proven receipt.
   */
  public JsonObject accountMoveEnrolment(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/moveEnrolment", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/account/{key}/name. Seals the name of the account's person or unit, or a new one.
   */
  public JsonObject accountName(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountName(key, fields, null);
  }

  /**
   * POST /v1/account/{key}/name. Seals the name of the account's person or unit, or a new one.
   */
  public JsonObject accountName(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/name", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/account/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  public JsonObject accountOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountOpen(key, fields, null);
  }

  /**
   * POST /v1/account/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  public JsonObject accountOpen(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/open", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/accounts/payee. Enters the standing payee of a person or institution, or confirms
   * it by the same.
   */
  public JsonObject accountPayee(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountPayee(fields, null);
  }

  /**
   * POST /v1/accounts/payee. Enters the standing payee of a person or institution, or confirms
   * it by the same.
   */
  public JsonObject accountPayee(Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "accounts/payee", "", fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/account. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  public JsonObject accountSearch()
      throws NotProven, Refused, Unanswered {
    return accountSearch(Map.of());
  }

  /**
   * GET /v1/account. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  public JsonObject accountSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "account", "", null, parameters, null);
  }

  /**
   * POST /v1/account/{key}/setStanding. Calls `account.setStanding`, and answers with the
   * proven receipt.
   */
  public JsonObject accountSetStanding(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return accountSetStanding(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/account/{key}/setStanding. Calls `account.setStanding`, and answers with the
   * proven receipt.
   */
  public JsonObject accountSetStanding(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/{key}/setStanding", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/account/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject accountShow(String key)
      throws NotProven, Refused, Unanswered {
    return accountShow(key, Map.of());
  }

  /**
   * GET /v1/account/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject accountShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "account/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/templates/account. An empty workbook with the columns that the import reads.
   */
  public byte[] accountTemplate()
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "templates/account", "", null, Map.of(), null);
  }

  /**
   * GET /v1/totals/account. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject accountTotals()
      throws NotProven, Refused, Unanswered {
    return accountTotals(Map.of());
  }

  /**
   * GET /v1/totals/account. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject accountTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/account", "", null, parameters, null);
  }

  /**
   * GET /v1/account/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject accountTrail(String key)
      throws NotProven, Refused, Unanswered {
    return accountTrail(key, Map.of());
  }

  /**
   * GET /v1/account/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject accountTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "account/{key}/trail", key, null, parameters, null);
  }

  /**
   * POST /v1/account/trails. The histories of up to 1,024 records, each proven. Ask for missing
   * ones singly.
   */
  public JsonObject accountTrails(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "account/trails", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/aid. Lists the persons whose own share of a year is over their identity's line.
   */
  public JsonObject aidCheck(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "aid", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/aid/{key}. The same, and issues a LIST statement that seals their names. A
   * reviewer's request releases it, and the issuer's next one lets its recipient read it.
   */
  public JsonObject aidList(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return aidList(key, fields, null);
  }

  /**
   * POST /v1/aid/{key}. The same, and issues a LIST statement that seals their names. A
   * reviewer's request releases it, and the issuer's next one lets its recipient read it.
   */
  public JsonObject aidList(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "aid/{key}", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/applications/{key}. The progress of the organisation's application with this
   * number.
   */
  public JsonObject application(String key)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "applications/{key}", key, null, Map.of(), null);
  }

  /**
   * POST /v1/staff/{key}. Adds or changes the person with this login. Money posts need a second
   * manager.
   */
  public JsonObject appoint(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "staff/{key}", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/archive/{key}/addReader. Calls `archive.addReader`, and answers with the proven
   * receipt.
   */
  public JsonObject archiveAddReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return archiveAddReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/archive/{key}/addReader. Calls `archive.addReader`, and answers with the proven
   * receipt.
   */
  public JsonObject archiveAddReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "archive/{key}/addReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/archive/{key}/annul. Calls `archive.annul`, and answers with the proven receipt.
   */
  public JsonObject archiveAnnul(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return archiveAnnul(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/archive/{key}/annul. Calls `archive.annul`, and answers with the proven receipt.
   */
  public JsonObject archiveAnnul(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "archive/{key}/annul", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/archive/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  public byte[] archiveCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "archive/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * POST /v1/archive/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] archiveCertificateOfOriginals(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return archiveCertificateOfOriginals(key, fields, null);
  }

  /**
   * POST /v1/archive/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] archiveCertificateOfOriginals(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "archive/{key}/certificate", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/archive/{key}/check. Calls `archive.check`, and answers with the proven receipt.
   */
  public JsonObject archiveCheck(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return archiveCheck(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/archive/{key}/check. Calls `archive.check`, and answers with the proven receipt.
   */
  public JsonObject archiveCheck(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "archive/{key}/check", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/exports/archive. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] archiveExport()
      throws NotProven, Refused, Unanswered {
    return archiveExport(Map.of());
  }

  /**
   * GET /v1/exports/archive. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] archiveExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/archive", "", null, parameters, null);
  }

  /**
   * POST /v1/archive. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject archiveImport(byte[] file)
      throws NotProven, Refused, Unanswered {
    return archiveImport(file, Map.of(), null);
  }

  /**
   * POST /v1/archive. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject archiveImport(byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "archive", "", file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/archive/{key}/layout. Opens the record, and answers with a layout file that has
   * its originals inside.
   */
  public byte[] archiveLayout(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return archiveLayout(key, fields, null);
  }

  /**
   * POST /v1/archive/{key}/layout. Opens the record, and answers with a layout file that has
   * its originals inside.
   */
  public byte[] archiveLayout(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "archive/{key}/layout", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/lists/archive.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject archiveListPerson(String key)
      throws NotProven, Refused, Unanswered {
    return archiveListPerson(key, Map.of());
  }

  /**
   * GET /v1/lists/archive.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject archiveListPerson(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/archive.person/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/archive/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  public JsonObject archiveOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return archiveOpen(key, fields, null);
  }

  /**
   * POST /v1/archive/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  public JsonObject archiveOpen(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "archive/{key}/open", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/archive/{key}/preview. Opens the record, and answers with the pages of its layout,
   * in micrometres.
   */
  public JsonObject archivePreview(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return archivePreview(key, fields, null);
  }

  /**
   * POST /v1/archive/{key}/preview. Opens the record, and answers with the pages of its layout,
   * in micrometres.
   */
  public JsonObject archivePreview(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "archive/{key}/preview", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/archive/{key}/removeReader. Calls `archive.removeReader`, and answers with the
   * proven receipt.
   */
  public JsonObject archiveRemoveReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return archiveRemoveReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/archive/{key}/removeReader. Calls `archive.removeReader`, and answers with the
   * proven receipt.
   */
  public JsonObject archiveRemoveReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "archive/{key}/removeReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/archive/{key}/revoke. Calls `archive.revoke`, and answers with the proven receipt.
   */
  public JsonObject archiveRevoke(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return archiveRevoke(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/archive/{key}/revoke. Calls `archive.revoke`, and answers with the proven receipt.
   */
  public JsonObject archiveRevoke(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "archive/{key}/revoke", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/archive. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  public JsonObject archiveSearch()
      throws NotProven, Refused, Unanswered {
    return archiveSearch(Map.of());
  }

  /**
   * GET /v1/archive. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  public JsonObject archiveSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "archive", "", null, parameters, null);
  }

  /**
   * GET /v1/archive/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject archiveShow(String key)
      throws NotProven, Refused, Unanswered {
    return archiveShow(key, Map.of());
  }

  /**
   * GET /v1/archive/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject archiveShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "archive/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/totals/archive. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject archiveTotals()
      throws NotProven, Refused, Unanswered {
    return archiveTotals(Map.of());
  }

  /**
   * GET /v1/totals/archive. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject archiveTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/archive", "", null, parameters, null);
  }

  /**
   * GET /v1/archive/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject archiveTrail(String key)
      throws NotProven, Refused, Unanswered {
    return archiveTrail(key, Map.of());
  }

  /**
   * GET /v1/archive/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject archiveTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "archive/{key}/trail", key, null, parameters, null);
  }

  /**
   * POST /v1/archive/trails. The histories of up to 1,024 records, each proven. Ask for missing
   * ones singly.
   */
  public JsonObject archiveTrails(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "archive/trails", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/archive/{key}/transfer. Hands an archive over under a confirmed statement, unless
   * its newest check failed.
   */
  public JsonObject archiveTransfer(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return archiveTransfer(key, fields, null);
  }

  /**
   * POST /v1/archive/{key}/transfer. Hands an archive over under a confirmed statement, unless
   * its newest check failed.
   */
  public JsonObject archiveTransfer(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "archive/{key}/transfer", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/staff. Assigns a staff number to an operator; an empty one removes it.
   */
  public JsonObject assignStaff(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "staff", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/authorisation/{key}/accept. Calls `authorisation.accept`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationAccept(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return authorisationAccept(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/authorisation/{key}/accept. Calls `authorisation.accept`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationAccept(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "authorisation/{key}/accept", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/authorisation/{key}/approve. Calls `authorisation.approve`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationApprove(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return authorisationApprove(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/authorisation/{key}/approve. Calls `authorisation.approve`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationApprove(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "authorisation/{key}/approve", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/authorisation/{key}/certificate. The record's facts and trail as PDF, with their
   * proof attached.
   */
  public byte[] authorisationCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "authorisation/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * GET /v1/exports/authorisation. The same search as CSV or a workbook. The header `Yilian-
   * Cursor` names the next page.
   */
  public byte[] authorisationExport()
      throws NotProven, Refused, Unanswered {
    return authorisationExport(Map.of());
  }

  /**
   * GET /v1/exports/authorisation. The same search as CSV or a workbook. The header `Yilian-
   * Cursor` names the next page.
   */
  public byte[] authorisationExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/authorisation", "", null, parameters, null);
  }

  /**
   * POST /v1/authorisation/{key}/grant. Calls `authorisation.grant`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationGrant(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return authorisationGrant(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/authorisation/{key}/grant. Calls `authorisation.grant`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationGrant(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "authorisation/{key}/grant", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/lists/authorisation.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject authorisationListPerson(String key)
      throws NotProven, Refused, Unanswered {
    return authorisationListPerson(key, Map.of());
  }

  /**
   * GET /v1/lists/authorisation.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject authorisationListPerson(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/authorisation.person/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/authorisation/{key}/refuse. Calls `authorisation.refuse`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationRefuse(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return authorisationRefuse(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/authorisation/{key}/refuse. Calls `authorisation.refuse`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationRefuse(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "authorisation/{key}/refuse", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/authorisation/{key}/request. Calls `authorisation.request`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationRequest(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return authorisationRequest(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/authorisation/{key}/request. Calls `authorisation.request`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationRequest(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "authorisation/{key}/request", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/authorisation/{key}/revoke. Calls `authorisation.revoke`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationRevoke(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return authorisationRevoke(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/authorisation/{key}/revoke. Calls `authorisation.revoke`, and answers with the
   * proven receipt.
   */
  public JsonObject authorisationRevoke(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "authorisation/{key}/revoke", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/authorisation. Searches by facts, the newest change first. Each hit is proven; some
   * may be missing.
   */
  public JsonObject authorisationSearch()
      throws NotProven, Refused, Unanswered {
    return authorisationSearch(Map.of());
  }

  /**
   * GET /v1/authorisation. Searches by facts, the newest change first. Each hit is proven; some
   * may be missing.
   */
  public JsonObject authorisationSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "authorisation", "", null, parameters, null);
  }

  /**
   * GET /v1/authorisation/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject authorisationShow(String key)
      throws NotProven, Refused, Unanswered {
    return authorisationShow(key, Map.of());
  }

  /**
   * GET /v1/authorisation/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject authorisationShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "authorisation/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/totals/authorisation. Counts and adds up the hits of a search. Not proven.
   * `statuses` ignores the filter `status`. Without `complete`, only the newest hits were
   * counted.
   */
  public JsonObject authorisationTotals()
      throws NotProven, Refused, Unanswered {
    return authorisationTotals(Map.of());
  }

  /**
   * GET /v1/totals/authorisation. Counts and adds up the hits of a search. Not proven.
   * `statuses` ignores the filter `status`. Without `complete`, only the newest hits were
   * counted.
   */
  public JsonObject authorisationTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/authorisation", "", null, parameters, null);
  }

  /**
   * GET /v1/authorisation/{key}/trail. The record with its history, proven. `earlier` counts
   * events that are left out.
   */
  public JsonObject authorisationTrail(String key)
      throws NotProven, Refused, Unanswered {
    return authorisationTrail(key, Map.of());
  }

  /**
   * GET /v1/authorisation/{key}/trail. The record with its history, proven. `earlier` counts
   * events that are left out.
   */
  public JsonObject authorisationTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "authorisation/{key}/trail", key, null, parameters, null);
  }

  /**
   * GET /v1/bankProfiles. The formats of bank files with their elements, and each bank's stored
   * profile.
   */
  public JsonObject bankProfiles()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "bankProfiles", "", null, Map.of(), null);
  }

  /**
   * GET /v1/blocks/{key}. The header of a height, and its first events of records. Each is
   * proven.
   */
  public JsonObject block(String key)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "blocks/{key}", key, null, Map.of(), null);
  }

  /**
   * GET /v1/blocks. The newest blocks, and the newest transactions that changed records. Not
   * proven.
   */
  public JsonObject blocks()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "blocks", "", null, Map.of(), null);
  }

  /**
   * GET /v1/budget/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  public byte[] budgetCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "budget/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * POST /v1/budget/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] budgetCertificateOfOriginals(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return budgetCertificateOfOriginals(key, fields, null);
  }

  /**
   * POST /v1/budget/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] budgetCertificateOfOriginals(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "budget/{key}/certificate", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/exports/budget. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] budgetExport()
      throws NotProven, Refused, Unanswered {
    return budgetExport(Map.of());
  }

  /**
   * GET /v1/exports/budget. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] budgetExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/budget", "", null, parameters, null);
  }

  /**
   * POST /v1/budget/{key}/open. Opens the record's files, by the member's own right or under an
   * authorisation.
   */
  public JsonObject budgetOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return budgetOpen(key, fields, null);
  }

  /**
   * POST /v1/budget/{key}/open. Opens the record's files, by the member's own right or under an
   * authorisation.
   */
  public JsonObject budgetOpen(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "budget/{key}/open", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/budget. Searches by facts, the newest change first. Each hit is proven; some may be
   * missing.
   */
  public JsonObject budgetSearch()
      throws NotProven, Refused, Unanswered {
    return budgetSearch(Map.of());
  }

  /**
   * GET /v1/budget. Searches by facts, the newest change first. Each hit is proven; some may be
   * missing.
   */
  public JsonObject budgetSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "budget", "", null, parameters, null);
  }

  /**
   * GET /v1/budget/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject budgetShow(String key)
      throws NotProven, Refused, Unanswered {
    return budgetShow(key, Map.of());
  }

  /**
   * GET /v1/budget/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject budgetShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "budget/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/totals/budget. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject budgetTotals()
      throws NotProven, Refused, Unanswered {
    return budgetTotals(Map.of());
  }

  /**
   * GET /v1/totals/budget. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject budgetTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/budget", "", null, parameters, null);
  }

  /**
   * GET /v1/budget/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject budgetTrail(String key)
      throws NotProven, Refused, Unanswered {
    return budgetTrail(key, Map.of());
  }

  /**
   * GET /v1/budget/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject budgetTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "budget/{key}/trail", key, null, parameters, null);
  }

  /**
   * POST /v1/password. Draws a new password for the person who gives the present one, and ends
   * sessions.
   */
  public JsonObject changePassword(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "password", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/rules. Changes the named rules, immediately and permanently, and returns all
   * rules.
   */
  public JsonObject changeRules(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "rules", "", fields, Map.of(), null);
  }

  /**
   * GET /v1/changes. Searches the trails of records, the newest event first. Each hit is
   * proven.
   */
  public JsonObject changes()
      throws NotProven, Refused, Unanswered {
    return changes(Map.of());
  }

  /**
   * GET /v1/changes. Searches the trails of records, the newest event first. Each hit is
   * proven.
   */
  public JsonObject changes(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "changes", "", null, parameters, null);
  }

  /**
   * GET /v1/channels. The chain's channels, with the states and ages that its routers report.
   * Not proven.
   */
  public JsonObject channels()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "channels", "", null, Map.of(), null);
  }

  /**
   * POST /v1/identity/checks. Has the provider check a person, and records its signed outcome,
   * a failure too.
   */
  public JsonObject checkPerson(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return checkPerson(fields, null);
  }

  /**
   * POST /v1/identity/checks. Has the provider check a person, and records its signed outcome,
   * a failure too.
   */
  public JsonObject checkPerson(Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "identity/checks", "", fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/accept. Calls `claim.accept`, and answers with the proven receipt.
   */
  public JsonObject claimAccept(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimAccept(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/accept. Calls `claim.accept`, and answers with the proven receipt.
   */
  public JsonObject claimAccept(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/accept", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/addReader. Calls `claim.addReader`, and answers with the proven
   * receipt.
   */
  public JsonObject claimAddReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimAddReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/addReader. Calls `claim.addReader`, and answers with the proven
   * receipt.
   */
  public JsonObject claimAddReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/addReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/annul. Calls `claim.annul`, and answers with the proven receipt.
   */
  public JsonObject claimAnnul(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimAnnul(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/annul. Calls `claim.annul`, and answers with the proven receipt.
   */
  public JsonObject claimAnnul(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/annul", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/annulReview. Calls `claim.annulReview`, and answers with the proven
   * receipt.
   */
  public JsonObject claimAnnulReview(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimAnnulReview(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/annulReview. Calls `claim.annulReview`, and answers with the proven
   * receipt.
   */
  public JsonObject claimAnnulReview(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/annulReview", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/approve. Calls `claim.approve`, and answers with the proven receipt.
   */
  public JsonObject claimApprove(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimApprove(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/approve. Calls `claim.approve`, and answers with the proven receipt.
   */
  public JsonObject claimApprove(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/approve", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/assess. Calls `claim.assess`, and answers with the proven receipt.
   */
  public JsonObject claimAssess(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimAssess(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/assess. Calls `claim.assess`, and answers with the proven receipt.
   */
  public JsonObject claimAssess(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/assess", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/calculate. Fetches and opens an applicant's invoices, and calculates a
   * claim without making it.
   */
  public JsonObject claimCalculate(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/calculate", key, fields, Map.of(), null);
  }

  /**
   * GET /v1/claim/{key}/calculation. Each step of a calculated claim; of a granted one, by its
   * policy's version then.
   */
  public JsonObject claimCalculation(String key)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "claim/{key}/calculation", key, null, Map.of(), null);
  }

  /**
   * GET /v1/claim/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  public byte[] claimCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "claim/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/certificate. Opens the record, and answers with a certificate that its
   * originals are compared by.
   */
  public byte[] claimCertificateOfOriginals(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimCertificateOfOriginals(key, fields, null);
  }

  /**
   * POST /v1/claim/{key}/certificate. Opens the record, and answers with a certificate that its
   * originals are compared by.
   */
  public byte[] claimCertificateOfOriginals(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "claim/{key}/certificate", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/checkDebt. Calls `claim.checkDebt`, and answers with the proven
   * receipt.
   */
  public JsonObject claimCheckDebt(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimCheckDebt(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/checkDebt. Calls `claim.checkDebt`, and answers with the proven
   * receipt.
   */
  public JsonObject claimCheckDebt(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/checkDebt", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/complete. Calls `claim.complete`, and answers with the proven receipt.
   */
  public JsonObject claimComplete(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimComplete(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/complete. Calls `claim.complete`, and answers with the proven receipt.
   */
  public JsonObject claimComplete(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/complete", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/confirmBasis. Calls `claim.confirmBasis`, and answers with the proven
   * receipt.
   */
  public JsonObject claimConfirmBasis(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimConfirmBasis(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/confirmBasis. Calls `claim.confirmBasis`, and answers with the proven
   * receipt.
   */
  public JsonObject claimConfirmBasis(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/confirmBasis", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/correct. Calculates a paid claim again, and makes the claim that moves
   * the difference.
   */
  public JsonObject claimCorrect(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimCorrect(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/correct. Calculates a paid claim again, and makes the claim that moves
   * the difference.
   */
  public JsonObject claimCorrect(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/correct", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/decide. Calls `claim.decide`, and answers with the proven receipt.
   */
  public JsonObject claimDecide(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimDecide(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/decide. Calls `claim.decide`, and answers with the proven receipt.
   */
  public JsonObject claimDecide(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/decide", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/differences. The calculated claims of a year of care that are due another amount
   * today.
   */
  public JsonObject claimDifferences(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "differences", "", fields, Map.of(), null);
  }

  /**
   * GET /v1/exports/claim. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] claimExport()
      throws NotProven, Refused, Unanswered {
    return claimExport(Map.of());
  }

  /**
   * GET /v1/exports/claim. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] claimExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/claim", "", null, parameters, null);
  }

  /**
   * POST /v1/claim/{key}/grant. Accepts a claim if that is due, and assesses it by catalogue
   * and policy.
   */
  public JsonObject claimGrant(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimGrant(key, fields, null);
  }

  /**
   * POST /v1/claim/{key}/grant. Accepts a claim if that is due, and assesses it by catalogue
   * and policy.
   */
  public JsonObject claimGrant(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/grant", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject claimImport(byte[] file)
      throws NotProven, Refused, Unanswered {
    return claimImport(file, Map.of(), null);
  }

  /**
   * POST /v1/claim. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject claimImport(byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim", "", file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/lists/claim.agency/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject claimListAgency(String key)
      throws NotProven, Refused, Unanswered {
    return claimListAgency(key, Map.of());
  }

  /**
   * GET /v1/lists/claim.agency/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject claimListAgency(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/claim.agency/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/lists/claim.institution/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject claimListInstitution(String key)
      throws NotProven, Refused, Unanswered {
    return claimListInstitution(key, Map.of());
  }

  /**
   * GET /v1/lists/claim.institution/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject claimListInstitution(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/claim.institution/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/lists/claim.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject claimListPerson(String key)
      throws NotProven, Refused, Unanswered {
    return claimListPerson(key, Map.of());
  }

  /**
   * GET /v1/lists/claim.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject claimListPerson(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/claim.person/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/claim/{key}/make. Makes the calculated claim, or with `version` corrects a
   * returned one. Then enters its payee, accepts and assesses it.
   */
  public JsonObject claimMake(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimMake(key, fields, null);
  }

  /**
   * POST /v1/claim/{key}/make. Makes the calculated claim, or with `version` corrects a
   * returned one. Then enters its payee, accepts and assesses it.
   */
  public JsonObject claimMake(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/make", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/namePayee. Calls `claim.namePayee`, and answers with the proven
   * receipt.
   */
  public JsonObject claimNamePayee(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimNamePayee(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/namePayee. Calls `claim.namePayee`, and answers with the proven
   * receipt.
   */
  public JsonObject claimNamePayee(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/namePayee", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/open. Opens the record's files, by the member's own right or under an
   * authorisation.
   */
  public JsonObject claimOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimOpen(key, fields, null);
  }

  /**
   * POST /v1/claim/{key}/open. Opens the record's files, by the member's own right or under an
   * authorisation.
   */
  public JsonObject claimOpen(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/open", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/papers. Opens a claim's papers: a checked application's payee, and
   * today's calculation.
   */
  public JsonObject claimPapers(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/papers", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/pass. Confirms the payee that the reviewer read in the papers, and
   * reviews the claim.
   */
  public JsonObject claimPass(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimPass(key, fields, null);
  }

  /**
   * POST /v1/claim/{key}/pass. Confirms the payee that the reviewer read in the papers, and
   * reviews the claim.
   */
  public JsonObject claimPass(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/pass", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/payer. Opens a person's invoices for a new claim, and gives their name
   * and insurance.
   */
  public JsonObject claimPayer(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/payer", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/post. Posts a decided claim and completes its approval, as the flow
   * `postings` does.
   */
  public JsonObject claimPost(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimPost(key, fields, null);
  }

  /**
   * POST /v1/claim/{key}/post. Posts a decided claim and completes its approval, as the flow
   * `postings` does.
   */
  public JsonObject claimPost(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/post", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/refuse. Calls `claim.refuse`, and answers with the proven receipt.
   */
  public JsonObject claimRefuse(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimRefuse(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/refuse. Calls `claim.refuse`, and answers with the proven receipt.
   */
  public JsonObject claimRefuse(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/refuse", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/removeReader. Calls `claim.removeReader`, and answers with the proven
   * receipt.
   */
  public JsonObject claimRemoveReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimRemoveReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/removeReader. Calls `claim.removeReader`, and answers with the proven
   * receipt.
   */
  public JsonObject claimRemoveReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/removeReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/return. Calls `claim.return`, and answers with the proven receipt.
   */
  public JsonObject claimReturn(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimReturn(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/return. Calls `claim.return`, and answers with the proven receipt.
   */
  public JsonObject claimReturn(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/return", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/review. Calls `claim.review`, and answers with the proven receipt.
   */
  public JsonObject claimReview(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimReview(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/review. Calls `claim.review`, and answers with the proven receipt.
   */
  public JsonObject claimReview(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/review", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/claim. Searches by facts, the newest change first. Each hit is proven; some may be
   * missing.
   */
  public JsonObject claimSearch()
      throws NotProven, Refused, Unanswered {
    return claimSearch(Map.of());
  }

  /**
   * GET /v1/claim. Searches by facts, the newest change first. Each hit is proven; some may be
   * missing.
   */
  public JsonObject claimSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "claim", "", null, parameters, null);
  }

  /**
   * GET /v1/claim/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject claimShow(String key)
      throws NotProven, Refused, Unanswered {
    return claimShow(key, Map.of());
  }

  /**
   * GET /v1/claim/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject claimShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "claim/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/templates/claim. An empty workbook with the columns that the import reads.
   */
  public byte[] claimTemplate()
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "templates/claim", "", null, Map.of(), null);
  }

  /**
   * GET /v1/totals/claim. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject claimTotals()
      throws NotProven, Refused, Unanswered {
    return claimTotals(Map.of());
  }

  /**
   * GET /v1/totals/claim. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject claimTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/claim", "", null, parameters, null);
  }

  /**
   * GET /v1/claim/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject claimTrail(String key)
      throws NotProven, Refused, Unanswered {
    return claimTrail(key, Map.of());
  }

  /**
   * GET /v1/claim/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject claimTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "claim/{key}/trail", key, null, parameters, null);
  }

  /**
   * POST /v1/claim/trails. The histories of up to 1,024 records, each proven. Ask for missing
   * ones singly.
   */
  public JsonObject claimTrails(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/trails", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/withdraw. Calls `claim.withdraw`, and answers with the proven receipt.
   */
  public JsonObject claimWithdraw(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimWithdraw(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/withdraw. Calls `claim.withdraw`, and answers with the proven receipt.
   */
  public JsonObject claimWithdraw(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/withdraw", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/claim/{key}/writeOff. Calls `claim.writeOff`, and answers with the proven receipt.
   */
  public JsonObject claimWriteOff(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return claimWriteOff(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/claim/{key}/writeOff. Calls `claim.writeOff`, and answers with the proven receipt.
   */
  public JsonObject claimWriteOff(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "claim/{key}/writeOff", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/staff/{key}/confirm. Confirms another manager's change and gives the password's
   * second half, or drops it.
   */
  public JsonObject confirmAppointment(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "staff/{key}/confirm", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/entries/confirm. Confirms the entries of a table of enrolments, if they wait as
   * the rows have them.
   */
  public JsonObject confirmEntries(byte[] file)
      throws NotProven, Refused, Unanswered {
    return confirmEntries(file, Map.of(), null);
  }

  /**
   * POST /v1/entries/confirm. Confirms the entries of a table of enrolments, if they wait as
   * the rows have them.
   */
  public JsonObject confirmEntries(byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "entries/confirm", "", file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/restore/confirm. Confirms the staff list of a restored desk. The second manager
   * unlocks the logins.
   */
  public JsonObject confirmStaff(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "restore/confirm", "", fields, Map.of(), null);
  }

  /**
   * GET /v1/debts. The money that was paid too much, and is not repaid, set off or written off.
   */
  public JsonObject debts()
      throws NotProven, Refused, Unanswered {
    return debts(Map.of());
  }

  /**
   * GET /v1/debts. The money that was paid too much, and is not repaid, set off or written off.
   */
  public JsonObject debts(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "debts", "", null, parameters, null);
  }

  /**
   * GET /v1/decisions. The newest proposals that are no longer open, and how each ended.
   */
  public JsonObject decisions()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "decisions", "", null, Map.of(), null);
  }

  /**
   * POST /v1/todos/{key}/decline. Drops it from the list. A use is denied.
   */
  public JsonObject declineTodo(String key)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "todos/{key}/decline", key, null, Map.of(), null);
  }

  /**
   * GET /v1/desk. The member, the operator, the rules, and the declarations of all kinds.
   */
  public JsonObject describe()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "desk", "", null, Map.of(), null);
  }

  /**
   * POST /v1/staff/{key}/dismiss. Ends a person's login and sessions. The name stays for the
   * trails.
   */
  public JsonObject dismiss(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "staff/{key}/dismiss", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/qr. The modules of a QR code.
   */
  public JsonObject drawCode(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "qr", "", fields, Map.of(), null);
  }

  /**
   * GET /v1/events. Server-sent events about records, from now on or from a position. Not
   * proven.
   */
  public Stream<JsonObject> events()
      throws NotProven, Refused, Unanswered {
    return events(Map.of());
  }

  /**
   * GET /v1/events. Server-sent events about records, from now on or from a position. Not
   * proven.
   */
  public Stream<JsonObject> events(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.stream("GET", "events", "", null, parameters, null);
  }

  /**
   * POST /v1/scans. Files prints or scans as a business archive. With `record` and `version` it
   * updates one.
   */
  public JsonObject fileScans(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fileScans(fields, null);
  }

  /**
   * POST /v1/scans. Files prints or scans as a business archive. With `record` and `version` it
   * updates one.
   */
  public JsonObject fileScans(Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "scans", "", fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/persons. The key of a person's or unit's account, and their lists of the last 30
   * years.
   */
  public JsonObject findPerson(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "persons", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/accept. Calls `fund.accept`, and answers with the proven receipt.
   */
  public JsonObject fundAccept(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundAccept(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/accept. Calls `fund.accept`, and answers with the proven receipt.
   */
  public JsonObject fundAccept(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/accept", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/add. Calls `fund.add`, and answers with the proven receipt.
   */
  public JsonObject fundAdd(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundAdd(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/add. Calls `fund.add`, and answers with the proven receipt.
   */
  public JsonObject fundAdd(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/add", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/addReader. Calls `fund.addReader`, and answers with the proven receipt.
   */
  public JsonObject fundAddReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundAddReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/addReader. Calls `fund.addReader`, and answers with the proven receipt.
   */
  public JsonObject fundAddReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/addReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/annul. Calls `fund.annul`, and answers with the proven receipt.
   */
  public JsonObject fundAnnul(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundAnnul(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/annul. Calls `fund.annul`, and answers with the proven receipt.
   */
  public JsonObject fundAnnul(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/annul", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/answer. Records the bank's answer to an order, from its file.
   */
  public JsonObject fundAnswer(String key, byte[] file)
      throws NotProven, Refused, Unanswered {
    return fundAnswer(key, file, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/answer. Records the bank's answer to an order, from its file.
   */
  public JsonObject fundAnswer(String key, byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/answer", key, file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/approve. Calls `fund.approve`, and answers with the proven receipt.
   */
  public JsonObject fundApprove(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundApprove(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/approve. Calls `fund.approve`, and answers with the proven receipt.
   */
  public JsonObject fundApprove(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/approve", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/fund/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  public byte[] fundCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "fund/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/certificate. Opens the record, and answers with a certificate that its
   * originals are compared by.
   */
  public byte[] fundCertificateOfOriginals(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundCertificateOfOriginals(key, fields, null);
  }

  /**
   * POST /v1/fund/{key}/certificate. Opens the record, and answers with a certificate that its
   * originals are compared by.
   */
  public byte[] fundCertificateOfOriginals(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "fund/{key}/certificate", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/correct. Calls `fund.correct`, and answers with the proven receipt.
   */
  public JsonObject fundCorrect(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundCorrect(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/correct. Calls `fund.correct`, and answers with the proven receipt.
   */
  public JsonObject fundCorrect(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/correct", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/exports/fund. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] fundExport()
      throws NotProven, Refused, Unanswered {
    return fundExport(Map.of());
  }

  /**
   * GET /v1/exports/fund. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] fundExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/fund", "", null, parameters, null);
  }

  /**
   * POST /v1/fund/{key}/forward. Sends a batch's trail with its proof to a member of another
   * chain.
   */
  public JsonObject fundForward(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundForward(key, fields, null);
  }

  /**
   * POST /v1/fund/{key}/forward. Sends a batch's trail with its proof to a member of another
   * chain.
   */
  public JsonObject fundForward(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/forward", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject fundImport(byte[] file)
      throws NotProven, Refused, Unanswered {
    return fundImport(file, Map.of(), null);
  }

  /**
   * POST /v1/fund. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject fundImport(byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund", "", file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/lists/fund.bank/{key}. A list of the ledger with its sums, proven to be complete.
   */
  public JsonObject fundListBank(String key)
      throws NotProven, Refused, Unanswered {
    return fundListBank(key, Map.of());
  }

  /**
   * GET /v1/lists/fund.bank/{key}. A list of the ledger with its sums, proven to be complete.
   */
  public JsonObject fundListBank(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/fund.bank/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/lists/fund.person/{key}. A list of the ledger with its sums, proven to be complete.
   */
  public JsonObject fundListPerson(String key)
      throws NotProven, Refused, Unanswered {
    return fundListPerson(key, Map.of());
  }

  /**
   * GET /v1/lists/fund.person/{key}. A list of the ledger with its sums, proven to be complete.
   */
  public JsonObject fundListPerson(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/fund.person/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/fund/{key}/open. Opens the record's files, by the member's own right or under an
   * authorisation.
   */
  public JsonObject fundOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundOpen(key, fields, null);
  }

  /**
   * POST /v1/fund/{key}/open. Opens the record's files, by the member's own right or under an
   * authorisation.
   */
  public JsonObject fundOpen(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/open", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/order. Calls `fund.order`, and answers with the proven receipt.
   */
  public JsonObject fundOrder(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundOrder(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/order. Calls `fund.order`, and answers with the proven receipt.
   */
  public JsonObject fundOrder(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/order", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/orderFile. Orders a batch if it is approved, and gives the bank's file
   * until the bank answers.
   */
  public JsonObject fundOrderFile(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/orderFile", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/override. Calls `fund.override`, and answers with the proven receipt.
   */
  public JsonObject fundOverride(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundOverride(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/override. Calls `fund.override`, and answers with the proven receipt.
   */
  public JsonObject fundOverride(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/override", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/payees. Opens a batch's payee table, checks it against the ledger, and
   * lists the payees.
   */
  public JsonObject fundPayees(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/payees", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/pick. Makes a batch of approved claims: one payment for each, to its
   * payee.
   */
  public JsonObject fundPick(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundPick(key, fields, null);
  }

  /**
   * POST /v1/fund/{key}/pick. Makes a batch of approved claims: one payment for each, to its
   * payee.
   */
  public JsonObject fundPick(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/pick", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/readAnswer. Compares the bank's file with the order, and counts its new
   * results. Records none.
   */
  public JsonObject fundReadAnswer(String key, byte[] file)
      throws NotProven, Refused, Unanswered {
    return fundReadAnswer(key, file, Map.of());
  }

  /**
   * POST /v1/fund/{key}/readAnswer. Compares the bank's file with the order, and counts its new
   * results. Records none.
   */
  public JsonObject fundReadAnswer(String key, byte[] file, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/readAnswer", key, file, parameters, null);
  }

  /**
   * POST /v1/fund/{key}/receive. Calls `fund.receive`, and answers with the proven receipt.
   */
  public JsonObject fundReceive(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundReceive(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/receive. Calls `fund.receive`, and answers with the proven receipt.
   */
  public JsonObject fundReceive(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/receive", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/recheck. Calls `fund.recheck`, and answers with the proven receipt.
   */
  public JsonObject fundRecheck(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundRecheck(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/recheck. Calls `fund.recheck`, and answers with the proven receipt.
   */
  public JsonObject fundRecheck(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/recheck", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/reconcile. Calls `fund.reconcile`, and answers with the proven receipt.
   */
  public JsonObject fundReconcile(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundReconcile(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/reconcile. Calls `fund.reconcile`, and answers with the proven receipt.
   */
  public JsonObject fundReconcile(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/reconcile", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/release. Calls `fund.release`, and answers with the proven receipt.
   */
  public JsonObject fundRelease(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundRelease(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/release. Calls `fund.release`, and answers with the proven receipt.
   */
  public JsonObject fundRelease(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/release", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/removeReader. Calls `fund.removeReader`, and answers with the proven
   * receipt.
   */
  public JsonObject fundRemoveReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundRemoveReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/removeReader. Calls `fund.removeReader`, and answers with the proven
   * receipt.
   */
  public JsonObject fundRemoveReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/removeReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/report. Calls `fund.report`, and answers with the proven receipt.
   */
  public JsonObject fundReport(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundReport(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/report. Calls `fund.report`, and answers with the proven receipt.
   */
  public JsonObject fundReport(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/report", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/return. Calls `fund.return`, and answers with the proven receipt.
   */
  public JsonObject fundReturn(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundReturn(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/return. Calls `fund.return`, and answers with the proven receipt.
   */
  public JsonObject fundReturn(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/return", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/review. Calls `fund.review`, and answers with the proven receipt.
   */
  public JsonObject fundReview(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundReview(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/review. Calls `fund.review`, and answers with the proven receipt.
   */
  public JsonObject fundReview(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/review", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/revoke. Calls `fund.revoke`, and answers with the proven receipt.
   */
  public JsonObject fundRevoke(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundRevoke(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/revoke. Calls `fund.revoke`, and answers with the proven receipt.
   */
  public JsonObject fundRevoke(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/revoke", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/fund. Searches by facts, the newest change first. Each hit is proven; some may be
   * missing.
   */
  public JsonObject fundSearch()
      throws NotProven, Refused, Unanswered {
    return fundSearch(Map.of());
  }

  /**
   * GET /v1/fund. Searches by facts, the newest change first. Each hit is proven; some may be
   * missing.
   */
  public JsonObject fundSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "fund", "", null, parameters, null);
  }

  /**
   * POST /v1/fund/{key}/setTerms. Calls `fund.setTerms`, and answers with the proven receipt.
   */
  public JsonObject fundSetTerms(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundSetTerms(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/setTerms. Calls `fund.setTerms`, and answers with the proven receipt.
   */
  public JsonObject fundSetTerms(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/setTerms", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/fund/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject fundShow(String key)
      throws NotProven, Refused, Unanswered {
    return fundShow(key, Map.of());
  }

  /**
   * GET /v1/fund/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject fundShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "fund/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/fund/{key}/stop. Calls `fund.stop`, and answers with the proven receipt.
   */
  public JsonObject fundStop(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return fundStop(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/stop. Calls `fund.stop`, and answers with the proven receipt.
   */
  public JsonObject fundStop(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/stop", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/fund/{key}/table. Makes a batch from a payee table: a workbook or CSV.
   */
  public JsonObject fundTable(String key, byte[] file)
      throws NotProven, Refused, Unanswered {
    return fundTable(key, file, Map.of(), null);
  }

  /**
   * POST /v1/fund/{key}/table. Makes a batch from a payee table: a workbook or CSV.
   */
  public JsonObject fundTable(String key, byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/{key}/table", key, file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/totals/fund. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject fundTotals()
      throws NotProven, Refused, Unanswered {
    return fundTotals(Map.of());
  }

  /**
   * GET /v1/totals/fund. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject fundTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/fund", "", null, parameters, null);
  }

  /**
   * GET /v1/fund/{key}/trail. The record with its history, proven. `earlier` counts events that
   * are left out.
   */
  public JsonObject fundTrail(String key)
      throws NotProven, Refused, Unanswered {
    return fundTrail(key, Map.of());
  }

  /**
   * GET /v1/fund/{key}/trail. The record with its history, proven. `earlier` counts events that
   * are left out.
   */
  public JsonObject fundTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "fund/{key}/trail", key, null, parameters, null);
  }

  /**
   * POST /v1/fund/trails. The histories of up to 1,024 records, each proven. Ask for missing
   * ones singly.
   */
  public JsonObject fundTrails(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "fund/trails", "", fields, Map.of(), null);
  }

  /**
   * GET /v1/imports/{key}. One of the operator's own lists, with its rows. Not proven.
   */
  public JsonObject importList(String key)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "imports/{key}", key, null, Map.of(), null);
  }

  /**
   * GET /v1/imports. The operator's own lists of imports of the last 30 days, the newest first.
   */
  public JsonObject imports()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "imports", "", null, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/addReader. Calls `invoice.addReader`, and answers with the proven
   * receipt.
   */
  public JsonObject invoiceAddReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceAddReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/addReader. Calls `invoice.addReader`, and answers with the proven
   * receipt.
   */
  public JsonObject invoiceAddReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/addReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/invoice/{key}/annul. Calls `invoice.annul`, and answers with the proven receipt.
   */
  public JsonObject invoiceAnnul(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceAnnul(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/annul. Calls `invoice.annul`, and answers with the proven receipt.
   */
  public JsonObject invoiceAnnul(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/annul", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/invoice/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  public byte[] invoiceCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "invoice/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] invoiceCertificateOfOriginals(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceCertificateOfOriginals(key, fields, null);
  }

  /**
   * POST /v1/invoice/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] invoiceCertificateOfOriginals(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "invoice/{key}/certificate", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/invoice/{key}/claims. The claims of this chain that name the invoice and have not
   * ended. Not proven.
   */
  public JsonObject invoiceClaims(String key)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "invoice/{key}/claims", key, null, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/confirmPayer. Calls `invoice.confirmPayer`, and answers with the
   * proven receipt.
   */
  public JsonObject invoiceConfirmPayer(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceConfirmPayer(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/confirmPayer. Calls `invoice.confirmPayer`, and answers with the
   * proven receipt.
   */
  public JsonObject invoiceConfirmPayer(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/confirmPayer", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/invoice/{key}/exchangePaper. Calls `invoice.exchangePaper`, and answers with the
   * proven receipt.
   */
  public JsonObject invoiceExchangePaper(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceExchangePaper(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/exchangePaper. Calls `invoice.exchangePaper`, and answers with the
   * proven receipt.
   */
  public JsonObject invoiceExchangePaper(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/exchangePaper", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/exports/invoice. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] invoiceExport()
      throws NotProven, Refused, Unanswered {
    return invoiceExport(Map.of());
  }

  /**
   * GET /v1/exports/invoice. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] invoiceExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/invoice", "", null, parameters, null);
  }

  /**
   * POST /v1/invoice. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject invoiceImport(byte[] file)
      throws NotProven, Refused, Unanswered {
    return invoiceImport(file, Map.of(), null);
  }

  /**
   * POST /v1/invoice. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject invoiceImport(byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice", "", file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/invoice/{key}/layout. Opens the record, and answers with a layout file that has
   * its originals inside.
   */
  public byte[] invoiceLayout(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceLayout(key, fields, null);
  }

  /**
   * POST /v1/invoice/{key}/layout. Opens the record, and answers with a layout file that has
   * its originals inside.
   */
  public byte[] invoiceLayout(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "invoice/{key}/layout", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/lists/invoice.matched/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject invoiceListMatched(String key)
      throws NotProven, Refused, Unanswered {
    return invoiceListMatched(key, Map.of());
  }

  /**
   * GET /v1/lists/invoice.matched/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject invoiceListMatched(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/invoice.matched/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/lists/invoice.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject invoiceListPerson(String key)
      throws NotProven, Refused, Unanswered {
    return invoiceListPerson(key, Map.of());
  }

  /**
   * GET /v1/lists/invoice.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject invoiceListPerson(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/invoice.person/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/invoice/{key}/lock. Calls `invoice.lock`, and answers with the proven receipt.
   */
  public JsonObject invoiceLock(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceLock(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/lock. Calls `invoice.lock`, and answers with the proven receipt.
   */
  public JsonObject invoiceLock(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/lock", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/invoice/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  public JsonObject invoiceOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceOpen(key, fields, null);
  }

  /**
   * POST /v1/invoice/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  public JsonObject invoiceOpen(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/open", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/invoice/{key}/post. Calls `invoice.post`, and answers with the proven receipt.
   */
  public JsonObject invoicePost(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoicePost(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/post. Calls `invoice.post`, and answers with the proven receipt.
   */
  public JsonObject invoicePost(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/post", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/invoice/{key}/preview. Opens the record, and answers with the pages of its layout,
   * in micrometres.
   */
  public JsonObject invoicePreview(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoicePreview(key, fields, null);
  }

  /**
   * POST /v1/invoice/{key}/preview. Opens the record, and answers with the pages of its layout,
   * in micrometres.
   */
  public JsonObject invoicePreview(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/preview", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/invoice/{key}/print. Calls `invoice.print`, and answers with the proven receipt.
   */
  public JsonObject invoicePrint(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoicePrint(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/print. Calls `invoice.print`, and answers with the proven receipt.
   */
  public JsonObject invoicePrint(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/print", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/invoice/{key}/removeReader. Calls `invoice.removeReader`, and answers with the
   * proven receipt.
   */
  public JsonObject invoiceRemoveReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceRemoveReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/removeReader. Calls `invoice.removeReader`, and answers with the
   * proven receipt.
   */
  public JsonObject invoiceRemoveReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/removeReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/invoice/{key}/reportPayment. Calls `invoice.reportPayment`, and answers with the
   * proven receipt.
   */
  public JsonObject invoiceReportPayment(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceReportPayment(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/reportPayment. Calls `invoice.reportPayment`, and answers with the
   * proven receipt.
   */
  public JsonObject invoiceReportPayment(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/reportPayment", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/invoice. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  public JsonObject invoiceSearch()
      throws NotProven, Refused, Unanswered {
    return invoiceSearch(Map.of());
  }

  /**
   * GET /v1/invoice. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  public JsonObject invoiceSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "invoice", "", null, parameters, null);
  }

  /**
   * GET /v1/invoice/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject invoiceShow(String key)
      throws NotProven, Refused, Unanswered {
    return invoiceShow(key, Map.of());
  }

  /**
   * GET /v1/invoice/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject invoiceShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "invoice/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/totals/invoice. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject invoiceTotals()
      throws NotProven, Refused, Unanswered {
    return invoiceTotals(Map.of());
  }

  /**
   * GET /v1/totals/invoice. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject invoiceTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/invoice", "", null, parameters, null);
  }

  /**
   * GET /v1/invoice/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject invoiceTrail(String key)
      throws NotProven, Refused, Unanswered {
    return invoiceTrail(key, Map.of());
  }

  /**
   * GET /v1/invoice/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject invoiceTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "invoice/{key}/trail", key, null, parameters, null);
  }

  /**
   * POST /v1/invoice/trails. The histories of up to 1,024 records, each proven. Ask for missing
   * ones singly.
   */
  public JsonObject invoiceTrails(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/trails", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/unlock. Calls `invoice.unlock`, and answers with the proven receipt.
   */
  public JsonObject invoiceUnlock(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceUnlock(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/unlock. Calls `invoice.unlock`, and answers with the proven receipt.
   */
  public JsonObject invoiceUnlock(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/unlock", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/invoice/{key}/unpost. Calls `invoice.unpost`, and answers with the proven receipt.
   */
  public JsonObject invoiceUnpost(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return invoiceUnpost(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/invoice/{key}/unpost. Calls `invoice.unpost`, and answers with the proven receipt.
   */
  public JsonObject invoiceUnpost(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "invoice/{key}/unpost", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/codes. A one-time code that a person shows to a unit that wants to request
   * consent.
   */
  public JsonObject issueCode(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "codes", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/imports/{key}. Keeps or replaces the list of an import. Its key is 32 hexadecimal
   * digits.
   */
  public JsonObject keepImportList(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "imports/{key}", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/sessions. Begins a person's session.
   */
  public JsonObject logIn(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "sessions", "", fields, Map.of(), null);
  }

  /**
   * DELETE /v1/sessions. Ends the session.
   */
  public JsonObject logOut()
      throws NotProven, Refused, Unanswered {
    return caller.json("DELETE", "sessions", "", null, Map.of(), null);
  }

  /**
   * GET /v1/members. The chain's organisations, members, settings and safeguards.
   */
  public JsonObject members()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "members", "", null, Map.of(), null);
  }

  /**
   * GET /v1/metrics. Metrics of all posts, in the text format of Prometheus.
   */
  public byte[] metrics()
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "metrics", "", null, Map.of(), null);
  }

  /**
   * POST /v1/months/{key}/approve. Approves each reviewed claim of a month, but for those with
   * differences.
   */
  public JsonObject monthApprove(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return monthApprove(key, fields, null);
  }

  /**
   * POST /v1/months/{key}/approve. Approves each reviewed claim of a month, but for those with
   * differences.
   */
  public JsonObject monthApprove(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "months/{key}/approve", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/months/{key}/claim. Makes and assesses all institutions' claims of a month, or
   * clearings of a year.
   */
  public JsonObject monthClaim(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return monthClaim(key, fields, null);
  }

  /**
   * POST /v1/months/{key}/claim. Makes and assesses all institutions' claims of a month, or
   * clearings of a year.
   */
  public JsonObject monthClaim(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "months/{key}/claim", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/months/{key}/clear. Makes and assesses the month's claims with other provinces.
   */
  public JsonObject monthClear(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return monthClear(key, fields, null);
  }

  /**
   * POST /v1/months/{key}/clear. Makes and assesses the month's claims with other provinces.
   */
  public JsonObject monthClear(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "months/{key}/clear", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/months/{key}/pay. Makes one batch of a month's approved claims that lack nothing.
   */
  public JsonObject monthPay(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return monthPay(key, fields, null);
  }

  /**
   * POST /v1/months/{key}/pay. Makes one batch of a month's approved claims that lack nothing.
   */
  public JsonObject monthPay(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "months/{key}/pay", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/months/{key}/payees. Enters or confirms the payees of a month's claims, from a
   * table of institutions. With an empty body, from their standing payees.
   */
  public JsonObject monthPayees(String key, byte[] file)
      throws NotProven, Refused, Unanswered {
    return monthPayees(key, file, Map.of(), null);
  }

  /**
   * POST /v1/months/{key}/payees. Enters or confirms the payees of a month's claims, from a
   * table of institutions. With an empty body, from their standing payees.
   */
  public JsonObject monthPayees(String key, byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "months/{key}/payees", key, file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/months/{key}/progress. How far this desk is with the caller's request about the
   * month; empty if none.
   */
  public JsonObject monthProgress(String key)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "months/{key}/progress", key, null, Map.of(), null);
  }

  /**
   * POST /v1/months/{key}/refuse. Refuses the named institutions' claims of a month.
   */
  public JsonObject monthRefuse(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return monthRefuse(key, fields, null);
  }

  /**
   * POST /v1/months/{key}/refuse. Refuses the named institutions' claims of a month.
   */
  public JsonObject monthRefuse(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "months/{key}/refuse", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/months/{key}/report. Issues each region's fund report and payment form of a month
   * (yyyymm).
   */
  public JsonObject monthReport(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return monthReport(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/months/{key}/report. Issues each region's fund report and payment form of a month
   * (yyyymm).
   */
  public JsonObject monthReport(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "months/{key}/report", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/months/{key}/return. Returns the named institutions' claims, or those whose
   * settlements changed.
   */
  public JsonObject monthReturn(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return monthReturn(key, fields, null);
  }

  /**
   * POST /v1/months/{key}/return. Returns the named institutions' claims, or those whose
   * settlements changed.
   */
  public JsonObject monthReturn(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "months/{key}/return", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/months/{key}/review. Reviews each assessed claim of a month.
   */
  public JsonObject monthReview(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return monthReview(key, fields, null);
  }

  /**
   * POST /v1/months/{key}/review. Reviews each assessed claim of a month.
   */
  public JsonObject monthReview(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "months/{key}/review", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/months/{key}. The claims of a month (yyyymm) or a year (yyyy), and the settlements
   * that differ.
   */
  public JsonObject monthShow(String key)
      throws NotProven, Refused, Unanswered {
    return monthShow(key, Map.of());
  }

  /**
   * GET /v1/months/{key}. The claims of a month (yyyymm) or a year (yyyy), and the settlements
   * that differ.
   */
  public JsonObject monthShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "months/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/months/{key}/stays. Explains the points and deductions of institutions' stays in a
   * month or a year.
   */
  public JsonObject monthStays(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "months/{key}/stays", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/entries/move. Proposes or completes moves between units: those of a table, or with
   * `unit`, `to` and an empty body those of all its persons.
   */
  public JsonObject moveEnrolments(byte[] file)
      throws NotProven, Refused, Unanswered {
    return moveEnrolments(file, Map.of(), null);
  }

  /**
   * POST /v1/entries/move. Proposes or completes moves between units: those of a table, or with
   * `unit`, `to` and an empty body those of all its persons.
   */
  public JsonObject moveEnrolments(byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "entries/move", "", file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/network. The status that the nodes report, now and each minute of the last day. Not
   * proven.
   */
  public JsonObject network()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "network", "", null, Map.of(), null);
  }

  /**
   * POST /v1/accounts. Opens the account of a person or unit, unless there is one.
   */
  public JsonObject openAccount(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return openAccount(fields, null);
  }

  /**
   * POST /v1/accounts. Opens the account of a person or unit, unless there is one.
   */
  public JsonObject openAccount(Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "accounts", "", fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/packets/{key}/open. Opens the document that arrived for the member in packet
   * CHANNEL:SEQUENCE.
   */
  public JsonObject packetOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "packets/{key}/open", key, fields, Map.of(), null);
  }

  /**
   * GET /v1/packets/{key}/trail. Packet CHANNEL:SEQUENCE of one direction, with all that this
   * chain did to it, proven.
   */
  public JsonObject packetTrail(String key)
      throws NotProven, Refused, Unanswered {
    return packetTrail(key, Map.of());
  }

  /**
   * GET /v1/packets/{key}/trail. Packet CHANNEL:SEQUENCE of one direction, with all that this
   * chain did to it, proven.
   */
  public JsonObject packetTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "packets/{key}/trail", key, null, parameters, null);
  }

  /**
   * GET /v1/packets. The newest packets to and from other chains, and those under way. Each is
   * proven.
   */
  public JsonObject packets()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "packets", "", null, Map.of(), null);
  }

  /**
   * GET /v1/templates/paper. An empty workbook with the columns of paper invoices.
   */
  public byte[] paperTemplate()
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "templates/paper", "", null, Map.of(), null);
  }

  /**
   * POST /v1/papers. Enters the paper invoices of a table. A second handler's equal entry
   * records them.
   */
  public JsonObject papersEnter(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return papersEnter(fields, Map.of(), null);
  }

  /**
   * POST /v1/papers. Enters the paper invoices of a table. A second handler's equal entry
   * records them.
   */
  public JsonObject papersEnter(Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "papers", "", fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/patientPage. The address of the page for insured persons; empty if the desk knows
   * none.
   */
  public JsonObject patientPage()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "patientPage", "", null, Map.of(), null);
  }

  /**
   * GET /v1/payment/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  public byte[] paymentCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "payment/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * POST /v1/payment/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] paymentCertificateOfOriginals(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return paymentCertificateOfOriginals(key, fields, null);
  }

  /**
   * POST /v1/payment/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] paymentCertificateOfOriginals(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "payment/{key}/certificate", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/exports/payment. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] paymentExport()
      throws NotProven, Refused, Unanswered {
    return paymentExport(Map.of());
  }

  /**
   * GET /v1/exports/payment. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] paymentExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/payment", "", null, parameters, null);
  }

  /**
   * GET /v1/lists/payment.batch/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject paymentListBatch(String key)
      throws NotProven, Refused, Unanswered {
    return paymentListBatch(key, Map.of());
  }

  /**
   * GET /v1/lists/payment.batch/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject paymentListBatch(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/payment.batch/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/lists/payment.institution/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject paymentListInstitution(String key)
      throws NotProven, Refused, Unanswered {
    return paymentListInstitution(key, Map.of());
  }

  /**
   * GET /v1/lists/payment.institution/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject paymentListInstitution(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/payment.institution/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/lists/payment.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject paymentListPerson(String key)
      throws NotProven, Refused, Unanswered {
    return paymentListPerson(key, Map.of());
  }

  /**
   * GET /v1/lists/payment.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject paymentListPerson(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/payment.person/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/payment/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  public JsonObject paymentOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return paymentOpen(key, fields, null);
  }

  /**
   * POST /v1/payment/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  public JsonObject paymentOpen(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "payment/{key}/open", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/payment. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  public JsonObject paymentSearch()
      throws NotProven, Refused, Unanswered {
    return paymentSearch(Map.of());
  }

  /**
   * GET /v1/payment. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  public JsonObject paymentSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "payment", "", null, parameters, null);
  }

  /**
   * GET /v1/payment/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject paymentShow(String key)
      throws NotProven, Refused, Unanswered {
    return paymentShow(key, Map.of());
  }

  /**
   * GET /v1/payment/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject paymentShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "payment/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/totals/payment. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject paymentTotals()
      throws NotProven, Refused, Unanswered {
    return paymentTotals(Map.of());
  }

  /**
   * GET /v1/totals/payment. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject paymentTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/payment", "", null, parameters, null);
  }

  /**
   * GET /v1/payment/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject paymentTrail(String key)
      throws NotProven, Refused, Unanswered {
    return paymentTrail(key, Map.of());
  }

  /**
   * GET /v1/payment/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject paymentTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "payment/{key}/trail", key, null, parameters, null);
  }

  /**
   * POST /v1/todos/{key}/perform. Performs a to-do entry, or retries it.
   */
  public JsonObject performTodo(String key)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "todos/{key}/perform", key, null, Map.of(), null);
  }

  /**
   * POST /v1/years. A person's visits of a year, and the deductibles and caps that are left.
   * With `sealed` it opens no settlement.
   */
  public JsonObject personYear(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "years", "", fields, Map.of(), null);
  }

  /**
   * GET /v1/templates/plan. An empty workbook with the sheets of a plan.
   */
  public byte[] planTemplate()
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "templates/plan", "", null, Map.of(), null);
  }

  /**
   * GET /v1/templates/policy. An empty workbook with the columns of a policy's table.
   */
  public byte[] policyTemplate()
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "templates/policy", "", null, Map.of(), null);
  }

  /**
   * POST /v1/proposals/{key}. Proposes changes, in the JSON of `yilian governance propose
   * --changes`.
   */
  public JsonObject propose(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return propose(key, fields, null);
  }

  /**
   * POST /v1/proposals/{key}. Proposes changes, in the JSON of `yilian governance propose
   * --changes`.
   */
  public JsonObject propose(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "proposals/{key}", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/publication/{key}/approve. Calls `publication.approve`, and answers with the
   * proven receipt.
   */
  public JsonObject publicationApprove(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return publicationApprove(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/publication/{key}/approve. Calls `publication.approve`, and answers with the
   * proven receipt.
   */
  public JsonObject publicationApprove(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication/{key}/approve", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/publication/{key}/assess. Classifies charges by this catalogue, and computes what
   * a policy pays. Records nothing.
   */
  public JsonObject publicationAssess(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication/{key}/assess", key, fields, Map.of(), null);
  }

  /**
   * GET /v1/publication/{key}/certificate. The record's facts and trail as PDF, with their
   * proof attached.
   */
  public byte[] publicationCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "publication/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * GET /v1/publication/{key}/changes. The changed cells of the open proposal, and who changed
   * what before.
   */
  public JsonObject publicationChanges(String key)
      throws NotProven, Refused, Unanswered {
    return publicationChanges(key, Map.of());
  }

  /**
   * GET /v1/publication/{key}/changes. The changed cells of the open proposal, and who changed
   * what before.
   */
  public JsonObject publicationChanges(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "publication/{key}/changes", key, null, parameters, null);
  }

  /**
   * POST /v1/publication/{key}/discard. Calls `publication.discard`, and answers with the
   * proven receipt.
   */
  public JsonObject publicationDiscard(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return publicationDiscard(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/publication/{key}/discard. Calls `publication.discard`, and answers with the
   * proven receipt.
   */
  public JsonObject publicationDiscard(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication/{key}/discard", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/exports/publication. The same search as CSV or a workbook. The header `Yilian-
   * Cursor` names the next page.
   */
  public byte[] publicationExport()
      throws NotProven, Refused, Unanswered {
    return publicationExport(Map.of());
  }

  /**
   * GET /v1/exports/publication. The same search as CSV or a workbook. The header `Yilian-
   * Cursor` names the next page.
   */
  public byte[] publicationExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/publication", "", null, parameters, null);
  }

  /**
   * GET /v1/publication/{key}/figures. The figures of a plan, of a point's value or of a table
   * of rights, as they are read.
   */
  public JsonObject publicationFigures(String key)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "publication/{key}/figures", key, null, Map.of(), null);
  }

  /**
   * POST /v1/publication. Records a file as it is, or those in a ZIP archive. Repeating is
   * safe.
   */
  public JsonObject publicationImport(byte[] file)
      throws NotProven, Refused, Unanswered {
    return publicationImport(file, Map.of(), null);
  }

  /**
   * POST /v1/publication. Records a file as it is, or those in a ZIP archive. Repeating is
   * safe.
   */
  public JsonObject publicationImport(byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication", "", file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/publication/{key}/items. Sets the codes of a publication from catalogues (1301 to
   * 1319), or a policy's table. With a title, sort and fromDate it makes the publication too.
   * Repeating is safe.
   */
  public JsonObject publicationItems(String key, byte[] file)
      throws NotProven, Refused, Unanswered {
    return publicationItems(key, file, Map.of(), null);
  }

  /**
   * POST /v1/publication/{key}/items. Sets the codes of a publication from catalogues (1301 to
   * 1319), or a policy's table. With a title, sort and fromDate it makes the publication too.
   * Repeating is safe.
   */
  public JsonObject publicationItems(String key, byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication/{key}/items", key, file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/publication/{key}/open. Opens the record's files, by the member's own right or
   * under an authorisation.
   */
  public JsonObject publicationOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return publicationOpen(key, fields, null);
  }

  /**
   * POST /v1/publication/{key}/open. Opens the record's files, by the member's own right or
   * under an authorisation.
   */
  public JsonObject publicationOpen(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication/{key}/open", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/publication/{key}/publish. Publishes a document for everybody to read, or a new
   * version of it.
   */
  public JsonObject publicationPublish(String key, byte[] file)
      throws NotProven, Refused, Unanswered {
    return publicationPublish(key, file, Map.of(), null);
  }

  /**
   * POST /v1/publication/{key}/publish. Publishes a document for everybody to read, or a new
   * version of it.
   */
  public JsonObject publicationPublish(String key, byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication/{key}/publish", key, file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/publication/{key}/rows. The approved rows of a policy, of the 200 codes changed
   * last, or of one code.
   */
  public JsonObject publicationRows(String key)
      throws NotProven, Refused, Unanswered {
    return publicationRows(key, Map.of());
  }

  /**
   * GET /v1/publication/{key}/rows. The approved rows of a policy, of the 200 codes changed
   * last, or of one code.
   */
  public JsonObject publicationRows(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "publication/{key}/rows", key, null, parameters, null);
  }

  /**
   * GET /v1/publication. Searches by facts, the newest change first. Each hit is proven; some
   * may be missing.
   */
  public JsonObject publicationSearch()
      throws NotProven, Refused, Unanswered {
    return publicationSearch(Map.of());
  }

  /**
   * GET /v1/publication. Searches by facts, the newest change first. Each hit is proven; some
   * may be missing.
   */
  public JsonObject publicationSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "publication", "", null, parameters, null);
  }

  /**
   * POST /v1/publication/{key}/setItems. Calls `publication.setItems`, and answers with the
   * proven receipt.
   */
  public JsonObject publicationSetItems(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return publicationSetItems(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/publication/{key}/setItems. Calls `publication.setItems`, and answers with the
   * proven receipt.
   */
  public JsonObject publicationSetItems(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication/{key}/setItems", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/publication/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject publicationShow(String key)
      throws NotProven, Refused, Unanswered {
    return publicationShow(key, Map.of());
  }

  /**
   * GET /v1/publication/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject publicationShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "publication/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/publication/{key}/table. A policy's table as the workbook that the import of items
   * reads.
   */
  public byte[] publicationTable(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "publication/{key}/table", key, null, Map.of(), null);
  }

  /**
   * GET /v1/totals/publication. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject publicationTotals()
      throws NotProven, Refused, Unanswered {
    return publicationTotals(Map.of());
  }

  /**
   * GET /v1/totals/publication. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject publicationTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/publication", "", null, parameters, null);
  }

  /**
   * GET /v1/publication/{key}/trail. The record with its history, proven. `earlier` counts
   * events that are left out.
   */
  public JsonObject publicationTrail(String key)
      throws NotProven, Refused, Unanswered {
    return publicationTrail(key, Map.of());
  }

  /**
   * GET /v1/publication/{key}/trail. The record with its history, proven. `earlier` counts
   * events that are left out.
   */
  public JsonObject publicationTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "publication/{key}/trail", key, null, parameters, null);
  }

  /**
   * POST /v1/publication/trails. The histories of up to 1,024 records, each proven. Ask for
   * missing ones singly.
   */
  public JsonObject publicationTrails(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication/trails", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/publication/{key}/value. Calculates the value of a plan's points through a month,
   * and proposes it.
   */
  public JsonObject publicationValue(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return publicationValue(key, fields, null);
  }

  /**
   * POST /v1/publication/{key}/value. Calculates the value of a plan's points through a month,
   * and proposes it.
   */
  public JsonObject publicationValue(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication/{key}/value", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/publication/{key}/withdraw. Calls `publication.withdraw`, and answers with the
   * proven receipt.
   */
  public JsonObject publicationWithdraw(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return publicationWithdraw(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/publication/{key}/withdraw. Calls `publication.withdraw`, and answers with the
   * proven receipt.
   */
  public JsonObject publicationWithdraw(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "publication/{key}/withdraw", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/files. Identifies which invoice or settlement a file or a picture of a QR code is
   * about.
   */
  public JsonObject recognise(byte[] file)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "files", "", file, Map.of(), null);
  }

  /**
   * GET /v1/reports. The reimbursements of a month (yyyymm; this one by default) beside the
   * last, by group and by stage, and the double claims that were stopped. Counted by the desk.
   */
  public JsonObject report()
      throws NotProven, Refused, Unanswered {
    return report(Map.of());
  }

  /**
   * GET /v1/reports. The reimbursements of a month (yyyymm; this one by default) beside the
   * last, by group and by stage, and the double claims that were stopped. Counted by the desk.
   */
  public JsonObject report(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "reports", "", null, parameters, null);
  }

  /**
   * GET /v1/reports/rows. The rows that a figure of a report counts, with proofs of their
   * records. `waiting` and `passed` need a `status`; `waiting` has the oldest first.
   */
  public JsonObject reportRows()
      throws NotProven, Refused, Unanswered {
    return reportRows(Map.of());
  }

  /**
   * GET /v1/reports/rows. The rows that a figure of a report counts, with proofs of their
   * records. `waiting` and `passed` need a `status`; `waiting` has the oldest first.
   */
  public JsonObject reportRows(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "reports/rows", "", null, parameters, null);
  }

  /**
   * GET /v1/rules. The rules by which the desk acts for its member.
   */
  public JsonObject rules()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "rules", "", null, Map.of(), null);
  }

  /**
   * POST /v1/applications. Sends an application for reimbursement to its province. Sending it
   * again is harmless.
   */
  public JsonObject sendApplication(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "applications", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/identity/codes. Has the provider send a code to a person's phone, for a check by
   * SMS.
   */
  public JsonObject sendSmsCode(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return sendSmsCode(fields, null);
  }

  /**
   * POST /v1/identity/codes. Has the provider send a code to a person's phone, for a check by
   * SMS.
   */
  public JsonObject sendSmsCode(Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "identity/codes", "", fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/addReader. Calls `settlement.addReader`, and answers with the
   * proven receipt.
   */
  public JsonObject settlementAddReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementAddReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/addReader. Calls `settlement.addReader`, and answers with the
   * proven receipt.
   */
  public JsonObject settlementAddReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/addReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/annul. Calls `settlement.annul`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementAnnul(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementAnnul(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/annul. Calls `settlement.annul`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementAnnul(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/annul", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/settlement/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  public byte[] settlementCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "settlement/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/certificate. Opens the record, and answers with a certificate
   * that its originals are compared by.
   */
  public byte[] settlementCertificateOfOriginals(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementCertificateOfOriginals(key, fields, null);
  }

  /**
   * POST /v1/settlement/{key}/certificate. Opens the record, and answers with a certificate
   * that its originals are compared by.
   */
  public byte[] settlementCertificateOfOriginals(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "settlement/{key}/certificate", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/compareCopy. Calls `settlement.compareCopy`, and answers with the
   * proven receipt.
   */
  public JsonObject settlementCompareCopy(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementCompareCopy(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/compareCopy. Calls `settlement.compareCopy`, and answers with the
   * proven receipt.
   */
  public JsonObject settlementCompareCopy(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/compareCopy", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/confirm. Calls `settlement.confirm`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementConfirm(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementConfirm(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/confirm. Calls `settlement.confirm`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementConfirm(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/confirm", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/confirmDecision. Calls `settlement.confirmDecision`, and answers
   * with the proven receipt.
   */
  public JsonObject settlementConfirmDecision(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementConfirmDecision(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/confirmDecision. Calls `settlement.confirmDecision`, and answers
   * with the proven receipt.
   */
  public JsonObject settlementConfirmDecision(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/confirmDecision", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/decide. Calls `settlement.decide`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementDecide(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementDecide(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/decide. Calls `settlement.decide`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementDecide(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/decide", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/exports/settlement. The same search as CSV or a workbook. The header `Yilian-
   * Cursor` names the next page.
   */
  public byte[] settlementExport()
      throws NotProven, Refused, Unanswered {
    return settlementExport(Map.of());
  }

  /**
   * GET /v1/exports/settlement. The same search as CSV or a workbook. The header `Yilian-
   * Cursor` names the next page.
   */
  public byte[] settlementExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/settlement", "", null, parameters, null);
  }

  /**
   * POST /v1/settlement. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject settlementImport(byte[] file)
      throws NotProven, Refused, Unanswered {
    return settlementImport(file, Map.of(), null);
  }

  /**
   * POST /v1/settlement. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject settlementImport(byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement", "", file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/layout. Opens the record, and answers with a layout file that has
   * its originals inside.
   */
  public byte[] settlementLayout(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementLayout(key, fields, null);
  }

  /**
   * POST /v1/settlement/{key}/layout. Opens the record, and answers with a layout file that has
   * its originals inside.
   */
  public byte[] settlementLayout(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "settlement/{key}/layout", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/link. Calls `settlement.link`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementLink(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementLink(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/link. Calls `settlement.link`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementLink(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/link", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/lists/settlement.between/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject settlementListBetween(String key)
      throws NotProven, Refused, Unanswered {
    return settlementListBetween(key, Map.of());
  }

  /**
   * GET /v1/lists/settlement.between/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject settlementListBetween(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/settlement.between/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/lists/settlement.held/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject settlementListHeld(String key)
      throws NotProven, Refused, Unanswered {
    return settlementListHeld(key, Map.of());
  }

  /**
   * GET /v1/lists/settlement.held/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject settlementListHeld(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/settlement.held/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/lists/settlement.institution/{key}. A list of the ledger with its sums, proven to
   * be complete.
   */
  public JsonObject settlementListInstitution(String key)
      throws NotProven, Refused, Unanswered {
    return settlementListInstitution(key, Map.of());
  }

  /**
   * GET /v1/lists/settlement.institution/{key}. A list of the ledger with its sums, proven to
   * be complete.
   */
  public JsonObject settlementListInstitution(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/settlement.institution/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/lists/settlement.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject settlementListPerson(String key)
      throws NotProven, Refused, Unanswered {
    return settlementListPerson(key, Map.of());
  }

  /**
   * GET /v1/lists/settlement.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject settlementListPerson(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/settlement.person/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/settlement/{key}/open. Opens the record's files, by the member's own right or
   * under an authorisation.
   */
  public JsonObject settlementOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementOpen(key, fields, null);
  }

  /**
   * POST /v1/settlement/{key}/open. Opens the record's files, by the member's own right or
   * under an authorisation.
   */
  public JsonObject settlementOpen(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/open", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/preview. Opens the record, and answers with the pages of its
   * layout, in micrometres.
   */
  public JsonObject settlementPreview(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementPreview(key, fields, null);
  }

  /**
   * POST /v1/settlement/{key}/preview. Opens the record, and answers with the pages of its
   * layout, in micrometres.
   */
  public JsonObject settlementPreview(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/preview", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/refund. Calls `settlement.refund`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementRefund(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementRefund(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/refund. Calls `settlement.refund`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementRefund(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/refund", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/removeReader. Calls `settlement.removeReader`, and answers with
   * the proven receipt.
   */
  public JsonObject settlementRemoveReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementRemoveReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/removeReader. Calls `settlement.removeReader`, and answers with
   * the proven receipt.
   */
  public JsonObject settlementRemoveReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/removeReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/reserve. Calls `settlement.reserve`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementReserve(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementReserve(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/reserve. Calls `settlement.reserve`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementReserve(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/reserve", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/revoke. Calls `settlement.revoke`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementRevoke(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementRevoke(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/revoke. Calls `settlement.revoke`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementRevoke(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/revoke", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/settlement. Searches by facts, the newest change first. Each hit is proven; some
   * may be missing.
   */
  public JsonObject settlementSearch()
      throws NotProven, Refused, Unanswered {
    return settlementSearch(Map.of());
  }

  /**
   * GET /v1/settlement. Searches by facts, the newest change first. Each hit is proven; some
   * may be missing.
   */
  public JsonObject settlementSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "settlement", "", null, parameters, null);
  }

  /**
   * GET /v1/settlement/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject settlementShow(String key)
      throws NotProven, Refused, Unanswered {
    return settlementShow(key, Map.of());
  }

  /**
   * GET /v1/settlement/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject settlementShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "settlement/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/totals/settlement. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject settlementTotals()
      throws NotProven, Refused, Unanswered {
    return settlementTotals(Map.of());
  }

  /**
   * GET /v1/totals/settlement. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject settlementTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/settlement", "", null, parameters, null);
  }

  /**
   * GET /v1/settlement/{key}/trail. The record with its history, proven. `earlier` counts
   * events that are left out.
   */
  public JsonObject settlementTrail(String key)
      throws NotProven, Refused, Unanswered {
    return settlementTrail(key, Map.of());
  }

  /**
   * GET /v1/settlement/{key}/trail. The record with its history, proven. `earlier` counts
   * events that are left out.
   */
  public JsonObject settlementTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "settlement/{key}/trail", key, null, parameters, null);
  }

  /**
   * POST /v1/settlement/trails. The histories of up to 1,024 records, each proven. Ask for
   * missing ones singly.
   */
  public JsonObject settlementTrails(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/trails", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/upload. Reserves the fund's share on the chain that recorded the
   * invoice; with `revoke` frees it.
   */
  public JsonObject settlementUpload(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementUpload(key, fields, null);
  }

  /**
   * POST /v1/settlement/{key}/upload. Reserves the fund's share on the chain that recorded the
   * invoice; with `revoke` frees it.
   */
  public JsonObject settlementUpload(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/upload", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/settlement/{key}/void. Calls `settlement.void`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementVoid(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return settlementVoid(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/settlement/{key}/void. Calls `settlement.void`, and answers with the proven
   * receipt.
   */
  public JsonObject settlementVoid(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "settlement/{key}/void", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/staff. The operators with their posts, and the changes that wait for a second
   * manager.
   */
  public JsonObject staff()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "staff", "", null, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/addReader. Calls `statement.addReader`, and answers with the
   * proven receipt.
   */
  public JsonObject statementAddReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return statementAddReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/addReader. Calls `statement.addReader`, and answers with the
   * proven receipt.
   */
  public JsonObject statementAddReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/{key}/addReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/statement/{key}/annul. Calls `statement.annul`, and answers with the proven
   * receipt.
   */
  public JsonObject statementAnnul(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return statementAnnul(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/annul. Calls `statement.annul`, and answers with the proven
   * receipt.
   */
  public JsonObject statementAnnul(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/{key}/annul", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/statement/{key}/certificate. The record's facts and trail as PDF, with their proof
   * attached.
   */
  public byte[] statementCertificate(String key)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "statement/{key}/certificate", key, null, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] statementCertificateOfOriginals(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return statementCertificateOfOriginals(key, fields, null);
  }

  /**
   * POST /v1/statement/{key}/certificate. Opens the record, and answers with a certificate that
   * its originals are compared by.
   */
  public byte[] statementCertificateOfOriginals(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "statement/{key}/certificate", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/statement/{key}/check. Calculates a derived statement again from its inputs.
   */
  public JsonObject statementCheck(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/{key}/check", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/confirm. Calls `statement.confirm`, and answers with the proven
   * receipt.
   */
  public JsonObject statementConfirm(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return statementConfirm(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/confirm. Calls `statement.confirm`, and answers with the proven
   * receipt.
   */
  public JsonObject statementConfirm(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/{key}/confirm", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/statement/{key}/dispute. Calls `statement.dispute`, and answers with the proven
   * receipt.
   */
  public JsonObject statementDispute(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return statementDispute(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/dispute. Calls `statement.dispute`, and answers with the proven
   * receipt.
   */
  public JsonObject statementDispute(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/{key}/dispute", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/exports/statement. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] statementExport()
      throws NotProven, Refused, Unanswered {
    return statementExport(Map.of());
  }

  /**
   * GET /v1/exports/statement. The same search as CSV or a workbook. The header `Yilian-Cursor`
   * names the next page.
   */
  public byte[] statementExport(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.file("GET", "exports/statement", "", null, parameters, null);
  }

  /**
   * POST /v1/statement/{key}/gap. Computes a year's gap and its shares, and issues them as
   * statements.
   */
  public JsonObject statementGap(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return statementGap(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/gap. Computes a year's gap and its shares, and issues them as
   * statements.
   */
  public JsonObject statementGap(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/{key}/gap", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/statement. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject statementImport(byte[] file)
      throws NotProven, Refused, Unanswered {
    return statementImport(file, Map.of(), null);
  }

  /**
   * POST /v1/statement. Records a file as it is, or those in a ZIP archive. Repeating is safe.
   */
  public JsonObject statementImport(byte[] file, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement", "", file, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/statement/{key}/layout. Answers with a layout file of the statement's lines.
   */
  public byte[] statementLayout(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.file("POST", "statement/{key}/layout", key, fields, Map.of(), null);
  }

  /**
   * GET /v1/lists/statement.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject statementListPerson(String key)
      throws NotProven, Refused, Unanswered {
    return statementListPerson(key, Map.of());
  }

  /**
   * GET /v1/lists/statement.person/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject statementListPerson(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/statement.person/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/lists/statement.recipient/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject statementListRecipient(String key)
      throws NotProven, Refused, Unanswered {
    return statementListRecipient(key, Map.of());
  }

  /**
   * GET /v1/lists/statement.recipient/{key}. A list of the ledger with its sums, proven to be
   * complete.
   */
  public JsonObject statementListRecipient(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "lists/statement.recipient/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/statement/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  public JsonObject statementOpen(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return statementOpen(key, fields, null);
  }

  /**
   * POST /v1/statement/{key}/open. Opens the record's files, by the member's own right or under
   * an authorisation.
   */
  public JsonObject statementOpen(String key, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/{key}/open", key, fields, Map.of(), Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/statement/{key}/removeReader. Calls `statement.removeReader`, and answers with the
   * proven receipt.
   */
  public JsonObject statementRemoveReader(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return statementRemoveReader(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/removeReader. Calls `statement.removeReader`, and answers with the
   * proven receipt.
   */
  public JsonObject statementRemoveReader(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/{key}/removeReader", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * GET /v1/statement. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  public JsonObject statementSearch()
      throws NotProven, Refused, Unanswered {
    return statementSearch(Map.of());
  }

  /**
   * GET /v1/statement. Searches by facts, the newest change first. Each hit is proven; some may
   * be missing.
   */
  public JsonObject statementSearch(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "statement", "", null, parameters, null);
  }

  /**
   * GET /v1/statement/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject statementShow(String key)
      throws NotProven, Refused, Unanswered {
    return statementShow(key, Map.of());
  }

  /**
   * GET /v1/statement/{key}. The record, proven. A 404 has the proof of its absence.
   */
  public JsonObject statementShow(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "statement/{key}", key, null, parameters, null);
  }

  /**
   * GET /v1/totals/statement. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject statementTotals()
      throws NotProven, Refused, Unanswered {
    return statementTotals(Map.of());
  }

  /**
   * GET /v1/totals/statement. Counts and adds up the hits of a search. Not proven. `statuses`
   * ignores the filter `status`. Without `complete`, only the newest hits were counted.
   */
  public JsonObject statementTotals(Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "totals/statement", "", null, parameters, null);
  }

  /**
   * GET /v1/statement/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject statementTrail(String key)
      throws NotProven, Refused, Unanswered {
    return statementTrail(key, Map.of());
  }

  /**
   * GET /v1/statement/{key}/trail. The record with its history, proven. `earlier` counts events
   * that are left out.
   */
  public JsonObject statementTrail(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "statement/{key}/trail", key, null, parameters, null);
  }

  /**
   * POST /v1/statement/trails. The histories of up to 1,024 records, each proven. Ask for
   * missing ones singly.
   */
  public JsonObject statementTrails(Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/trails", "", fields, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/uphold. Calls `statement.uphold`, and answers with the proven
   * receipt.
   */
  public JsonObject statementUphold(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return statementUphold(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/uphold. Calls `statement.uphold`, and answers with the proven
   * receipt.
   */
  public JsonObject statementUphold(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/{key}/uphold", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/statement/{key}/withdraw. Calls `statement.withdraw`, and answers with the proven
   * receipt.
   */
  public JsonObject statementWithdraw(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return statementWithdraw(key, fields, Map.of(), null);
  }

  /**
   * POST /v1/statement/{key}/withdraw. Calls `statement.withdraw`, and answers with the proven
   * receipt.
   */
  public JsonObject statementWithdraw(String key, Map<String, ?> fields, Map<String, ?> parameters, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "statement/{key}/withdraw", key, fields, parameters, Caller.once(idempotencyKey));
  }

  /**
   * POST /v1/bankProfiles/{key}. Stores the profile of a bank's organisation. Without `profile`
   * it removes that.
   */
  public JsonObject storeBankProfile(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "bankProfiles/{key}", key, fields, Map.of(), null);
  }

  /**
   * POST /v1/tables/{key}. Reads a table as its import does, and records nothing. The key is
   * its kind: claim, account, payees, answer, catalogue, policy, paper, settlements,
   * claimPayees, monthPayees, claimList, codes, groups, findings, plan, moves, rights,
   * distinct.
   */
  public JsonObject tablePreview(String key, byte[] file)
      throws NotProven, Refused, Unanswered {
    return tablePreview(key, file, Map.of());
  }

  /**
   * POST /v1/tables/{key}. Reads a table as its import does, and records nothing. The key is
   * its kind: claim, account, payees, answer, catalogue, policy, paper, settlements,
   * claimPayees, monthPayees, claimList, codes, groups, findings, plan, moves, rights,
   * distinct.
   */
  public JsonObject tablePreview(String key, byte[] file, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "tables/{key}", key, file, parameters, null);
  }

  /**
   * GET /v1/todos. The to-do entries of this desk user, the oldest first. Not proven.
   */
  public JsonObject todos()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "todos", "", null, Map.of(), null);
  }

  /**
   * GET /v1/transactions/{key}. The first receipts of a transaction, and its first events of
   * records, proven.
   */
  public JsonObject transaction(String key)
      throws NotProven, Refused, Unanswered {
    return transaction(key, Map.of());
  }

  /**
   * GET /v1/transactions/{key}. The first receipts of a transaction, and its first events of
   * records, proven.
   */
  public JsonObject transaction(String key, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "transactions/{key}", key, null, parameters, null);
  }

  /**
   * POST /v1/votes/{key}. Casts the vote of the member's organisation. It is final; repeating
   * is safe.
   */
  public JsonObject vote(String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    return caller.json("POST", "votes/{key}", key, fields, Map.of(), null);
  }

  /**
   * GET /v1/votes. Open governance proposals, with their changes in the caller's language.
   */
  public JsonObject votes()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "votes", "", null, Map.of(), null);
  }

  /**
   * GET /v1/waiting. The steps for two people that wait for this member, and that no status
   * shows.
   */
  public JsonObject waitingSteps()
      throws NotProven, Refused, Unanswered {
    return caller.json("GET", "waiting", "", null, Map.of(), null);
  }
}

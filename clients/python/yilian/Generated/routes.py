# DO NOT EDIT. Written by scripts/generate-clients.
"""A method for each route of the desk. Answers are the desk's word: nothing is proven here."""

from collections.abc import Iterator

from . import fields as typed

# Routes that write, but have no receipt of their own name to prove a step by.
WORKFLOWS = {
    "account/name", "archive/transfer", "claim/correct", "claim/grant", "claim/make",
    "claim/pass", "claim/post", "fund/answer", "fund/forward", "fund/orderFile", "fund/pick",
    "fund/table", "publication/items", "publication/publish", "publication/value",
    "settlement/upload", "statement/gap"}


class Routes:
    def __init__(self, caller):
        self._caller = caller

    def account_add_tag(self, key: str, fields: typed.AccountAddTag | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/addTag. Calls `account.addTag`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "account/{key}/addTag", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_adopt_filing(self, key: str, fields: typed.AccountAdoptFiling | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/adoptFiling. Calls `account.adoptFiling`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "account/{key}/adoptFiling", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_annul(self, key: str, fields: dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/annul. Calls `account.annul`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "account/{key}/annul", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_certificate(self, key: str) -> bytes:
        """GET /v1/account/{key}/certificate. The record's facts and trail as PDF, with their proof
        attached."""
        return self._caller.file("GET", "account/{key}/certificate", key=key)

    def account_certificate_of_originals(self, key: str, fields: typed.AccountCertificateOfOriginals | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/account/{key}/certificate. Opens the record, and answers with a certificate
        that its originals are compared by."""
        return self._caller.file("POST", "account/{key}/certificate", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def account_check_identity(self, key: str, fields: typed.AccountCheckIdentity | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/checkIdentity. Calls `account.checkIdentity`, and answers with
        the proven receipt."""
        return self._caller.json("POST", "account/{key}/checkIdentity", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_close(self, key: str, fields: typed.AccountClose | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/close. Calls `account.close`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "account/{key}/close", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_confirm_standing(self, key: str, fields: typed.AccountConfirmStanding | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/confirmStanding. Calls `account.confirmStanding`, and answers
        with the proven receipt."""
        return self._caller.json("POST", "account/{key}/confirmStanding", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_end_standing(self, key: str, fields: typed.AccountEndStanding | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/endStanding. Calls `account.endStanding`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "account/{key}/endStanding", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_end_tag(self, key: str, fields: typed.AccountEndTag | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/endTag. Calls `account.endTag`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "account/{key}/endTag", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/account. The same search as CSV or a workbook. The header `Yilian-
        Cursor` names the next page."""
        return self._caller.file("GET", "exports/account", parameters=parameters)

    def account_export_names(self, fields: typed.AccountExportNames | dict, parameters: dict | None = None) -> bytes:
        """POST /v1/exports/account. The same export with names and numbers. It records an opening
        of each account."""
        return self._caller.file("POST", "exports/account", fields=fields, parameters=parameters)

    def account_import(self, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account. Records a file as it is, or those in a ZIP archive. Repeating is safe."""
        return self._caller.json("POST", "account", file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_list_listed(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/account.listed/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/account.listed/{key}", key=key, parameters=parameters)

    def account_list_open(self, key: str, fields: typed.AccountListOpen | dict) -> dict:
        """POST /v1/lists/account.listed/{key}/open. The entries in force of black:REGION or
        white:REGION, with their owners' names."""
        return self._caller.json("POST", "lists/account.listed/{key}/open", key=key, fields=fields)

    def account_move_enrolment(self, key: str, fields: typed.AccountMoveEnrolment | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/moveEnrolment. Calls `account.moveEnrolment`, and answers with
        the proven receipt."""
        return self._caller.json("POST", "account/{key}/moveEnrolment", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_name(self, key: str, fields: typed.AccountName | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/name. Seals the name of the account's person or unit, or a new
        one."""
        return self._caller.json("POST", "account/{key}/name", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def account_open(self, key: str, fields: typed.AccountOpen | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/open. Opens the record's files, by the member's own right or
        under an authorisation."""
        return self._caller.json("POST", "account/{key}/open", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def account_payee(self, fields: typed.AccountPayee | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/accounts/payee. Enters the standing payee of a person or institution, or
        confirms it by the same."""
        return self._caller.json("POST", "accounts/payee", fields=fields, idempotency_key=idempotency_key, once=True)

    def account_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/account. Searches by facts, the newest change first. Each hit is proven; some
        may be missing."""
        return self._caller.json("GET", "account", parameters=parameters)

    def account_set_standing(self, key: str, fields: typed.AccountSetStanding | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/account/{key}/setStanding. Calls `account.setStanding`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "account/{key}/setStanding", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def account_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/account/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "account/{key}", key=key, parameters=parameters)

    def account_template(self) -> bytes:
        """GET /v1/templates/account. An empty workbook with the columns that the import reads."""
        return self._caller.file("GET", "templates/account")

    def account_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/account. Counts and adds up the hits of a search. Not proven. `statuses`
        ignores the filter `status`. Without `complete`, only the newest hits were counted."""
        return self._caller.json("GET", "totals/account", parameters=parameters)

    def account_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/account/{key}/trail. The record with its history, proven. `earlier` counts
        events that are left out."""
        return self._caller.json("GET", "account/{key}/trail", key=key, parameters=parameters)

    def account_trails(self, fields: typed.AccountTrails | dict) -> dict:
        """POST /v1/account/trails. The histories of up to 1,024 records, each proven. Ask for
        missing ones singly."""
        return self._caller.json("POST", "account/trails", fields=fields)

    def aid_check(self, fields: typed.AidCheck | dict) -> dict:
        """POST /v1/aid. Lists the persons whose own share of a year is over their identity's line."""
        return self._caller.json("POST", "aid", fields=fields)

    def aid_list(self, key: str, fields: typed.AidList | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/aid/{key}. The same, and issues a LIST statement that seals their names. A
        reviewer's request releases it, and the issuer's next one lets its recipient read it."""
        return self._caller.json("POST", "aid/{key}", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def application(self, key: str) -> dict:
        """GET /v1/applications/{key}. The progress of the organisation's application with this
        number."""
        return self._caller.json("GET", "applications/{key}", key=key)

    def appoint(self, key: str, fields: typed.Appoint | dict) -> dict:
        """POST /v1/staff/{key}. Adds or changes the person with this login. Money posts need a
        second manager."""
        return self._caller.json("POST", "staff/{key}", key=key, fields=fields)

    def archive_add_reader(self, key: str, fields: typed.ArchiveAddReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/archive/{key}/addReader. Calls `archive.addReader`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "archive/{key}/addReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def archive_annul(self, key: str, fields: dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/archive/{key}/annul. Calls `archive.annul`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "archive/{key}/annul", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def archive_certificate(self, key: str) -> bytes:
        """GET /v1/archive/{key}/certificate. The record's facts and trail as PDF, with their proof
        attached."""
        return self._caller.file("GET", "archive/{key}/certificate", key=key)

    def archive_certificate_of_originals(self, key: str, fields: typed.ArchiveCertificateOfOriginals | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/archive/{key}/certificate. Opens the record, and answers with a certificate
        that its originals are compared by."""
        return self._caller.file("POST", "archive/{key}/certificate", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def archive_check(self, key: str, fields: typed.ArchiveCheck | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/archive/{key}/check. Calls `archive.check`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "archive/{key}/check", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def archive_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/archive. The same search as CSV or a workbook. The header `Yilian-
        Cursor` names the next page."""
        return self._caller.file("GET", "exports/archive", parameters=parameters)

    def archive_import(self, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/archive. Records a file as it is, or those in a ZIP archive. Repeating is safe."""
        return self._caller.json("POST", "archive", file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def archive_layout(self, key: str, fields: typed.ArchiveLayout | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/archive/{key}/layout. Opens the record, and answers with a layout file that has
        its originals inside."""
        return self._caller.file("POST", "archive/{key}/layout", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def archive_list_person(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/archive.person/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/archive.person/{key}", key=key, parameters=parameters)

    def archive_open(self, key: str, fields: typed.ArchiveOpen | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/archive/{key}/open. Opens the record's files, by the member's own right or
        under an authorisation."""
        return self._caller.json("POST", "archive/{key}/open", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def archive_preview(self, key: str, fields: typed.ArchivePreview | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/archive/{key}/preview. Opens the record, and answers with the pages of its
        layout, in micrometres."""
        return self._caller.json("POST", "archive/{key}/preview", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def archive_remove_reader(self, key: str, fields: typed.ArchiveRemoveReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/archive/{key}/removeReader. Calls `archive.removeReader`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "archive/{key}/removeReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def archive_revoke(self, key: str, fields: typed.ArchiveRevoke | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/archive/{key}/revoke. Calls `archive.revoke`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "archive/{key}/revoke", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def archive_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/archive. Searches by facts, the newest change first. Each hit is proven; some
        may be missing."""
        return self._caller.json("GET", "archive", parameters=parameters)

    def archive_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/archive/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "archive/{key}", key=key, parameters=parameters)

    def archive_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/archive. Counts and adds up the hits of a search. Not proven. `statuses`
        ignores the filter `status`. Without `complete`, only the newest hits were counted."""
        return self._caller.json("GET", "totals/archive", parameters=parameters)

    def archive_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/archive/{key}/trail. The record with its history, proven. `earlier` counts
        events that are left out."""
        return self._caller.json("GET", "archive/{key}/trail", key=key, parameters=parameters)

    def archive_trails(self, fields: typed.ArchiveTrails | dict) -> dict:
        """POST /v1/archive/trails. The histories of up to 1,024 records, each proven. Ask for
        missing ones singly."""
        return self._caller.json("POST", "archive/trails", fields=fields)

    def archive_transfer(self, key: str, fields: typed.ArchiveTransfer | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/archive/{key}/transfer. Hands an archive over under a confirmed statement,
        unless its newest check failed."""
        return self._caller.json("POST", "archive/{key}/transfer", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def assign_staff(self, fields: typed.AssignStaff | dict) -> dict:
        """POST /v1/staff. Assigns a staff number to an operator; an empty one removes it."""
        return self._caller.json("POST", "staff", fields=fields)

    def authorisation_accept(self, key: str, fields: typed.AuthorisationAccept | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/authorisation/{key}/accept. Calls `authorisation.accept`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "authorisation/{key}/accept", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def authorisation_approve(self, key: str, fields: typed.AuthorisationApprove | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/authorisation/{key}/approve. Calls `authorisation.approve`, and answers with
        the proven receipt."""
        return self._caller.json("POST", "authorisation/{key}/approve", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def authorisation_certificate(self, key: str) -> bytes:
        """GET /v1/authorisation/{key}/certificate. The record's facts and trail as PDF, with their
        proof attached."""
        return self._caller.file("GET", "authorisation/{key}/certificate", key=key)

    def authorisation_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/authorisation. The same search as CSV or a workbook. The header `Yilian-
        Cursor` names the next page."""
        return self._caller.file("GET", "exports/authorisation", parameters=parameters)

    def authorisation_grant(self, key: str, fields: typed.AuthorisationGrant | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/authorisation/{key}/grant. Calls `authorisation.grant`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "authorisation/{key}/grant", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def authorisation_list_person(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/authorisation.person/{key}. A list of the ledger with its sums, proven to
        be complete."""
        return self._caller.json("GET", "lists/authorisation.person/{key}", key=key, parameters=parameters)

    def authorisation_refuse(self, key: str, fields: typed.AuthorisationRefuse | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/authorisation/{key}/refuse. Calls `authorisation.refuse`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "authorisation/{key}/refuse", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def authorisation_request(self, key: str, fields: typed.AuthorisationRequest | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/authorisation/{key}/request. Calls `authorisation.request`, and answers with
        the proven receipt."""
        return self._caller.json("POST", "authorisation/{key}/request", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def authorisation_revoke(self, key: str, fields: typed.AuthorisationRevoke | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/authorisation/{key}/revoke. Calls `authorisation.revoke`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "authorisation/{key}/revoke", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def authorisation_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/authorisation. Searches by facts, the newest change first. Each hit is proven;
        some may be missing."""
        return self._caller.json("GET", "authorisation", parameters=parameters)

    def authorisation_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/authorisation/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "authorisation/{key}", key=key, parameters=parameters)

    def authorisation_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/authorisation. Counts and adds up the hits of a search. Not proven.
        `statuses` ignores the filter `status`. Without `complete`, only the newest hits were
        counted."""
        return self._caller.json("GET", "totals/authorisation", parameters=parameters)

    def authorisation_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/authorisation/{key}/trail. The record with its history, proven. `earlier` counts
        events that are left out."""
        return self._caller.json("GET", "authorisation/{key}/trail", key=key, parameters=parameters)

    def bank_profiles(self) -> dict:
        """GET /v1/bankProfiles. The formats of bank files with their elements, and each bank's
        stored profile."""
        return self._caller.json("GET", "bankProfiles")

    def block(self, key: str) -> dict:
        """GET /v1/blocks/{key}. The header of a height, and its first events of records. Each is
        proven."""
        return self._caller.json("GET", "blocks/{key}", key=key)

    def blocks(self) -> dict:
        """GET /v1/blocks. The newest blocks, and the newest transactions that changed records. Not
        proven."""
        return self._caller.json("GET", "blocks")

    def budget_certificate(self, key: str) -> bytes:
        """GET /v1/budget/{key}/certificate. The record's facts and trail as PDF, with their proof
        attached."""
        return self._caller.file("GET", "budget/{key}/certificate", key=key)

    def budget_certificate_of_originals(self, key: str, fields: typed.BudgetCertificateOfOriginals | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/budget/{key}/certificate. Opens the record, and answers with a certificate that
        its originals are compared by."""
        return self._caller.file("POST", "budget/{key}/certificate", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def budget_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/budget. The same search as CSV or a workbook. The header `Yilian-Cursor`
        names the next page."""
        return self._caller.file("GET", "exports/budget", parameters=parameters)

    def budget_open(self, key: str, fields: typed.BudgetOpen | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/budget/{key}/open. Opens the record's files, by the member's own right or under
        an authorisation."""
        return self._caller.json("POST", "budget/{key}/open", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def budget_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/budget. Searches by facts, the newest change first. Each hit is proven; some may
        be missing."""
        return self._caller.json("GET", "budget", parameters=parameters)

    def budget_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/budget/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "budget/{key}", key=key, parameters=parameters)

    def budget_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/budget. Counts and adds up the hits of a search. Not proven. `statuses`
        ignores the filter `status`. Without `complete`, only the newest hits were counted."""
        return self._caller.json("GET", "totals/budget", parameters=parameters)

    def budget_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/budget/{key}/trail. The record with its history, proven. `earlier` counts events
        that are left out."""
        return self._caller.json("GET", "budget/{key}/trail", key=key, parameters=parameters)

    def change_password(self, fields: typed.ChangePassword | dict) -> dict:
        """POST /v1/password. Draws a new password for the person who gives the present one, and
        ends sessions."""
        return self._caller.json("POST", "password", fields=fields)

    def change_rules(self, fields: typed.ChangeRules | dict) -> dict:
        """POST /v1/rules. Changes the named rules, immediately and permanently, and returns all
        rules."""
        return self._caller.json("POST", "rules", fields=fields)

    def changes(self, parameters: dict | None = None) -> dict:
        """GET /v1/changes. Searches the trails of records, the newest event first. Each hit is
        proven."""
        return self._caller.json("GET", "changes", parameters=parameters)

    def channels(self) -> dict:
        """GET /v1/channels. The chain's channels, with the states and ages that its routers
        report. Not proven."""
        return self._caller.json("GET", "channels")

    def check_person(self, fields: typed.CheckPerson | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/identity/checks. Has the provider check a person, and records its signed
        outcome, a failure too."""
        return self._caller.json("POST", "identity/checks", fields=fields, idempotency_key=idempotency_key, once=True)

    def claim_accept(self, key: str, fields: typed.ClaimAccept | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/accept. Calls `claim.accept`, and answers with the proven receipt."""
        return self._caller.json("POST", "claim/{key}/accept", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_add_reader(self, key: str, fields: typed.ClaimAddReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/addReader. Calls `claim.addReader`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "claim/{key}/addReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_annul(self, key: str, fields: dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/annul. Calls `claim.annul`, and answers with the proven receipt."""
        return self._caller.json("POST", "claim/{key}/annul", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_annul_review(self, key: str, fields: typed.ClaimAnnulReview | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/annulReview. Calls `claim.annulReview`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "claim/{key}/annulReview", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_approve(self, key: str, fields: typed.ClaimApprove | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/approve. Calls `claim.approve`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "claim/{key}/approve", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_assess(self, key: str, fields: typed.ClaimAssess | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/assess. Calls `claim.assess`, and answers with the proven receipt."""
        return self._caller.json("POST", "claim/{key}/assess", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_calculate(self, key: str, fields: typed.ClaimCalculate | dict) -> dict:
        """POST /v1/claim/{key}/calculate. Fetches and opens an applicant's invoices, and
        calculates a claim without making it."""
        return self._caller.json("POST", "claim/{key}/calculate", key=key, fields=fields)

    def claim_calculation(self, key: str) -> dict:
        """GET /v1/claim/{key}/calculation. Each step of a calculated claim; of a granted one, by
        its policy's version then."""
        return self._caller.json("GET", "claim/{key}/calculation", key=key)

    def claim_certificate(self, key: str) -> bytes:
        """GET /v1/claim/{key}/certificate. The record's facts and trail as PDF, with their proof
        attached."""
        return self._caller.file("GET", "claim/{key}/certificate", key=key)

    def claim_certificate_of_originals(self, key: str, fields: typed.ClaimCertificateOfOriginals | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/claim/{key}/certificate. Opens the record, and answers with a certificate that
        its originals are compared by."""
        return self._caller.file("POST", "claim/{key}/certificate", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def claim_check_debt(self, key: str, fields: typed.ClaimCheckDebt | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/checkDebt. Calls `claim.checkDebt`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "claim/{key}/checkDebt", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_complete(self, key: str, fields: typed.ClaimComplete | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/complete. Calls `claim.complete`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "claim/{key}/complete", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_confirm_basis(self, key: str, fields: typed.ClaimConfirmBasis | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/confirmBasis. Calls `claim.confirmBasis`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "claim/{key}/confirmBasis", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_correct(self, key: str, fields: typed.ClaimCorrect | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/correct. Calculates a paid claim again, and makes the claim that
        moves the difference."""
        return self._caller.json("POST", "claim/{key}/correct", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_decide(self, key: str, fields: typed.ClaimDecide | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/decide. Calls `claim.decide`, and answers with the proven receipt."""
        return self._caller.json("POST", "claim/{key}/decide", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_differences(self, fields: typed.ClaimDifferences | dict) -> dict:
        """POST /v1/differences. The calculated claims of a year of care that are due another
        amount today."""
        return self._caller.json("POST", "differences", fields=fields)

    def claim_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/claim. The same search as CSV or a workbook. The header `Yilian-Cursor`
        names the next page."""
        return self._caller.file("GET", "exports/claim", parameters=parameters)

    def claim_grant(self, key: str, fields: typed.ClaimGrant | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/grant. Accepts a claim if that is due, and assesses it by catalogue
        and policy."""
        return self._caller.json("POST", "claim/{key}/grant", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def claim_import(self, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim. Records a file as it is, or those in a ZIP archive. Repeating is safe."""
        return self._caller.json("POST", "claim", file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_list_agency(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/claim.agency/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/claim.agency/{key}", key=key, parameters=parameters)

    def claim_list_institution(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/claim.institution/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/claim.institution/{key}", key=key, parameters=parameters)

    def claim_list_person(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/claim.person/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/claim.person/{key}", key=key, parameters=parameters)

    def claim_make(self, key: str, fields: typed.ClaimMake | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/make. Makes the calculated claim, or with `version` corrects a
        returned one. Then enters its payee, accepts and assesses it."""
        return self._caller.json("POST", "claim/{key}/make", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def claim_name_payee(self, key: str, fields: typed.ClaimNamePayee | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/namePayee. Calls `claim.namePayee`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "claim/{key}/namePayee", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_open(self, key: str, fields: typed.ClaimOpen | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/open. Opens the record's files, by the member's own right or under
        an authorisation."""
        return self._caller.json("POST", "claim/{key}/open", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def claim_papers(self, key: str, fields: typed.ClaimPapers | dict) -> dict:
        """POST /v1/claim/{key}/papers. Opens a claim's papers: a checked application's payee, and
        today's calculation."""
        return self._caller.json("POST", "claim/{key}/papers", key=key, fields=fields)

    def claim_pass(self, key: str, fields: typed.ClaimPass | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/pass. Confirms the payee that the reviewer read in the papers, and
        reviews the claim."""
        return self._caller.json("POST", "claim/{key}/pass", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def claim_payer(self, key: str, fields: typed.ClaimPayer | dict) -> dict:
        """POST /v1/claim/{key}/payer. Opens a person's invoices for a new claim, and gives their
        name and insurance."""
        return self._caller.json("POST", "claim/{key}/payer", key=key, fields=fields)

    def claim_post(self, key: str, fields: dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/post. Posts a decided claim and completes its approval, as the flow
        `postings` does."""
        return self._caller.json("POST", "claim/{key}/post", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def claim_refuse(self, key: str, fields: typed.ClaimRefuse | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/refuse. Calls `claim.refuse`, and answers with the proven receipt."""
        return self._caller.json("POST", "claim/{key}/refuse", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_remove_reader(self, key: str, fields: typed.ClaimRemoveReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/removeReader. Calls `claim.removeReader`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "claim/{key}/removeReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_return(self, key: str, fields: typed.ClaimReturn | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/return. Calls `claim.return`, and answers with the proven receipt."""
        return self._caller.json("POST", "claim/{key}/return", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_review(self, key: str, fields: typed.ClaimReview | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/review. Calls `claim.review`, and answers with the proven receipt."""
        return self._caller.json("POST", "claim/{key}/review", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/claim. Searches by facts, the newest change first. Each hit is proven; some may
        be missing."""
        return self._caller.json("GET", "claim", parameters=parameters)

    def claim_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/claim/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "claim/{key}", key=key, parameters=parameters)

    def claim_template(self) -> bytes:
        """GET /v1/templates/claim. An empty workbook with the columns that the import reads."""
        return self._caller.file("GET", "templates/claim")

    def claim_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/claim. Counts and adds up the hits of a search. Not proven. `statuses`
        ignores the filter `status`. Without `complete`, only the newest hits were counted."""
        return self._caller.json("GET", "totals/claim", parameters=parameters)

    def claim_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/claim/{key}/trail. The record with its history, proven. `earlier` counts events
        that are left out."""
        return self._caller.json("GET", "claim/{key}/trail", key=key, parameters=parameters)

    def claim_trails(self, fields: typed.ClaimTrails | dict) -> dict:
        """POST /v1/claim/trails. The histories of up to 1,024 records, each proven. Ask for
        missing ones singly."""
        return self._caller.json("POST", "claim/trails", fields=fields)

    def claim_withdraw(self, key: str, fields: typed.ClaimWithdraw | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/withdraw. Calls `claim.withdraw`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "claim/{key}/withdraw", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def claim_write_off(self, key: str, fields: typed.ClaimWriteOff | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/claim/{key}/writeOff. Calls `claim.writeOff`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "claim/{key}/writeOff", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def confirm_appointment(self, key: str, fields: typed.ConfirmAppointment | dict) -> dict:
        """POST /v1/staff/{key}/confirm. Confirms another manager's change and gives the password's
        second half, or drops it."""
        return self._caller.json("POST", "staff/{key}/confirm", key=key, fields=fields)

    def confirm_entries(self, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/entries/confirm. Confirms the entries of a table of enrolments, if they wait as
        the rows have them."""
        return self._caller.json("POST", "entries/confirm", file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def confirm_staff(self, fields: typed.ConfirmStaff | dict) -> dict:
        """POST /v1/restore/confirm. Confirms the staff list of a restored desk. The second manager
        unlocks the logins."""
        return self._caller.json("POST", "restore/confirm", fields=fields)

    def debts(self, parameters: dict | None = None) -> dict:
        """GET /v1/debts. The money that was paid too much, and is not repaid, set off or written
        off."""
        return self._caller.json("GET", "debts", parameters=parameters)

    def decisions(self) -> dict:
        """GET /v1/decisions. The newest proposals that are no longer open, and how each ended."""
        return self._caller.json("GET", "decisions")

    def decline_todo(self, key: str) -> dict:
        """POST /v1/todos/{key}/decline. Drops it from the list. A use is denied."""
        return self._caller.json("POST", "todos/{key}/decline", key=key)

    def describe(self) -> dict:
        """GET /v1/desk. The member, the operator, the rules, and the declarations of all kinds."""
        return self._caller.json("GET", "desk")

    def dismiss(self, key: str, fields: dict) -> dict:
        """POST /v1/staff/{key}/dismiss. Ends a person's login and sessions. The name stays for the
        trails."""
        return self._caller.json("POST", "staff/{key}/dismiss", key=key, fields=fields)

    def draw_code(self, fields: typed.DrawCode | dict) -> dict:
        """POST /v1/qr. The modules of a QR code."""
        return self._caller.json("POST", "qr", fields=fields)

    def events(self, parameters: dict | None = None) -> Iterator[dict]:
        """GET /v1/events. Server-sent events about records, from now on or from a position. Not
        proven."""
        return self._caller.stream("GET", "events", parameters=parameters)

    def file_scans(self, fields: typed.FileScans | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/scans. Files prints or scans as a business archive. With `record` and `version`
        it updates one."""
        return self._caller.json("POST", "scans", fields=fields, idempotency_key=idempotency_key, once=True)

    def find_person(self, fields: typed.FindPerson | dict) -> dict:
        """POST /v1/persons. The key of a person's or unit's account, and their lists of the last
        30 years."""
        return self._caller.json("POST", "persons", fields=fields)

    def fund_accept(self, key: str, fields: typed.FundAccept | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/accept. Calls `fund.accept`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/accept", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_add(self, key: str, fields: typed.FundAdd | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/add. Calls `fund.add`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/add", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_add_reader(self, key: str, fields: typed.FundAddReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/addReader. Calls `fund.addReader`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "fund/{key}/addReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_annul(self, key: str, fields: dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/annul. Calls `fund.annul`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/annul", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_answer(self, key: str, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/answer. Records the bank's answer to an order, from its file."""
        return self._caller.json("POST", "fund/{key}/answer", key=key, file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_approve(self, key: str, fields: typed.FundApprove | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/approve. Calls `fund.approve`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/approve", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_certificate(self, key: str) -> bytes:
        """GET /v1/fund/{key}/certificate. The record's facts and trail as PDF, with their proof
        attached."""
        return self._caller.file("GET", "fund/{key}/certificate", key=key)

    def fund_certificate_of_originals(self, key: str, fields: typed.FundCertificateOfOriginals | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/fund/{key}/certificate. Opens the record, and answers with a certificate that
        its originals are compared by."""
        return self._caller.file("POST", "fund/{key}/certificate", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def fund_correct(self, key: str, fields: typed.FundCorrect | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/correct. Calls `fund.correct`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/correct", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/fund. The same search as CSV or a workbook. The header `Yilian-Cursor`
        names the next page."""
        return self._caller.file("GET", "exports/fund", parameters=parameters)

    def fund_forward(self, key: str, fields: typed.FundForward | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/forward. Sends a batch's trail with its proof to a member of another
        chain."""
        return self._caller.json("POST", "fund/{key}/forward", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def fund_import(self, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund. Records a file as it is, or those in a ZIP archive. Repeating is safe."""
        return self._caller.json("POST", "fund", file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_list_bank(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/fund.bank/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/fund.bank/{key}", key=key, parameters=parameters)

    def fund_list_person(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/fund.person/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/fund.person/{key}", key=key, parameters=parameters)

    def fund_open(self, key: str, fields: typed.FundOpen | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/open. Opens the record's files, by the member's own right or under
        an authorisation."""
        return self._caller.json("POST", "fund/{key}/open", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def fund_order(self, key: str, fields: typed.FundOrder | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/order. Calls `fund.order`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/order", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_order_file(self, key: str, fields: typed.FundOrderFile | dict) -> dict:
        """POST /v1/fund/{key}/orderFile. Orders a batch if it is approved, and gives the bank's
        file until the bank answers."""
        return self._caller.json("POST", "fund/{key}/orderFile", key=key, fields=fields)

    def fund_override(self, key: str, fields: typed.FundOverride | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/override. Calls `fund.override`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "fund/{key}/override", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_payees(self, key: str, fields: dict) -> dict:
        """POST /v1/fund/{key}/payees. Opens a batch's payee table, checks it against the ledger,
        and lists the payees."""
        return self._caller.json("POST", "fund/{key}/payees", key=key, fields=fields)

    def fund_pick(self, key: str, fields: typed.FundPick | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/pick. Makes a batch of approved claims: one payment for each, to its
        payee."""
        return self._caller.json("POST", "fund/{key}/pick", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def fund_read_answer(self, key: str, file: bytes, parameters: dict | None = None) -> dict:
        """POST /v1/fund/{key}/readAnswer. Compares the bank's file with the order, and counts its
        new results. Records none."""
        return self._caller.json("POST", "fund/{key}/readAnswer", key=key, file=file, parameters=parameters)

    def fund_receive(self, key: str, fields: typed.FundReceive | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/receive. Calls `fund.receive`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/receive", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_recheck(self, key: str, fields: typed.FundRecheck | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/recheck. Calls `fund.recheck`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/recheck", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_reconcile(self, key: str, fields: typed.FundReconcile | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/reconcile. Calls `fund.reconcile`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "fund/{key}/reconcile", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_release(self, key: str, fields: typed.FundRelease | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/release. Calls `fund.release`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/release", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_remove_reader(self, key: str, fields: typed.FundRemoveReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/removeReader. Calls `fund.removeReader`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "fund/{key}/removeReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_report(self, key: str, fields: typed.FundReport | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/report. Calls `fund.report`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/report", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_return(self, key: str, fields: typed.FundReturn | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/return. Calls `fund.return`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/return", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_review(self, key: str, fields: typed.FundReview | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/review. Calls `fund.review`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/review", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_revoke(self, key: str, fields: typed.FundRevoke | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/revoke. Calls `fund.revoke`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/revoke", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/fund. Searches by facts, the newest change first. Each hit is proven; some may
        be missing."""
        return self._caller.json("GET", "fund", parameters=parameters)

    def fund_set_terms(self, key: str, fields: typed.FundSetTerms | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/setTerms. Calls `fund.setTerms`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "fund/{key}/setTerms", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/fund/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "fund/{key}", key=key, parameters=parameters)

    def fund_stop(self, key: str, fields: typed.FundStop | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/stop. Calls `fund.stop`, and answers with the proven receipt."""
        return self._caller.json("POST", "fund/{key}/stop", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_table(self, key: str, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/fund/{key}/table. Makes a batch from a payee table: a workbook or CSV."""
        return self._caller.json("POST", "fund/{key}/table", key=key, file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def fund_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/fund. Counts and adds up the hits of a search. Not proven. `statuses`
        ignores the filter `status`. Without `complete`, only the newest hits were counted."""
        return self._caller.json("GET", "totals/fund", parameters=parameters)

    def fund_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/fund/{key}/trail. The record with its history, proven. `earlier` counts events
        that are left out."""
        return self._caller.json("GET", "fund/{key}/trail", key=key, parameters=parameters)

    def fund_trails(self, fields: typed.FundTrails | dict) -> dict:
        """POST /v1/fund/trails. The histories of up to 1,024 records, each proven. Ask for missing
        ones singly."""
        return self._caller.json("POST", "fund/trails", fields=fields)

    def import_list(self, key: str) -> dict:
        """GET /v1/imports/{key}. One of the operator's own lists, with its rows. Not proven."""
        return self._caller.json("GET", "imports/{key}", key=key)

    def imports(self) -> dict:
        """GET /v1/imports. The operator's own lists of imports of the last 30 days, the newest
        first."""
        return self._caller.json("GET", "imports")

    def invoice_add_reader(self, key: str, fields: typed.InvoiceAddReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/addReader. Calls `invoice.addReader`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "invoice/{key}/addReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_annul(self, key: str, fields: dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/annul. Calls `invoice.annul`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "invoice/{key}/annul", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_certificate(self, key: str) -> bytes:
        """GET /v1/invoice/{key}/certificate. The record's facts and trail as PDF, with their proof
        attached."""
        return self._caller.file("GET", "invoice/{key}/certificate", key=key)

    def invoice_certificate_of_originals(self, key: str, fields: typed.InvoiceCertificateOfOriginals | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/invoice/{key}/certificate. Opens the record, and answers with a certificate
        that its originals are compared by."""
        return self._caller.file("POST", "invoice/{key}/certificate", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def invoice_claims(self, key: str) -> dict:
        """GET /v1/invoice/{key}/claims. The claims of this chain that name the invoice and have
        not ended. Not proven."""
        return self._caller.json("GET", "invoice/{key}/claims", key=key)

    def invoice_confirm_payer(self, key: str, fields: typed.InvoiceConfirmPayer | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/confirmPayer. Calls `invoice.confirmPayer`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "invoice/{key}/confirmPayer", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_exchange_paper(self, key: str, fields: typed.InvoiceExchangePaper | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/exchangePaper. Calls `invoice.exchangePaper`, and answers with
        the proven receipt."""
        return self._caller.json("POST", "invoice/{key}/exchangePaper", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/invoice. The same search as CSV or a workbook. The header `Yilian-
        Cursor` names the next page."""
        return self._caller.file("GET", "exports/invoice", parameters=parameters)

    def invoice_import(self, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice. Records a file as it is, or those in a ZIP archive. Repeating is safe."""
        return self._caller.json("POST", "invoice", file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_layout(self, key: str, fields: typed.InvoiceLayout | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/invoice/{key}/layout. Opens the record, and answers with a layout file that has
        its originals inside."""
        return self._caller.file("POST", "invoice/{key}/layout", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def invoice_list_matched(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/invoice.matched/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/invoice.matched/{key}", key=key, parameters=parameters)

    def invoice_list_person(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/invoice.person/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/invoice.person/{key}", key=key, parameters=parameters)

    def invoice_lock(self, key: str, fields: typed.InvoiceLock | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/lock. Calls `invoice.lock`, and answers with the proven receipt."""
        return self._caller.json("POST", "invoice/{key}/lock", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_open(self, key: str, fields: typed.InvoiceOpen | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/open. Opens the record's files, by the member's own right or
        under an authorisation."""
        return self._caller.json("POST", "invoice/{key}/open", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def invoice_post(self, key: str, fields: typed.InvoicePost | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/post. Calls `invoice.post`, and answers with the proven receipt."""
        return self._caller.json("POST", "invoice/{key}/post", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_preview(self, key: str, fields: typed.InvoicePreview | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/preview. Opens the record, and answers with the pages of its
        layout, in micrometres."""
        return self._caller.json("POST", "invoice/{key}/preview", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def invoice_print(self, key: str, fields: dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/print. Calls `invoice.print`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "invoice/{key}/print", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_remove_reader(self, key: str, fields: typed.InvoiceRemoveReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/removeReader. Calls `invoice.removeReader`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "invoice/{key}/removeReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_report_payment(self, key: str, fields: typed.InvoiceReportPayment | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/reportPayment. Calls `invoice.reportPayment`, and answers with
        the proven receipt."""
        return self._caller.json("POST", "invoice/{key}/reportPayment", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/invoice. Searches by facts, the newest change first. Each hit is proven; some
        may be missing."""
        return self._caller.json("GET", "invoice", parameters=parameters)

    def invoice_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/invoice/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "invoice/{key}", key=key, parameters=parameters)

    def invoice_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/invoice. Counts and adds up the hits of a search. Not proven. `statuses`
        ignores the filter `status`. Without `complete`, only the newest hits were counted."""
        return self._caller.json("GET", "totals/invoice", parameters=parameters)

    def invoice_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/invoice/{key}/trail. The record with its history, proven. `earlier` counts
        events that are left out."""
        return self._caller.json("GET", "invoice/{key}/trail", key=key, parameters=parameters)

    def invoice_trails(self, fields: typed.InvoiceTrails | dict) -> dict:
        """POST /v1/invoice/trails. The histories of up to 1,024 records, each proven. Ask for
        missing ones singly."""
        return self._caller.json("POST", "invoice/trails", fields=fields)

    def invoice_unlock(self, key: str, fields: typed.InvoiceUnlock | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/unlock. Calls `invoice.unlock`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "invoice/{key}/unlock", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def invoice_unpost(self, key: str, fields: typed.InvoiceUnpost | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/invoice/{key}/unpost. Calls `invoice.unpost`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "invoice/{key}/unpost", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def issue_code(self, fields: typed.IssueCode | dict) -> dict:
        """POST /v1/codes. A one-time code that a person shows to a unit that wants to request
        consent."""
        return self._caller.json("POST", "codes", fields=fields)

    def keep_import_list(self, key: str, fields: typed.KeepImportList | dict) -> dict:
        """POST /v1/imports/{key}. Keeps or replaces the list of an import. Its key is 32
        hexadecimal digits."""
        return self._caller.json("POST", "imports/{key}", key=key, fields=fields)

    def log_in(self, fields: typed.LogIn | dict) -> dict:
        """POST /v1/sessions. Begins a person's session."""
        return self._caller.json("POST", "sessions", fields=fields)

    def log_out(self) -> dict:
        """DELETE /v1/sessions. Ends the session."""
        return self._caller.json("DELETE", "sessions")

    def members(self) -> dict:
        """GET /v1/members. The chain's organisations, members, settings and safeguards."""
        return self._caller.json("GET", "members")

    def metrics(self) -> bytes:
        """GET /v1/metrics. Metrics of all posts, in the text format of Prometheus."""
        return self._caller.file("GET", "metrics")

    def month_approve(self, key: str, fields: typed.MonthApprove | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/months/{key}/approve. Approves each reviewed claim of a month, but for those
        with differences."""
        return self._caller.json("POST", "months/{key}/approve", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def month_claim(self, key: str, fields: typed.MonthClaim | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/months/{key}/claim. Makes and assesses all institutions' claims of a month, or
        clearings of a year."""
        return self._caller.json("POST", "months/{key}/claim", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def month_clear(self, key: str, fields: typed.MonthClear | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/months/{key}/clear. Makes and assesses the month's claims with other provinces."""
        return self._caller.json("POST", "months/{key}/clear", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def month_pay(self, key: str, fields: typed.MonthPay | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/months/{key}/pay. Makes one batch of a month's approved claims that lack
        nothing."""
        return self._caller.json("POST", "months/{key}/pay", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def month_payees(self, key: str, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/months/{key}/payees. Enters or confirms the payees of a month's claims, from a
        table of institutions. With an empty body, from their standing payees."""
        return self._caller.json("POST", "months/{key}/payees", key=key, file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def month_progress(self, key: str) -> dict:
        """GET /v1/months/{key}/progress. How far this desk is with the caller's request about the
        month; empty if none."""
        return self._caller.json("GET", "months/{key}/progress", key=key)

    def month_refuse(self, key: str, fields: typed.MonthRefuse | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/months/{key}/refuse. Refuses the named institutions' claims of a month."""
        return self._caller.json("POST", "months/{key}/refuse", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def month_report(self, key: str, fields: typed.MonthReport | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/months/{key}/report. Issues each region's fund report and payment form of a
        month (yyyymm)."""
        return self._caller.json("POST", "months/{key}/report", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def month_return(self, key: str, fields: typed.MonthReturn | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/months/{key}/return. Returns the named institutions' claims, or those whose
        settlements changed."""
        return self._caller.json("POST", "months/{key}/return", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def month_review(self, key: str, fields: typed.MonthReview | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/months/{key}/review. Reviews each assessed claim of a month."""
        return self._caller.json("POST", "months/{key}/review", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def month_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/months/{key}. The claims of a month (yyyymm) or a year (yyyy), and the
        settlements that differ."""
        return self._caller.json("GET", "months/{key}", key=key, parameters=parameters)

    def month_stays(self, key: str, fields: typed.MonthStays | dict) -> dict:
        """POST /v1/months/{key}/stays. Explains the points and deductions of institutions' stays
        in a month or a year."""
        return self._caller.json("POST", "months/{key}/stays", key=key, fields=fields)

    def move_enrolments(self, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/entries/move. Proposes or completes moves between units: those of a table, or
        with `unit`, `to` and an empty body those of all its persons."""
        return self._caller.json("POST", "entries/move", file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def network(self) -> dict:
        """GET /v1/network. The status that the nodes report, now and each minute of the last day.
        Not proven."""
        return self._caller.json("GET", "network")

    def open_account(self, fields: typed.OpenAccount | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/accounts. Opens the account of a person or unit, unless there is one."""
        return self._caller.json("POST", "accounts", fields=fields, idempotency_key=idempotency_key, once=True)

    def packet_open(self, key: str, fields: typed.PacketOpen | dict) -> dict:
        """POST /v1/packets/{key}/open. Opens the document that arrived for the member in packet
        CHANNEL:SEQUENCE."""
        return self._caller.json("POST", "packets/{key}/open", key=key, fields=fields)

    def packet_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/packets/{key}/trail. Packet CHANNEL:SEQUENCE of one direction, with all that
        this chain did to it, proven."""
        return self._caller.json("GET", "packets/{key}/trail", key=key, parameters=parameters)

    def packets(self) -> dict:
        """GET /v1/packets. The newest packets to and from other chains, and those under way. Each
        is proven."""
        return self._caller.json("GET", "packets")

    def paper_template(self) -> bytes:
        """GET /v1/templates/paper. An empty workbook with the columns of paper invoices."""
        return self._caller.file("GET", "templates/paper")

    def papers_enter(self, fields: typed.PapersEnter | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/papers. Enters the paper invoices of a table. A second handler's equal entry
        records them."""
        return self._caller.json("POST", "papers", fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def patient_page(self) -> dict:
        """GET /v1/patientPage. The address of the page for insured persons; empty if the desk
        knows none."""
        return self._caller.json("GET", "patientPage")

    def payment_certificate(self, key: str) -> bytes:
        """GET /v1/payment/{key}/certificate. The record's facts and trail as PDF, with their proof
        attached."""
        return self._caller.file("GET", "payment/{key}/certificate", key=key)

    def payment_certificate_of_originals(self, key: str, fields: typed.PaymentCertificateOfOriginals | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/payment/{key}/certificate. Opens the record, and answers with a certificate
        that its originals are compared by."""
        return self._caller.file("POST", "payment/{key}/certificate", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def payment_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/payment. The same search as CSV or a workbook. The header `Yilian-
        Cursor` names the next page."""
        return self._caller.file("GET", "exports/payment", parameters=parameters)

    def payment_list_batch(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/payment.batch/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/payment.batch/{key}", key=key, parameters=parameters)

    def payment_list_institution(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/payment.institution/{key}. A list of the ledger with its sums, proven to
        be complete."""
        return self._caller.json("GET", "lists/payment.institution/{key}", key=key, parameters=parameters)

    def payment_list_person(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/payment.person/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/payment.person/{key}", key=key, parameters=parameters)

    def payment_open(self, key: str, fields: typed.PaymentOpen | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/payment/{key}/open. Opens the record's files, by the member's own right or
        under an authorisation."""
        return self._caller.json("POST", "payment/{key}/open", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def payment_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/payment. Searches by facts, the newest change first. Each hit is proven; some
        may be missing."""
        return self._caller.json("GET", "payment", parameters=parameters)

    def payment_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/payment/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "payment/{key}", key=key, parameters=parameters)

    def payment_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/payment. Counts and adds up the hits of a search. Not proven. `statuses`
        ignores the filter `status`. Without `complete`, only the newest hits were counted."""
        return self._caller.json("GET", "totals/payment", parameters=parameters)

    def payment_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/payment/{key}/trail. The record with its history, proven. `earlier` counts
        events that are left out."""
        return self._caller.json("GET", "payment/{key}/trail", key=key, parameters=parameters)

    def perform_todo(self, key: str) -> dict:
        """POST /v1/todos/{key}/perform. Performs a to-do entry, or retries it."""
        return self._caller.json("POST", "todos/{key}/perform", key=key)

    def person_year(self, fields: typed.PersonYear | dict) -> dict:
        """POST /v1/years. A person's visits of a year, and the deductibles and caps that are left.
        With `sealed` it opens no settlement."""
        return self._caller.json("POST", "years", fields=fields)

    def plan_template(self) -> bytes:
        """GET /v1/templates/plan. An empty workbook with the sheets of a plan."""
        return self._caller.file("GET", "templates/plan")

    def policy_template(self) -> bytes:
        """GET /v1/templates/policy. An empty workbook with the columns of a policy's table."""
        return self._caller.file("GET", "templates/policy")

    def propose(self, key: str, fields: typed.Propose | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/proposals/{key}. Proposes changes, in the JSON of `yilian governance propose
        --changes`."""
        return self._caller.json("POST", "proposals/{key}", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def publication_approve(self, key: str, fields: typed.PublicationApprove | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/publication/{key}/approve. Calls `publication.approve`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "publication/{key}/approve", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def publication_assess(self, key: str, fields: typed.PublicationAssess | dict) -> dict:
        """POST /v1/publication/{key}/assess. Classifies charges by this catalogue, and computes
        what a policy pays. Records nothing."""
        return self._caller.json("POST", "publication/{key}/assess", key=key, fields=fields)

    def publication_certificate(self, key: str) -> bytes:
        """GET /v1/publication/{key}/certificate. The record's facts and trail as PDF, with their
        proof attached."""
        return self._caller.file("GET", "publication/{key}/certificate", key=key)

    def publication_changes(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/publication/{key}/changes. The changed cells of the open proposal, and who
        changed what before."""
        return self._caller.json("GET", "publication/{key}/changes", key=key, parameters=parameters)

    def publication_discard(self, key: str, fields: typed.PublicationDiscard | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/publication/{key}/discard. Calls `publication.discard`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "publication/{key}/discard", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def publication_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/publication. The same search as CSV or a workbook. The header `Yilian-
        Cursor` names the next page."""
        return self._caller.file("GET", "exports/publication", parameters=parameters)

    def publication_figures(self, key: str) -> dict:
        """GET /v1/publication/{key}/figures. The figures of a plan, of a point's value or of a
        table of rights, as they are read."""
        return self._caller.json("GET", "publication/{key}/figures", key=key)

    def publication_import(self, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/publication. Records a file as it is, or those in a ZIP archive. Repeating is
        safe."""
        return self._caller.json("POST", "publication", file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def publication_items(self, key: str, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/publication/{key}/items. Sets the codes of a publication from catalogues (1301
        to 1319), or a policy's table. With a title, sort and fromDate it makes the publication
        too. Repeating is safe."""
        return self._caller.json("POST", "publication/{key}/items", key=key, file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def publication_open(self, key: str, fields: typed.PublicationOpen | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/publication/{key}/open. Opens the record's files, by the member's own right or
        under an authorisation."""
        return self._caller.json("POST", "publication/{key}/open", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def publication_publish(self, key: str, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/publication/{key}/publish. Publishes a document for everybody to read, or a new
        version of it."""
        return self._caller.json("POST", "publication/{key}/publish", key=key, file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def publication_rows(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/publication/{key}/rows. The approved rows of a policy, of the 200 codes changed
        last, or of one code."""
        return self._caller.json("GET", "publication/{key}/rows", key=key, parameters=parameters)

    def publication_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/publication. Searches by facts, the newest change first. Each hit is proven;
        some may be missing."""
        return self._caller.json("GET", "publication", parameters=parameters)

    def publication_set_items(self, key: str, fields: typed.PublicationSetItems | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/publication/{key}/setItems. Calls `publication.setItems`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "publication/{key}/setItems", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def publication_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/publication/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "publication/{key}", key=key, parameters=parameters)

    def publication_table(self, key: str) -> bytes:
        """GET /v1/publication/{key}/table. A policy's table as the workbook that the import of
        items reads."""
        return self._caller.file("GET", "publication/{key}/table", key=key)

    def publication_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/publication. Counts and adds up the hits of a search. Not proven.
        `statuses` ignores the filter `status`. Without `complete`, only the newest hits were
        counted."""
        return self._caller.json("GET", "totals/publication", parameters=parameters)

    def publication_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/publication/{key}/trail. The record with its history, proven. `earlier` counts
        events that are left out."""
        return self._caller.json("GET", "publication/{key}/trail", key=key, parameters=parameters)

    def publication_trails(self, fields: typed.PublicationTrails | dict) -> dict:
        """POST /v1/publication/trails. The histories of up to 1,024 records, each proven. Ask for
        missing ones singly."""
        return self._caller.json("POST", "publication/trails", fields=fields)

    def publication_value(self, key: str, fields: typed.PublicationValue | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/publication/{key}/value. Calculates the value of a plan's points through a
        month, and proposes it."""
        return self._caller.json("POST", "publication/{key}/value", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def publication_withdraw(self, key: str, fields: typed.PublicationWithdraw | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/publication/{key}/withdraw. Calls `publication.withdraw`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "publication/{key}/withdraw", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def recognise(self, file: bytes) -> dict:
        """POST /v1/files. Identifies which invoice or settlement a file or a picture of a QR code
        is about."""
        return self._caller.json("POST", "files", file=file)

    def report(self, parameters: dict | None = None) -> dict:
        """GET /v1/reports. The reimbursements of a month (yyyymm; this one by default) beside the
        last, by group and by stage, and the double claims that were stopped. Counted by the
        desk."""
        return self._caller.json("GET", "reports", parameters=parameters)

    def report_rows(self, parameters: dict | None = None) -> dict:
        """GET /v1/reports/rows. The rows that a figure of a report counts, with proofs of their
        records. `waiting` and `passed` need a `status`; `waiting` has the oldest first."""
        return self._caller.json("GET", "reports/rows", parameters=parameters)

    def rules(self) -> dict:
        """GET /v1/rules. The rules by which the desk acts for its member."""
        return self._caller.json("GET", "rules")

    def send_application(self, fields: typed.SendApplication | dict) -> dict:
        """POST /v1/applications. Sends an application for reimbursement to its province. Sending
        it again is harmless."""
        return self._caller.json("POST", "applications", fields=fields)

    def send_sms_code(self, fields: typed.SendSmsCode | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/identity/codes. Has the provider send a code to a person's phone, for a check
        by SMS."""
        return self._caller.json("POST", "identity/codes", fields=fields, idempotency_key=idempotency_key, once=True)

    def settlement_add_reader(self, key: str, fields: typed.SettlementAddReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/addReader. Calls `settlement.addReader`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "settlement/{key}/addReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_annul(self, key: str, fields: dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/annul. Calls `settlement.annul`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "settlement/{key}/annul", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_certificate(self, key: str) -> bytes:
        """GET /v1/settlement/{key}/certificate. The record's facts and trail as PDF, with their
        proof attached."""
        return self._caller.file("GET", "settlement/{key}/certificate", key=key)

    def settlement_certificate_of_originals(self, key: str, fields: typed.SettlementCertificateOfOriginals | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/settlement/{key}/certificate. Opens the record, and answers with a certificate
        that its originals are compared by."""
        return self._caller.file("POST", "settlement/{key}/certificate", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def settlement_compare_copy(self, key: str, fields: dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/compareCopy. Calls `settlement.compareCopy`, and answers with
        the proven receipt."""
        return self._caller.json("POST", "settlement/{key}/compareCopy", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_confirm(self, key: str, fields: typed.SettlementConfirm | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/confirm. Calls `settlement.confirm`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "settlement/{key}/confirm", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_confirm_decision(self, key: str, fields: typed.SettlementConfirmDecision | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/confirmDecision. Calls `settlement.confirmDecision`, and
        answers with the proven receipt."""
        return self._caller.json("POST", "settlement/{key}/confirmDecision", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_decide(self, key: str, fields: typed.SettlementDecide | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/decide. Calls `settlement.decide`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "settlement/{key}/decide", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/settlement. The same search as CSV or a workbook. The header `Yilian-
        Cursor` names the next page."""
        return self._caller.file("GET", "exports/settlement", parameters=parameters)

    def settlement_import(self, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement. Records a file as it is, or those in a ZIP archive. Repeating is
        safe."""
        return self._caller.json("POST", "settlement", file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_layout(self, key: str, fields: typed.SettlementLayout | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/settlement/{key}/layout. Opens the record, and answers with a layout file that
        has its originals inside."""
        return self._caller.file("POST", "settlement/{key}/layout", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def settlement_link(self, key: str, fields: typed.SettlementLink | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/link. Calls `settlement.link`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "settlement/{key}/link", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_list_between(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/settlement.between/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/settlement.between/{key}", key=key, parameters=parameters)

    def settlement_list_held(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/settlement.held/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/settlement.held/{key}", key=key, parameters=parameters)

    def settlement_list_institution(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/settlement.institution/{key}. A list of the ledger with its sums, proven
        to be complete."""
        return self._caller.json("GET", "lists/settlement.institution/{key}", key=key, parameters=parameters)

    def settlement_list_person(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/settlement.person/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/settlement.person/{key}", key=key, parameters=parameters)

    def settlement_open(self, key: str, fields: typed.SettlementOpen | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/open. Opens the record's files, by the member's own right or
        under an authorisation."""
        return self._caller.json("POST", "settlement/{key}/open", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def settlement_preview(self, key: str, fields: typed.SettlementPreview | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/preview. Opens the record, and answers with the pages of its
        layout, in micrometres."""
        return self._caller.json("POST", "settlement/{key}/preview", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def settlement_refund(self, key: str, fields: typed.SettlementRefund | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/refund. Calls `settlement.refund`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "settlement/{key}/refund", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_remove_reader(self, key: str, fields: typed.SettlementRemoveReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/removeReader. Calls `settlement.removeReader`, and answers
        with the proven receipt."""
        return self._caller.json("POST", "settlement/{key}/removeReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_reserve(self, key: str, fields: typed.SettlementReserve | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/reserve. Calls `settlement.reserve`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "settlement/{key}/reserve", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_revoke(self, key: str, fields: typed.SettlementRevoke | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/revoke. Calls `settlement.revoke`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "settlement/{key}/revoke", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def settlement_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/settlement. Searches by facts, the newest change first. Each hit is proven; some
        may be missing."""
        return self._caller.json("GET", "settlement", parameters=parameters)

    def settlement_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/settlement/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "settlement/{key}", key=key, parameters=parameters)

    def settlement_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/settlement. Counts and adds up the hits of a search. Not proven.
        `statuses` ignores the filter `status`. Without `complete`, only the newest hits were
        counted."""
        return self._caller.json("GET", "totals/settlement", parameters=parameters)

    def settlement_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/settlement/{key}/trail. The record with its history, proven. `earlier` counts
        events that are left out."""
        return self._caller.json("GET", "settlement/{key}/trail", key=key, parameters=parameters)

    def settlement_trails(self, fields: typed.SettlementTrails | dict) -> dict:
        """POST /v1/settlement/trails. The histories of up to 1,024 records, each proven. Ask for
        missing ones singly."""
        return self._caller.json("POST", "settlement/trails", fields=fields)

    def settlement_upload(self, key: str, fields: typed.SettlementUpload | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/upload. Reserves the fund's share on the chain that recorded
        the invoice; with `revoke` frees it."""
        return self._caller.json("POST", "settlement/{key}/upload", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def settlement_void(self, key: str, fields: typed.SettlementVoid | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/settlement/{key}/void. Calls `settlement.void`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "settlement/{key}/void", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def staff(self) -> dict:
        """GET /v1/staff. The operators with their posts, and the changes that wait for a second
        manager."""
        return self._caller.json("GET", "staff")

    def statement_add_reader(self, key: str, fields: typed.StatementAddReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/statement/{key}/addReader. Calls `statement.addReader`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "statement/{key}/addReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def statement_annul(self, key: str, fields: dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/statement/{key}/annul. Calls `statement.annul`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "statement/{key}/annul", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def statement_certificate(self, key: str) -> bytes:
        """GET /v1/statement/{key}/certificate. The record's facts and trail as PDF, with their
        proof attached."""
        return self._caller.file("GET", "statement/{key}/certificate", key=key)

    def statement_certificate_of_originals(self, key: str, fields: typed.StatementCertificateOfOriginals | dict, idempotency_key: str | None = None) -> bytes:
        """POST /v1/statement/{key}/certificate. Opens the record, and answers with a certificate
        that its originals are compared by."""
        return self._caller.file("POST", "statement/{key}/certificate", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def statement_check(self, key: str, fields: dict) -> dict:
        """POST /v1/statement/{key}/check. Calculates a derived statement again from its inputs."""
        return self._caller.json("POST", "statement/{key}/check", key=key, fields=fields)

    def statement_confirm(self, key: str, fields: typed.StatementConfirm | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/statement/{key}/confirm. Calls `statement.confirm`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "statement/{key}/confirm", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def statement_dispute(self, key: str, fields: typed.StatementDispute | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/statement/{key}/dispute. Calls `statement.dispute`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "statement/{key}/dispute", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def statement_export(self, parameters: dict | None = None) -> bytes:
        """GET /v1/exports/statement. The same search as CSV or a workbook. The header `Yilian-
        Cursor` names the next page."""
        return self._caller.file("GET", "exports/statement", parameters=parameters)

    def statement_gap(self, key: str, fields: typed.StatementGap | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/statement/{key}/gap. Computes a year's gap and its shares, and issues them as
        statements."""
        return self._caller.json("POST", "statement/{key}/gap", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def statement_import(self, file: bytes, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/statement. Records a file as it is, or those in a ZIP archive. Repeating is
        safe."""
        return self._caller.json("POST", "statement", file=file, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def statement_layout(self, key: str, fields: typed.StatementLayout | dict) -> bytes:
        """POST /v1/statement/{key}/layout. Answers with a layout file of the statement's lines."""
        return self._caller.file("POST", "statement/{key}/layout", key=key, fields=fields)

    def statement_list_person(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/statement.person/{key}. A list of the ledger with its sums, proven to be
        complete."""
        return self._caller.json("GET", "lists/statement.person/{key}", key=key, parameters=parameters)

    def statement_list_recipient(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/lists/statement.recipient/{key}. A list of the ledger with its sums, proven to
        be complete."""
        return self._caller.json("GET", "lists/statement.recipient/{key}", key=key, parameters=parameters)

    def statement_open(self, key: str, fields: typed.StatementOpen | dict, idempotency_key: str | None = None) -> dict:
        """POST /v1/statement/{key}/open. Opens the record's files, by the member's own right or
        under an authorisation."""
        return self._caller.json("POST", "statement/{key}/open", key=key, fields=fields, idempotency_key=idempotency_key, once=True)

    def statement_remove_reader(self, key: str, fields: typed.StatementRemoveReader | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/statement/{key}/removeReader. Calls `statement.removeReader`, and answers with
        the proven receipt."""
        return self._caller.json("POST", "statement/{key}/removeReader", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def statement_search(self, parameters: dict | None = None) -> dict:
        """GET /v1/statement. Searches by facts, the newest change first. Each hit is proven; some
        may be missing."""
        return self._caller.json("GET", "statement", parameters=parameters)

    def statement_show(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/statement/{key}. The record, proven. A 404 has the proof of its absence."""
        return self._caller.json("GET", "statement/{key}", key=key, parameters=parameters)

    def statement_totals(self, parameters: dict | None = None) -> dict:
        """GET /v1/totals/statement. Counts and adds up the hits of a search. Not proven.
        `statuses` ignores the filter `status`. Without `complete`, only the newest hits were
        counted."""
        return self._caller.json("GET", "totals/statement", parameters=parameters)

    def statement_trail(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/statement/{key}/trail. The record with its history, proven. `earlier` counts
        events that are left out."""
        return self._caller.json("GET", "statement/{key}/trail", key=key, parameters=parameters)

    def statement_trails(self, fields: typed.StatementTrails | dict) -> dict:
        """POST /v1/statement/trails. The histories of up to 1,024 records, each proven. Ask for
        missing ones singly."""
        return self._caller.json("POST", "statement/trails", fields=fields)

    def statement_uphold(self, key: str, fields: typed.StatementUphold | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/statement/{key}/uphold. Calls `statement.uphold`, and answers with the proven
        receipt."""
        return self._caller.json("POST", "statement/{key}/uphold", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def statement_withdraw(self, key: str, fields: typed.StatementWithdraw | dict, parameters: dict | None = None, idempotency_key: str | None = None) -> dict:
        """POST /v1/statement/{key}/withdraw. Calls `statement.withdraw`, and answers with the
        proven receipt."""
        return self._caller.json("POST", "statement/{key}/withdraw", key=key, fields=fields, parameters=parameters, idempotency_key=idempotency_key, once=True)

    def store_bank_profile(self, key: str, fields: typed.StoreBankProfile | dict) -> dict:
        """POST /v1/bankProfiles/{key}. Stores the profile of a bank's organisation. Without
        `profile` it removes that."""
        return self._caller.json("POST", "bankProfiles/{key}", key=key, fields=fields)

    def table_preview(self, key: str, file: bytes, parameters: dict | None = None) -> dict:
        """POST /v1/tables/{key}. Reads a table as its import does, and records nothing. The key is
        its kind: claim, account, payees, answer, catalogue, policy, paper, settlements,
        claimPayees, monthPayees, claimList, codes, groups, findings, plan, moves, rights,
        distinct."""
        return self._caller.json("POST", "tables/{key}", key=key, file=file, parameters=parameters)

    def todos(self) -> dict:
        """GET /v1/todos. The to-do entries of this desk user, the oldest first. Not proven."""
        return self._caller.json("GET", "todos")

    def transaction(self, key: str, parameters: dict | None = None) -> dict:
        """GET /v1/transactions/{key}. The first receipts of a transaction, and its first events of
        records, proven."""
        return self._caller.json("GET", "transactions/{key}", key=key, parameters=parameters)

    def vote(self, key: str, fields: typed.Vote | dict) -> dict:
        """POST /v1/votes/{key}. Casts the vote of the member's organisation. It is final;
        repeating is safe."""
        return self._caller.json("POST", "votes/{key}", key=key, fields=fields)

    def votes(self) -> dict:
        """GET /v1/votes. Open governance proposals, with their changes in the caller's language."""
        return self._caller.json("GET", "votes")

    def waiting_steps(self) -> dict:
        """GET /v1/waiting. The steps for two people that wait for this member, and that no status
        shows."""
        return self._caller.json("GET", "waiting")

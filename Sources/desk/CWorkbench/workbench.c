// A new file of the workbench needs two entries here: its bytes, and its path in `files`.
#include "workbench.h"

#include <string.h>

// Clang knows #embed in every version of C, so the package need not ask for C23.
#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char domains_account_js[] = {
#embed "files/Domains/account.js"
};
static const unsigned char domains_authorisation_js[] = {
#embed "files/Domains/authorisation.js"
};
static const unsigned char domains_consent_js[] = {
#embed "files/Domains/consent.js"
};
static const unsigned char domains_index_js[] = {
#embed "files/Domains/index.js"
};
static const unsigned char domains_invoice_js[] = {
#embed "files/Domains/invoice.js"
};
static const unsigned char domains_money_js[] = {
#embed "files/Domains/money.js"
};
static const unsigned char domains_publication_js[] = {
#embed "files/Domains/publication.js"
};
static const unsigned char domains_qr_js[] = {
#embed "files/Domains/qr.js"
};
static const unsigned char domains_settlement_js[] = {
#embed "files/Domains/settlement.js"
};
static const unsigned char pages_find_js[] = {
#embed "files/Pages/find.js"
};
static const unsigned char pages_health_js[] = {
#embed "files/Pages/health.js"
};
static const unsigned char pages_help_js[] = {
#embed "files/Pages/help.js"
};
static const unsigned char pages_job_js[] = {
#embed "files/Pages/job.js"
};
static const unsigned char pages_list_js[] = {
#embed "files/Pages/list.js"
};
static const unsigned char pages_login_js[] = {
#embed "files/Pages/login.js"
};
static const unsigned char pages_packets_js[] = {
#embed "files/Pages/packets.js"
};
static const unsigned char pages_readings_js[] = {
#embed "files/Pages/readings.js"
};
static const unsigned char pages_record_js[] = {
#embed "files/Pages/record.js"
};
static const unsigned char pages_rules_js[] = {
#embed "files/Pages/rules.js"
};
static const unsigned char pages_todo_js[] = {
#embed "files/Pages/todo.js"
};
static const unsigned char pages_votes_js[] = {
#embed "files/Pages/votes.js"
};
static const unsigned char proofs_arithmetic_js[] = {
#embed "files/Proofs/arithmetic.js"
};
static const unsigned char proofs_commitment_js[] = {
#embed "files/Proofs/commitment.js"
};
static const unsigned char proofs_ed25519_js[] = {
#embed "files/Proofs/ed25519.js"
};
static const unsigned char proofs_ledger_js[] = {
#embed "files/Proofs/ledger.js"
};
static const unsigned char proofs_schemas_js[] = {
#embed "files/Proofs/schemas.js"
};
static const unsigned char proofs_sm2_js[] = {
#embed "files/Proofs/sm2.js"
};
static const unsigned char proofs_sm3_js[] = {
#embed "files/Proofs/sm3.js"
};
static const unsigned char proofs_suites_js[] = {
#embed "files/Proofs/suites.js"
};
static const unsigned char api_js[] = {
#embed "files/api.js"
};
static const unsigned char contents_js[] = {
#embed "files/contents.js"
};
static const unsigned char desk_css[] = {
#embed "files/desk.css"
};
static const unsigned char dom_js[] = {
#embed "files/dom.js"
};
static const unsigned char examples_json[] = {
#embed "files/examples.json"
};
static const unsigned char eyes_js[] = {
#embed "files/eyes.js"
};
static const unsigned char forms_js[] = {
#embed "files/forms.js"
};
static const unsigned char frame_js[] = {
#embed "files/frame.js"
};
static const unsigned char icon_svg[] = {
#embed "files/icon.svg"
};
static const unsigned char index_html[] = {
#embed "files/index.html"
};
static const unsigned char keys_js[] = {
#embed "files/keys.js"
};
static const unsigned char kinds_js[] = {
#embed "files/kinds.js"
};
static const unsigned char main_js[] = {
#embed "files/main.js"
};
static const unsigned char parts_js[] = {
#embed "files/parts.js"
};
static const unsigned char router_js[] = {
#embed "files/router.js"
};
static const unsigned char steps_js[] = {
#embed "files/steps.js"
};
static const unsigned char timeline_js[] = {
#embed "files/timeline.js"
};
static const unsigned char words_js[] = {
#embed "files/words.js"
};

// The page checks proofs with the same code as the JavaScript client.
static const unsigned char verifier_index_js[] = {
#embed "../../../clients/javascript/index.js"
};
static const unsigned char verifier_src_bytes_js[] = {
#embed "../../../clients/javascript/src/bytes.js"
};
static const unsigned char verifier_src_epochs_js[] = {
#embed "../../../clients/javascript/src/epochs.js"
};
static const unsigned char verifier_src_errors_js[] = {
#embed "../../../clients/javascript/src/errors.js"
};
static const unsigned char verifier_src_items_js[] = {
#embed "../../../clients/javascript/src/items.js"
};
static const unsigned char verifier_src_messages_js[] = {
#embed "../../../clients/javascript/src/messages.js"
};
static const unsigned char verifier_src_suites_js[] = {
#embed "../../../clients/javascript/src/suites.js"
};
static const unsigned char verifier_src_trees_js[] = {
#embed "../../../clients/javascript/src/trees.js"
};
static const unsigned char verifier_src_verifier_js[] = {
#embed "../../../clients/javascript/src/verifier.js"
};
static const unsigned char verifier_src_wire_js[] = {
#embed "../../../clients/javascript/src/wire.js"
};

#define SERVED(path, bytes) {path, bytes, sizeof bytes}

static const struct {
    const char *path;
    const unsigned char *bytes;
    size_t count;
} files[] = {
    SERVED("/static/Domains/account.js", domains_account_js),
    SERVED("/static/Domains/authorisation.js", domains_authorisation_js),
    SERVED("/static/Domains/consent.js", domains_consent_js),
    SERVED("/static/Domains/index.js", domains_index_js),
    SERVED("/static/Domains/invoice.js", domains_invoice_js),
    SERVED("/static/Domains/money.js", domains_money_js),
    SERVED("/static/Domains/publication.js", domains_publication_js),
    SERVED("/static/Domains/qr.js", domains_qr_js),
    SERVED("/static/Domains/settlement.js", domains_settlement_js),
    SERVED("/static/Pages/find.js", pages_find_js),
    SERVED("/static/Pages/health.js", pages_health_js),
    SERVED("/static/Pages/help.js", pages_help_js),
    SERVED("/static/Pages/job.js", pages_job_js),
    SERVED("/static/Pages/list.js", pages_list_js),
    SERVED("/static/Pages/login.js", pages_login_js),
    SERVED("/static/Pages/packets.js", pages_packets_js),
    SERVED("/static/Pages/readings.js", pages_readings_js),
    SERVED("/static/Pages/record.js", pages_record_js),
    SERVED("/static/Pages/rules.js", pages_rules_js),
    SERVED("/static/Pages/todo.js", pages_todo_js),
    SERVED("/static/Pages/votes.js", pages_votes_js),
    SERVED("/static/Proofs/arithmetic.js", proofs_arithmetic_js),
    SERVED("/static/Proofs/commitment.js", proofs_commitment_js),
    SERVED("/static/Proofs/ed25519.js", proofs_ed25519_js),
    SERVED("/static/Proofs/ledger.js", proofs_ledger_js),
    SERVED("/static/Proofs/schemas.js", proofs_schemas_js),
    SERVED("/static/Proofs/sm2.js", proofs_sm2_js),
    SERVED("/static/Proofs/sm3.js", proofs_sm3_js),
    SERVED("/static/Proofs/suites.js", proofs_suites_js),
    SERVED("/static/api.js", api_js),
    SERVED("/static/contents.js", contents_js),
    SERVED("/static/desk.css", desk_css),
    SERVED("/static/dom.js", dom_js),
    SERVED("/examples.json", examples_json),
    SERVED("/static/eyes.js", eyes_js),
    SERVED("/static/forms.js", forms_js),
    SERVED("/static/frame.js", frame_js),
    SERVED("/static/icon.svg", icon_svg),
    SERVED("/index.html", index_html),
    SERVED("/static/keys.js", keys_js),
    SERVED("/static/kinds.js", kinds_js),
    SERVED("/static/main.js", main_js),
    SERVED("/static/parts.js", parts_js),
    SERVED("/static/router.js", router_js),
    SERVED("/static/steps.js", steps_js),
    SERVED("/static/timeline.js", timeline_js),
    SERVED("/static/words.js", words_js),
    SERVED("/static/verifier/index.js", verifier_index_js),
    SERVED("/static/verifier/src/bytes.js", verifier_src_bytes_js),
    SERVED("/static/verifier/src/epochs.js", verifier_src_epochs_js),
    SERVED("/static/verifier/src/errors.js", verifier_src_errors_js),
    SERVED("/static/verifier/src/items.js", verifier_src_items_js),
    SERVED("/static/verifier/src/messages.js", verifier_src_messages_js),
    SERVED("/static/verifier/src/suites.js", verifier_src_suites_js),
    SERVED("/static/verifier/src/trees.js", verifier_src_trees_js),
    SERVED("/static/verifier/src/verifier.js", verifier_src_verifier_js),
    SERVED("/static/verifier/src/wire.js", verifier_src_wire_js),
};

const unsigned char *workbench_file(const char *path, size_t *count) {
    for (size_t index = 0; index < sizeof files / sizeof files[0]; index++) {
        if (strcmp(files[index].path, path) == 0) {
            *count = files[index].count;
            return files[index].bytes;
        }
    }
    return NULL;
}

// DO NOT EDIT. Written by scripts/generate from `files`, the JavaScript client and the handbook.
#include "workbench.h"

#include <string.h>

// Clang knows #embed in every version of C, so the package need not ask for C23.
#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char file_examples_json[] = {
#embed "files/examples.json"
};
static const unsigned char file_index_html[] = {
#embed "files/index.html"
};
static const unsigned char file_static_Checker_attachments_js[] = {
#embed "files/Checker/attachments.js"
};
static const unsigned char file_static_Checker_dropped_js[] = {
#embed "files/Checker/dropped.js"
};
static const unsigned char file_static_Checker_history_js[] = {
#embed "files/Checker/history.js"
};
static const unsigned char file_static_Checker_legacy_js[] = {
#embed "files/Checker/legacy.js"
};
static const unsigned char file_static_Checker_main_js[] = {
#embed "files/Checker/main.js"
};
static const unsigned char file_static_Checker_money_js[] = {
#embed "files/Checker/money.js"
};
static const unsigned char file_static_Checker_originals_js[] = {
#embed "files/Checker/originals.js"
};
static const unsigned char file_static_Checker_page_html[] = {
#embed "files/Checker/page.html"
};
static const unsigned char file_static_Checker_panel_js[] = {
#embed "files/Checker/panel.js"
};
static const unsigned char file_static_Checker_report_js[] = {
#embed "files/Checker/report.js"
};
static const unsigned char file_static_Checker_sheet_js[] = {
#embed "files/Checker/sheet.js"
};
static const unsigned char file_static_Checker_verdicts_js[] = {
#embed "files/Checker/verdicts.js"
};
static const unsigned char file_static_Domains_account_js[] = {
#embed "files/Domains/account.js"
};
static const unsigned char file_static_Domains_archive_js[] = {
#embed "files/Domains/archive.js"
};
static const unsigned char file_static_Domains_archiveSearch_js[] = {
#embed "files/Domains/archiveSearch.js"
};
static const unsigned char file_static_Domains_authorisation_js[] = {
#embed "files/Domains/authorisation.js"
};
static const unsigned char file_static_Domains_consent_js[] = {
#embed "files/Domains/consent.js"
};
static const unsigned char file_static_Domains_counter_js[] = {
#embed "files/Domains/counter.js"
};
static const unsigned char file_static_Domains_figures_js[] = {
#embed "files/Domains/figures.js"
};
static const unsigned char file_static_Domains_index_js[] = {
#embed "files/Domains/index.js"
};
static const unsigned char file_static_Domains_invoice_js[] = {
#embed "files/Domains/invoice.js"
};
static const unsigned char file_static_Domains_money_js[] = {
#embed "files/Domains/money.js"
};
static const unsigned char file_static_Domains_proposal_js[] = {
#embed "files/Domains/proposal.js"
};
static const unsigned char file_static_Domains_publication_js[] = {
#embed "files/Domains/publication.js"
};
static const unsigned char file_static_Domains_publishing_js[] = {
#embed "files/Domains/publishing.js"
};
static const unsigned char file_static_Domains_qr_js[] = {
#embed "files/Domains/qr.js"
};
static const unsigned char file_static_Domains_residents_js[] = {
#embed "files/Domains/residents.js"
};
static const unsigned char file_static_Domains_settlement_js[] = {
#embed "files/Domains/settlement.js"
};
static const unsigned char file_static_Domains_shares_js[] = {
#embed "files/Domains/shares.js"
};
static const unsigned char file_static_Domains_statement_js[] = {
#embed "files/Domains/statement.js"
};
static const unsigned char file_static_Handbook_README_md[] = {
#embed "../../../docs/zh/handbook/README.md"
};
static const unsigned char file_static_Handbook_archives_md[] = {
#embed "../../../docs/zh/handbook/archives.md"
};
static const unsigned char file_static_Handbook_bank_md[] = {
#embed "../../../docs/zh/handbook/bank.md"
};
static const unsigned char file_static_Handbook_checking_md[] = {
#embed "../../../docs/zh/handbook/checking.md"
};
static const unsigned char file_static_Handbook_counter_md[] = {
#embed "../../../docs/zh/handbook/counter.md"
};
static const unsigned char file_static_Handbook_manager_md[] = {
#embed "../../../docs/zh/handbook/manager.md"
};
static const unsigned char file_static_Handbook_pictures_answer_png[] = {
#embed "../../../docs/zh/handbook/pictures/answer.png"
};
static const unsigned char file_static_Handbook_pictures_arrival_png[] = {
#embed "../../../docs/zh/handbook/pictures/arrival.png"
};
static const unsigned char file_static_Handbook_pictures_batch_review_png[] = {
#embed "../../../docs/zh/handbook/pictures/batch-review.png"
};
static const unsigned char file_static_Handbook_pictures_bounce_png[] = {
#embed "../../../docs/zh/handbook/pictures/bounce.png"
};
static const unsigned char file_static_Handbook_pictures_correct_png[] = {
#embed "../../../docs/zh/handbook/pictures/correct.png"
};
static const unsigned char file_static_Handbook_pictures_counter_png[] = {
#embed "../../../docs/zh/handbook/pictures/counter.png"
};
static const unsigned char file_static_Handbook_pictures_debts_png[] = {
#embed "../../../docs/zh/handbook/pictures/debts.png"
};
static const unsigned char file_static_Handbook_pictures_month_approval_png[] = {
#embed "../../../docs/zh/handbook/pictures/month-approval.png"
};
static const unsigned char file_static_Handbook_pictures_month_png[] = {
#embed "../../../docs/zh/handbook/pictures/month.png"
};
static const unsigned char file_static_Handbook_pictures_network_png[] = {
#embed "../../../docs/zh/handbook/pictures/network.png"
};
static const unsigned char file_static_Handbook_pictures_order_png[] = {
#embed "../../../docs/zh/handbook/pictures/order.png"
};
static const unsigned char file_static_Handbook_pictures_paper_png[] = {
#embed "../../../docs/zh/handbook/pictures/paper.png"
};
static const unsigned char file_static_Handbook_pictures_patient_png[] = {
#embed "../../../docs/zh/handbook/pictures/patient.png"
};
static const unsigned char file_static_Handbook_pictures_payable_png[] = {
#embed "../../../docs/zh/handbook/pictures/payable.png"
};
static const unsigned char file_static_Handbook_pictures_person_png[] = {
#embed "../../../docs/zh/handbook/pictures/person.png"
};
static const unsigned char file_static_Handbook_pictures_plan_png[] = {
#embed "../../../docs/zh/handbook/pictures/plan.png"
};
static const unsigned char file_static_Handbook_pictures_policy_approval_png[] = {
#embed "../../../docs/zh/handbook/pictures/policy-approval.png"
};
static const unsigned char file_static_Handbook_pictures_publish_png[] = {
#embed "../../../docs/zh/handbook/pictures/publish.png"
};
static const unsigned char file_static_Handbook_pictures_reconcile_png[] = {
#embed "../../../docs/zh/handbook/pictures/reconcile.png"
};
static const unsigned char file_static_Handbook_pictures_recovery_png[] = {
#embed "../../../docs/zh/handbook/pictures/recovery.png"
};
static const unsigned char file_static_Handbook_pictures_review_png[] = {
#embed "../../../docs/zh/handbook/pictures/review.png"
};
static const unsigned char file_static_Handbook_pictures_staff_png[] = {
#embed "../../../docs/zh/handbook/pictures/staff.png"
};
static const unsigned char file_static_Handbook_pictures_year_png[] = {
#embed "../../../docs/zh/handbook/pictures/year.png"
};
static const unsigned char file_static_Handbook_points_md[] = {
#embed "../../../docs/zh/handbook/points.md"
};
static const unsigned char file_static_Handbook_review_md[] = {
#embed "../../../docs/zh/handbook/review.md"
};
static const unsigned char file_static_Handbook_treasury_md[] = {
#embed "../../../docs/zh/handbook/treasury.md"
};
static const unsigned char file_static_Money_batch_js[] = {
#embed "files/Money/batch.js"
};
static const unsigned char file_static_Money_calculation_js[] = {
#embed "files/Money/calculation.js"
};
static const unsigned char file_static_Money_claim_js[] = {
#embed "files/Money/claim.js"
};
static const unsigned char file_static_Money_corrections_js[] = {
#embed "files/Money/corrections.js"
};
static const unsigned char file_static_Money_counter_js[] = {
#embed "files/Money/counter.js"
};
static const unsigned char file_static_Money_debts_js[] = {
#embed "files/Money/debts.js"
};
static const unsigned char file_static_Money_entries_js[] = {
#embed "files/Money/entries.js"
};
static const unsigned char file_static_Money_evidence_js[] = {
#embed "files/Money/evidence.js"
};
static const unsigned char file_static_Money_gate_js[] = {
#embed "files/Money/gate.js"
};
static const unsigned char file_static_Money_grant_js[] = {
#embed "files/Money/grant.js"
};
static const unsigned char file_static_Money_month_js[] = {
#embed "files/Money/month.js"
};
static const unsigned char file_static_Money_monthRows_js[] = {
#embed "files/Money/monthRows.js"
};
static const unsigned char file_static_Money_needs_js[] = {
#embed "files/Money/needs.js"
};
static const unsigned char file_static_Money_owed_js[] = {
#embed "files/Money/owed.js"
};
static const unsigned char file_static_Money_papers_js[] = {
#embed "files/Money/papers.js"
};
static const unsigned char file_static_Money_payable_js[] = {
#embed "files/Money/payable.js"
};
static const unsigned char file_static_Money_payee_js[] = {
#embed "files/Money/payee.js"
};
static const unsigned char file_static_Money_payments_js[] = {
#embed "files/Money/payments.js"
};
static const unsigned char file_static_Money_person_js[] = {
#embed "files/Money/person.js"
};
static const unsigned char file_static_Money_points_js[] = {
#embed "files/Money/points.js"
};
static const unsigned char file_static_Money_profiles_js[] = {
#embed "files/Money/profiles.js"
};
static const unsigned char file_static_Money_refusals_js[] = {
#embed "files/Money/refusals.js"
};
static const unsigned char file_static_Money_silence_js[] = {
#embed "files/Money/silence.js"
};
static const unsigned char file_static_Money_stages_js[] = {
#embed "files/Money/stages.js"
};
static const unsigned char file_static_Money_stays_js[] = {
#embed "files/Money/stays.js"
};
static const unsigned char file_static_Money_sums_js[] = {
#embed "files/Money/sums.js"
};
static const unsigned char file_static_Money_visits_js[] = {
#embed "files/Money/visits.js"
};
static const unsigned char file_static_Money_work_js[] = {
#embed "files/Money/work.js"
};
static const unsigned char file_static_Money_year_js[] = {
#embed "files/Money/year.js"
};
static const unsigned char file_static_Pages_block_js[] = {
#embed "files/Pages/block.js"
};
static const unsigned char file_static_Pages_channels_js[] = {
#embed "files/Pages/channels.js"
};
static const unsigned char file_static_Pages_chips_js[] = {
#embed "files/Pages/chips.js"
};
static const unsigned char file_static_Pages_dropped_js[] = {
#embed "files/Pages/dropped.js"
};
static const unsigned char file_static_Pages_find_js[] = {
#embed "files/Pages/find.js"
};
static const unsigned char file_static_Pages_handbook_js[] = {
#embed "files/Pages/handbook.js"
};
static const unsigned char file_static_Pages_health_js[] = {
#embed "files/Pages/health.js"
};
static const unsigned char file_static_Pages_help_js[] = {
#embed "files/Pages/help.js"
};
static const unsigned char file_static_Pages_importing_js[] = {
#embed "files/Pages/importing.js"
};
static const unsigned char file_static_Pages_imports_js[] = {
#embed "files/Pages/imports.js"
};
static const unsigned char file_static_Pages_job_js[] = {
#embed "files/Pages/job.js"
};
static const unsigned char file_static_Pages_list_js[] = {
#embed "files/Pages/list.js"
};
static const unsigned char file_static_Pages_login_js[] = {
#embed "files/Pages/login.js"
};
static const unsigned char file_static_Pages_members_js[] = {
#embed "files/Pages/members.js"
};
static const unsigned char file_static_Pages_network_js[] = {
#embed "files/Pages/network.js"
};
static const unsigned char file_static_Pages_packet_js[] = {
#embed "files/Pages/packet.js"
};
static const unsigned char file_static_Pages_packets_js[] = {
#embed "files/Pages/packets.js"
};
static const unsigned char file_static_Pages_proposing_js[] = {
#embed "files/Pages/proposing.js"
};
static const unsigned char file_static_Pages_readings_js[] = {
#embed "files/Pages/readings.js"
};
static const unsigned char file_static_Pages_record_js[] = {
#embed "files/Pages/record.js"
};
static const unsigned char file_static_Pages_reportPlots_js[] = {
#embed "files/Pages/reportPlots.js"
};
static const unsigned char file_static_Pages_reportRows_js[] = {
#embed "files/Pages/reportRows.js"
};
static const unsigned char file_static_Pages_reportWords_js[] = {
#embed "files/Pages/reportWords.js"
};
static const unsigned char file_static_Pages_reports_js[] = {
#embed "files/Pages/reports.js"
};
static const unsigned char file_static_Pages_rules_js[] = {
#embed "files/Pages/rules.js"
};
static const unsigned char file_static_Pages_staff_js[] = {
#embed "files/Pages/staff.js"
};
static const unsigned char file_static_Pages_tables_js[] = {
#embed "files/Pages/tables.js"
};
static const unsigned char file_static_Pages_todo_js[] = {
#embed "files/Pages/todo.js"
};
static const unsigned char file_static_Pages_transaction_js[] = {
#embed "files/Pages/transaction.js"
};
static const unsigned char file_static_Pages_trial_js[] = {
#embed "files/Pages/trial.js"
};
static const unsigned char file_static_Pages_votes_js[] = {
#embed "files/Pages/votes.js"
};
static const unsigned char file_static_Pages_zip_js[] = {
#embed "files/Pages/zip.js"
};
static const unsigned char file_static_Patient_api_js[] = {
#embed "files/Patient/api.js"
};
static const unsigned char file_static_Patient_claims_js[] = {
#embed "files/Patient/claims.js"
};
static const unsigned char file_static_Patient_confirm_js[] = {
#embed "files/Patient/confirm.js"
};
static const unsigned char file_static_Patient_index_html[] = {
#embed "files/Patient/index.html"
};
static const unsigned char file_static_Patient_language_js[] = {
#embed "files/Patient/language.js"
};
static const unsigned char file_static_Patient_login_js[] = {
#embed "files/Patient/login.js"
};
static const unsigned char file_static_Patient_main_js[] = {
#embed "files/Patient/main.js"
};
static const unsigned char file_static_Patient_parts_js[] = {
#embed "files/Patient/parts.js"
};
static const unsigned char file_static_Patient_patient_css[] = {
#embed "files/Patient/patient.css"
};
static const unsigned char file_static_Patient_readings_js[] = {
#embed "files/Patient/readings.js"
};
static const unsigned char file_static_Patient_requests_js[] = {
#embed "files/Patient/requests.js"
};
static const unsigned char file_static_Proofs_arithmetic_js[] = {
#embed "files/Proofs/arithmetic.js"
};
static const unsigned char file_static_Proofs_commitment_js[] = {
#embed "files/Proofs/commitment.js"
};
static const unsigned char file_static_Proofs_ed25519_js[] = {
#embed "files/Proofs/ed25519.js"
};
static const unsigned char file_static_Proofs_ledger_js[] = {
#embed "files/Proofs/ledger.js"
};
static const unsigned char file_static_Proofs_links_js[] = {
#embed "files/Proofs/links.js"
};
static const unsigned char file_static_Proofs_schemas_js[] = {
#embed "files/Proofs/schemas.js"
};
static const unsigned char file_static_Proofs_sm2_js[] = {
#embed "files/Proofs/sm2.js"
};
static const unsigned char file_static_Proofs_sm3_js[] = {
#embed "files/Proofs/sm3.js"
};
static const unsigned char file_static_Proofs_suites_js[] = {
#embed "files/Proofs/suites.js"
};
static const unsigned char file_static_Styles_contents_css[] = {
#embed "files/Styles/contents.css"
};
static const unsigned char file_static_Styles_counter_css[] = {
#embed "files/Styles/counter.css"
};
static const unsigned char file_static_Styles_handbook_css[] = {
#embed "files/Styles/handbook.css"
};
static const unsigned char file_static_Styles_lists_css[] = {
#embed "files/Styles/lists.css"
};
static const unsigned char file_static_Styles_money_css[] = {
#embed "files/Styles/money.css"
};
static const unsigned char file_static_Styles_network_css[] = {
#embed "files/Styles/network.css"
};
static const unsigned char file_static_Styles_reports_css[] = {
#embed "files/Styles/reports.css"
};
static const unsigned char file_static_actWords_js[] = {
#embed "files/actWords.js"
};
static const unsigned char file_static_acts_js[] = {
#embed "files/acts.js"
};
static const unsigned char file_static_api_js[] = {
#embed "files/api.js"
};
static const unsigned char file_static_contents_js[] = {
#embed "files/contents.js"
};
static const unsigned char file_static_csv_js[] = {
#embed "files/csv.js"
};
static const unsigned char file_static_desk_css[] = {
#embed "files/desk.css"
};
static const unsigned char file_static_dom_js[] = {
#embed "files/dom.js"
};
static const unsigned char file_static_eyes_js[] = {
#embed "files/eyes.js"
};
static const unsigned char file_static_forms_js[] = {
#embed "files/forms.js"
};
static const unsigned char file_static_frame_js[] = {
#embed "files/frame.js"
};
static const unsigned char file_static_icon_svg[] = {
#embed "files/icon.svg"
};
static const unsigned char file_static_keys_js[] = {
#embed "files/keys.js"
};
static const unsigned char file_static_kinds_js[] = {
#embed "files/kinds.js"
};
static const unsigned char file_static_layout_js[] = {
#embed "files/layout.js"
};
static const unsigned char file_static_main_js[] = {
#embed "files/main.js"
};
static const unsigned char file_static_menu_js[] = {
#embed "files/menu.js"
};
static const unsigned char file_static_messages_js[] = {
#embed "files/messages.js"
};
static const unsigned char file_static_parts_js[] = {
#embed "files/parts.js"
};
static const unsigned char file_static_posts_js[] = {
#embed "files/posts.js"
};
static const unsigned char file_static_router_js[] = {
#embed "files/router.js"
};
static const unsigned char file_static_steps_js[] = {
#embed "files/steps.js"
};
static const unsigned char file_static_strays_js[] = {
#embed "files/strays.js"
};
static const unsigned char file_static_timeline_js[] = {
#embed "files/timeline.js"
};
static const unsigned char file_static_typed_js[] = {
#embed "files/typed.js"
};
static const unsigned char file_static_verifier_index_js[] = {
#embed "../../../clients/javascript/index.js"
};
static const unsigned char file_static_verifier_src_Generated_schemas_js[] = {
#embed "../../../clients/javascript/src/Generated/schemas.js"
};
static const unsigned char file_static_verifier_src_bytes_js[] = {
#embed "../../../clients/javascript/src/bytes.js"
};
static const unsigned char file_static_verifier_src_description_js[] = {
#embed "../../../clients/javascript/src/description.js"
};
static const unsigned char file_static_verifier_src_epochs_js[] = {
#embed "../../../clients/javascript/src/epochs.js"
};
static const unsigned char file_static_verifier_src_errors_js[] = {
#embed "../../../clients/javascript/src/errors.js"
};
static const unsigned char file_static_verifier_src_files_js[] = {
#embed "../../../clients/javascript/src/files.js"
};
static const unsigned char file_static_verifier_src_items_js[] = {
#embed "../../../clients/javascript/src/items.js"
};
static const unsigned char file_static_verifier_src_keys_js[] = {
#embed "../../../clients/javascript/src/keys.js"
};
static const unsigned char file_static_verifier_src_messages_js[] = {
#embed "../../../clients/javascript/src/messages.js"
};
static const unsigned char file_static_verifier_src_money_js[] = {
#embed "../../../clients/javascript/src/money.js"
};
static const unsigned char file_static_verifier_src_names_js[] = {
#embed "../../../clients/javascript/src/names.js"
};
static const unsigned char file_static_verifier_src_opened_js[] = {
#embed "../../../clients/javascript/src/opened.js"
};
static const unsigned char file_static_verifier_src_originals_js[] = {
#embed "../../../clients/javascript/src/originals.js"
};
static const unsigned char file_static_verifier_src_records_js[] = {
#embed "../../../clients/javascript/src/records.js"
};
static const unsigned char file_static_verifier_src_suites_js[] = {
#embed "../../../clients/javascript/src/suites.js"
};
static const unsigned char file_static_verifier_src_trees_js[] = {
#embed "../../../clients/javascript/src/trees.js"
};
static const unsigned char file_static_verifier_src_verifier_js[] = {
#embed "../../../clients/javascript/src/verifier.js"
};
static const unsigned char file_static_verifier_src_wire_js[] = {
#embed "../../../clients/javascript/src/wire.js"
};
static const unsigned char file_static_words_js[] = {
#embed "files/words.js"
};

static const struct {
    const char *path;
    const unsigned char *bytes;
    size_t count;
} files[] = {
    {"/examples.json", file_examples_json, sizeof file_examples_json},
    {"/index.html", file_index_html, sizeof file_index_html},
    {"/static/Checker/attachments.js", file_static_Checker_attachments_js, sizeof file_static_Checker_attachments_js},
    {"/static/Checker/dropped.js", file_static_Checker_dropped_js, sizeof file_static_Checker_dropped_js},
    {"/static/Checker/history.js", file_static_Checker_history_js, sizeof file_static_Checker_history_js},
    {"/static/Checker/legacy.js", file_static_Checker_legacy_js, sizeof file_static_Checker_legacy_js},
    {"/static/Checker/main.js", file_static_Checker_main_js, sizeof file_static_Checker_main_js},
    {"/static/Checker/money.js", file_static_Checker_money_js, sizeof file_static_Checker_money_js},
    {"/static/Checker/originals.js", file_static_Checker_originals_js, sizeof file_static_Checker_originals_js},
    {"/static/Checker/page.html", file_static_Checker_page_html, sizeof file_static_Checker_page_html},
    {"/static/Checker/panel.js", file_static_Checker_panel_js, sizeof file_static_Checker_panel_js},
    {"/static/Checker/report.js", file_static_Checker_report_js, sizeof file_static_Checker_report_js},
    {"/static/Checker/sheet.js", file_static_Checker_sheet_js, sizeof file_static_Checker_sheet_js},
    {"/static/Checker/verdicts.js", file_static_Checker_verdicts_js, sizeof file_static_Checker_verdicts_js},
    {"/static/Domains/account.js", file_static_Domains_account_js, sizeof file_static_Domains_account_js},
    {"/static/Domains/archive.js", file_static_Domains_archive_js, sizeof file_static_Domains_archive_js},
    {"/static/Domains/archiveSearch.js", file_static_Domains_archiveSearch_js, sizeof file_static_Domains_archiveSearch_js},
    {"/static/Domains/authorisation.js", file_static_Domains_authorisation_js, sizeof file_static_Domains_authorisation_js},
    {"/static/Domains/consent.js", file_static_Domains_consent_js, sizeof file_static_Domains_consent_js},
    {"/static/Domains/counter.js", file_static_Domains_counter_js, sizeof file_static_Domains_counter_js},
    {"/static/Domains/figures.js", file_static_Domains_figures_js, sizeof file_static_Domains_figures_js},
    {"/static/Domains/index.js", file_static_Domains_index_js, sizeof file_static_Domains_index_js},
    {"/static/Domains/invoice.js", file_static_Domains_invoice_js, sizeof file_static_Domains_invoice_js},
    {"/static/Domains/money.js", file_static_Domains_money_js, sizeof file_static_Domains_money_js},
    {"/static/Domains/proposal.js", file_static_Domains_proposal_js, sizeof file_static_Domains_proposal_js},
    {"/static/Domains/publication.js", file_static_Domains_publication_js, sizeof file_static_Domains_publication_js},
    {"/static/Domains/publishing.js", file_static_Domains_publishing_js, sizeof file_static_Domains_publishing_js},
    {"/static/Domains/qr.js", file_static_Domains_qr_js, sizeof file_static_Domains_qr_js},
    {"/static/Domains/residents.js", file_static_Domains_residents_js, sizeof file_static_Domains_residents_js},
    {"/static/Domains/settlement.js", file_static_Domains_settlement_js, sizeof file_static_Domains_settlement_js},
    {"/static/Domains/shares.js", file_static_Domains_shares_js, sizeof file_static_Domains_shares_js},
    {"/static/Domains/statement.js", file_static_Domains_statement_js, sizeof file_static_Domains_statement_js},
    {"/static/Handbook/README.md", file_static_Handbook_README_md, sizeof file_static_Handbook_README_md},
    {"/static/Handbook/archives.md", file_static_Handbook_archives_md, sizeof file_static_Handbook_archives_md},
    {"/static/Handbook/bank.md", file_static_Handbook_bank_md, sizeof file_static_Handbook_bank_md},
    {"/static/Handbook/checking.md", file_static_Handbook_checking_md, sizeof file_static_Handbook_checking_md},
    {"/static/Handbook/counter.md", file_static_Handbook_counter_md, sizeof file_static_Handbook_counter_md},
    {"/static/Handbook/manager.md", file_static_Handbook_manager_md, sizeof file_static_Handbook_manager_md},
    {"/static/Handbook/pictures/answer.png", file_static_Handbook_pictures_answer_png, sizeof file_static_Handbook_pictures_answer_png},
    {"/static/Handbook/pictures/arrival.png", file_static_Handbook_pictures_arrival_png, sizeof file_static_Handbook_pictures_arrival_png},
    {"/static/Handbook/pictures/batch-review.png", file_static_Handbook_pictures_batch_review_png, sizeof file_static_Handbook_pictures_batch_review_png},
    {"/static/Handbook/pictures/bounce.png", file_static_Handbook_pictures_bounce_png, sizeof file_static_Handbook_pictures_bounce_png},
    {"/static/Handbook/pictures/correct.png", file_static_Handbook_pictures_correct_png, sizeof file_static_Handbook_pictures_correct_png},
    {"/static/Handbook/pictures/counter.png", file_static_Handbook_pictures_counter_png, sizeof file_static_Handbook_pictures_counter_png},
    {"/static/Handbook/pictures/debts.png", file_static_Handbook_pictures_debts_png, sizeof file_static_Handbook_pictures_debts_png},
    {"/static/Handbook/pictures/month-approval.png", file_static_Handbook_pictures_month_approval_png, sizeof file_static_Handbook_pictures_month_approval_png},
    {"/static/Handbook/pictures/month.png", file_static_Handbook_pictures_month_png, sizeof file_static_Handbook_pictures_month_png},
    {"/static/Handbook/pictures/network.png", file_static_Handbook_pictures_network_png, sizeof file_static_Handbook_pictures_network_png},
    {"/static/Handbook/pictures/order.png", file_static_Handbook_pictures_order_png, sizeof file_static_Handbook_pictures_order_png},
    {"/static/Handbook/pictures/paper.png", file_static_Handbook_pictures_paper_png, sizeof file_static_Handbook_pictures_paper_png},
    {"/static/Handbook/pictures/patient.png", file_static_Handbook_pictures_patient_png, sizeof file_static_Handbook_pictures_patient_png},
    {"/static/Handbook/pictures/payable.png", file_static_Handbook_pictures_payable_png, sizeof file_static_Handbook_pictures_payable_png},
    {"/static/Handbook/pictures/person.png", file_static_Handbook_pictures_person_png, sizeof file_static_Handbook_pictures_person_png},
    {"/static/Handbook/pictures/plan.png", file_static_Handbook_pictures_plan_png, sizeof file_static_Handbook_pictures_plan_png},
    {"/static/Handbook/pictures/policy-approval.png", file_static_Handbook_pictures_policy_approval_png, sizeof file_static_Handbook_pictures_policy_approval_png},
    {"/static/Handbook/pictures/publish.png", file_static_Handbook_pictures_publish_png, sizeof file_static_Handbook_pictures_publish_png},
    {"/static/Handbook/pictures/reconcile.png", file_static_Handbook_pictures_reconcile_png, sizeof file_static_Handbook_pictures_reconcile_png},
    {"/static/Handbook/pictures/recovery.png", file_static_Handbook_pictures_recovery_png, sizeof file_static_Handbook_pictures_recovery_png},
    {"/static/Handbook/pictures/review.png", file_static_Handbook_pictures_review_png, sizeof file_static_Handbook_pictures_review_png},
    {"/static/Handbook/pictures/staff.png", file_static_Handbook_pictures_staff_png, sizeof file_static_Handbook_pictures_staff_png},
    {"/static/Handbook/pictures/year.png", file_static_Handbook_pictures_year_png, sizeof file_static_Handbook_pictures_year_png},
    {"/static/Handbook/points.md", file_static_Handbook_points_md, sizeof file_static_Handbook_points_md},
    {"/static/Handbook/review.md", file_static_Handbook_review_md, sizeof file_static_Handbook_review_md},
    {"/static/Handbook/treasury.md", file_static_Handbook_treasury_md, sizeof file_static_Handbook_treasury_md},
    {"/static/Money/batch.js", file_static_Money_batch_js, sizeof file_static_Money_batch_js},
    {"/static/Money/calculation.js", file_static_Money_calculation_js, sizeof file_static_Money_calculation_js},
    {"/static/Money/claim.js", file_static_Money_claim_js, sizeof file_static_Money_claim_js},
    {"/static/Money/corrections.js", file_static_Money_corrections_js, sizeof file_static_Money_corrections_js},
    {"/static/Money/counter.js", file_static_Money_counter_js, sizeof file_static_Money_counter_js},
    {"/static/Money/debts.js", file_static_Money_debts_js, sizeof file_static_Money_debts_js},
    {"/static/Money/entries.js", file_static_Money_entries_js, sizeof file_static_Money_entries_js},
    {"/static/Money/evidence.js", file_static_Money_evidence_js, sizeof file_static_Money_evidence_js},
    {"/static/Money/gate.js", file_static_Money_gate_js, sizeof file_static_Money_gate_js},
    {"/static/Money/grant.js", file_static_Money_grant_js, sizeof file_static_Money_grant_js},
    {"/static/Money/month.js", file_static_Money_month_js, sizeof file_static_Money_month_js},
    {"/static/Money/monthRows.js", file_static_Money_monthRows_js, sizeof file_static_Money_monthRows_js},
    {"/static/Money/needs.js", file_static_Money_needs_js, sizeof file_static_Money_needs_js},
    {"/static/Money/owed.js", file_static_Money_owed_js, sizeof file_static_Money_owed_js},
    {"/static/Money/papers.js", file_static_Money_papers_js, sizeof file_static_Money_papers_js},
    {"/static/Money/payable.js", file_static_Money_payable_js, sizeof file_static_Money_payable_js},
    {"/static/Money/payee.js", file_static_Money_payee_js, sizeof file_static_Money_payee_js},
    {"/static/Money/payments.js", file_static_Money_payments_js, sizeof file_static_Money_payments_js},
    {"/static/Money/person.js", file_static_Money_person_js, sizeof file_static_Money_person_js},
    {"/static/Money/points.js", file_static_Money_points_js, sizeof file_static_Money_points_js},
    {"/static/Money/profiles.js", file_static_Money_profiles_js, sizeof file_static_Money_profiles_js},
    {"/static/Money/refusals.js", file_static_Money_refusals_js, sizeof file_static_Money_refusals_js},
    {"/static/Money/silence.js", file_static_Money_silence_js, sizeof file_static_Money_silence_js},
    {"/static/Money/stages.js", file_static_Money_stages_js, sizeof file_static_Money_stages_js},
    {"/static/Money/stays.js", file_static_Money_stays_js, sizeof file_static_Money_stays_js},
    {"/static/Money/sums.js", file_static_Money_sums_js, sizeof file_static_Money_sums_js},
    {"/static/Money/visits.js", file_static_Money_visits_js, sizeof file_static_Money_visits_js},
    {"/static/Money/work.js", file_static_Money_work_js, sizeof file_static_Money_work_js},
    {"/static/Money/year.js", file_static_Money_year_js, sizeof file_static_Money_year_js},
    {"/static/Pages/block.js", file_static_Pages_block_js, sizeof file_static_Pages_block_js},
    {"/static/Pages/channels.js", file_static_Pages_channels_js, sizeof file_static_Pages_channels_js},
    {"/static/Pages/chips.js", file_static_Pages_chips_js, sizeof file_static_Pages_chips_js},
    {"/static/Pages/dropped.js", file_static_Pages_dropped_js, sizeof file_static_Pages_dropped_js},
    {"/static/Pages/find.js", file_static_Pages_find_js, sizeof file_static_Pages_find_js},
    {"/static/Pages/handbook.js", file_static_Pages_handbook_js, sizeof file_static_Pages_handbook_js},
    {"/static/Pages/health.js", file_static_Pages_health_js, sizeof file_static_Pages_health_js},
    {"/static/Pages/help.js", file_static_Pages_help_js, sizeof file_static_Pages_help_js},
    {"/static/Pages/importing.js", file_static_Pages_importing_js, sizeof file_static_Pages_importing_js},
    {"/static/Pages/imports.js", file_static_Pages_imports_js, sizeof file_static_Pages_imports_js},
    {"/static/Pages/job.js", file_static_Pages_job_js, sizeof file_static_Pages_job_js},
    {"/static/Pages/list.js", file_static_Pages_list_js, sizeof file_static_Pages_list_js},
    {"/static/Pages/login.js", file_static_Pages_login_js, sizeof file_static_Pages_login_js},
    {"/static/Pages/members.js", file_static_Pages_members_js, sizeof file_static_Pages_members_js},
    {"/static/Pages/network.js", file_static_Pages_network_js, sizeof file_static_Pages_network_js},
    {"/static/Pages/packet.js", file_static_Pages_packet_js, sizeof file_static_Pages_packet_js},
    {"/static/Pages/packets.js", file_static_Pages_packets_js, sizeof file_static_Pages_packets_js},
    {"/static/Pages/proposing.js", file_static_Pages_proposing_js, sizeof file_static_Pages_proposing_js},
    {"/static/Pages/readings.js", file_static_Pages_readings_js, sizeof file_static_Pages_readings_js},
    {"/static/Pages/record.js", file_static_Pages_record_js, sizeof file_static_Pages_record_js},
    {"/static/Pages/reportPlots.js", file_static_Pages_reportPlots_js, sizeof file_static_Pages_reportPlots_js},
    {"/static/Pages/reportRows.js", file_static_Pages_reportRows_js, sizeof file_static_Pages_reportRows_js},
    {"/static/Pages/reportWords.js", file_static_Pages_reportWords_js, sizeof file_static_Pages_reportWords_js},
    {"/static/Pages/reports.js", file_static_Pages_reports_js, sizeof file_static_Pages_reports_js},
    {"/static/Pages/rules.js", file_static_Pages_rules_js, sizeof file_static_Pages_rules_js},
    {"/static/Pages/staff.js", file_static_Pages_staff_js, sizeof file_static_Pages_staff_js},
    {"/static/Pages/tables.js", file_static_Pages_tables_js, sizeof file_static_Pages_tables_js},
    {"/static/Pages/todo.js", file_static_Pages_todo_js, sizeof file_static_Pages_todo_js},
    {"/static/Pages/transaction.js", file_static_Pages_transaction_js, sizeof file_static_Pages_transaction_js},
    {"/static/Pages/trial.js", file_static_Pages_trial_js, sizeof file_static_Pages_trial_js},
    {"/static/Pages/votes.js", file_static_Pages_votes_js, sizeof file_static_Pages_votes_js},
    {"/static/Pages/zip.js", file_static_Pages_zip_js, sizeof file_static_Pages_zip_js},
    {"/static/Patient/api.js", file_static_Patient_api_js, sizeof file_static_Patient_api_js},
    {"/static/Patient/claims.js", file_static_Patient_claims_js, sizeof file_static_Patient_claims_js},
    {"/static/Patient/confirm.js", file_static_Patient_confirm_js, sizeof file_static_Patient_confirm_js},
    {"/static/Patient/index.html", file_static_Patient_index_html, sizeof file_static_Patient_index_html},
    {"/static/Patient/language.js", file_static_Patient_language_js, sizeof file_static_Patient_language_js},
    {"/static/Patient/login.js", file_static_Patient_login_js, sizeof file_static_Patient_login_js},
    {"/static/Patient/main.js", file_static_Patient_main_js, sizeof file_static_Patient_main_js},
    {"/static/Patient/parts.js", file_static_Patient_parts_js, sizeof file_static_Patient_parts_js},
    {"/static/Patient/patient.css", file_static_Patient_patient_css, sizeof file_static_Patient_patient_css},
    {"/static/Patient/readings.js", file_static_Patient_readings_js, sizeof file_static_Patient_readings_js},
    {"/static/Patient/requests.js", file_static_Patient_requests_js, sizeof file_static_Patient_requests_js},
    {"/static/Proofs/arithmetic.js", file_static_Proofs_arithmetic_js, sizeof file_static_Proofs_arithmetic_js},
    {"/static/Proofs/commitment.js", file_static_Proofs_commitment_js, sizeof file_static_Proofs_commitment_js},
    {"/static/Proofs/ed25519.js", file_static_Proofs_ed25519_js, sizeof file_static_Proofs_ed25519_js},
    {"/static/Proofs/ledger.js", file_static_Proofs_ledger_js, sizeof file_static_Proofs_ledger_js},
    {"/static/Proofs/links.js", file_static_Proofs_links_js, sizeof file_static_Proofs_links_js},
    {"/static/Proofs/schemas.js", file_static_Proofs_schemas_js, sizeof file_static_Proofs_schemas_js},
    {"/static/Proofs/sm2.js", file_static_Proofs_sm2_js, sizeof file_static_Proofs_sm2_js},
    {"/static/Proofs/sm3.js", file_static_Proofs_sm3_js, sizeof file_static_Proofs_sm3_js},
    {"/static/Proofs/suites.js", file_static_Proofs_suites_js, sizeof file_static_Proofs_suites_js},
    {"/static/Styles/contents.css", file_static_Styles_contents_css, sizeof file_static_Styles_contents_css},
    {"/static/Styles/counter.css", file_static_Styles_counter_css, sizeof file_static_Styles_counter_css},
    {"/static/Styles/handbook.css", file_static_Styles_handbook_css, sizeof file_static_Styles_handbook_css},
    {"/static/Styles/lists.css", file_static_Styles_lists_css, sizeof file_static_Styles_lists_css},
    {"/static/Styles/money.css", file_static_Styles_money_css, sizeof file_static_Styles_money_css},
    {"/static/Styles/network.css", file_static_Styles_network_css, sizeof file_static_Styles_network_css},
    {"/static/Styles/reports.css", file_static_Styles_reports_css, sizeof file_static_Styles_reports_css},
    {"/static/actWords.js", file_static_actWords_js, sizeof file_static_actWords_js},
    {"/static/acts.js", file_static_acts_js, sizeof file_static_acts_js},
    {"/static/api.js", file_static_api_js, sizeof file_static_api_js},
    {"/static/contents.js", file_static_contents_js, sizeof file_static_contents_js},
    {"/static/csv.js", file_static_csv_js, sizeof file_static_csv_js},
    {"/static/desk.css", file_static_desk_css, sizeof file_static_desk_css},
    {"/static/dom.js", file_static_dom_js, sizeof file_static_dom_js},
    {"/static/eyes.js", file_static_eyes_js, sizeof file_static_eyes_js},
    {"/static/forms.js", file_static_forms_js, sizeof file_static_forms_js},
    {"/static/frame.js", file_static_frame_js, sizeof file_static_frame_js},
    {"/static/icon.svg", file_static_icon_svg, sizeof file_static_icon_svg},
    {"/static/keys.js", file_static_keys_js, sizeof file_static_keys_js},
    {"/static/kinds.js", file_static_kinds_js, sizeof file_static_kinds_js},
    {"/static/layout.js", file_static_layout_js, sizeof file_static_layout_js},
    {"/static/main.js", file_static_main_js, sizeof file_static_main_js},
    {"/static/menu.js", file_static_menu_js, sizeof file_static_menu_js},
    {"/static/messages.js", file_static_messages_js, sizeof file_static_messages_js},
    {"/static/parts.js", file_static_parts_js, sizeof file_static_parts_js},
    {"/static/posts.js", file_static_posts_js, sizeof file_static_posts_js},
    {"/static/router.js", file_static_router_js, sizeof file_static_router_js},
    {"/static/steps.js", file_static_steps_js, sizeof file_static_steps_js},
    {"/static/strays.js", file_static_strays_js, sizeof file_static_strays_js},
    {"/static/timeline.js", file_static_timeline_js, sizeof file_static_timeline_js},
    {"/static/typed.js", file_static_typed_js, sizeof file_static_typed_js},
    {"/static/verifier/index.js", file_static_verifier_index_js, sizeof file_static_verifier_index_js},
    {"/static/verifier/src/Generated/schemas.js", file_static_verifier_src_Generated_schemas_js, sizeof file_static_verifier_src_Generated_schemas_js},
    {"/static/verifier/src/bytes.js", file_static_verifier_src_bytes_js, sizeof file_static_verifier_src_bytes_js},
    {"/static/verifier/src/description.js", file_static_verifier_src_description_js, sizeof file_static_verifier_src_description_js},
    {"/static/verifier/src/epochs.js", file_static_verifier_src_epochs_js, sizeof file_static_verifier_src_epochs_js},
    {"/static/verifier/src/errors.js", file_static_verifier_src_errors_js, sizeof file_static_verifier_src_errors_js},
    {"/static/verifier/src/files.js", file_static_verifier_src_files_js, sizeof file_static_verifier_src_files_js},
    {"/static/verifier/src/items.js", file_static_verifier_src_items_js, sizeof file_static_verifier_src_items_js},
    {"/static/verifier/src/keys.js", file_static_verifier_src_keys_js, sizeof file_static_verifier_src_keys_js},
    {"/static/verifier/src/messages.js", file_static_verifier_src_messages_js, sizeof file_static_verifier_src_messages_js},
    {"/static/verifier/src/money.js", file_static_verifier_src_money_js, sizeof file_static_verifier_src_money_js},
    {"/static/verifier/src/names.js", file_static_verifier_src_names_js, sizeof file_static_verifier_src_names_js},
    {"/static/verifier/src/opened.js", file_static_verifier_src_opened_js, sizeof file_static_verifier_src_opened_js},
    {"/static/verifier/src/originals.js", file_static_verifier_src_originals_js, sizeof file_static_verifier_src_originals_js},
    {"/static/verifier/src/records.js", file_static_verifier_src_records_js, sizeof file_static_verifier_src_records_js},
    {"/static/verifier/src/suites.js", file_static_verifier_src_suites_js, sizeof file_static_verifier_src_suites_js},
    {"/static/verifier/src/trees.js", file_static_verifier_src_trees_js, sizeof file_static_verifier_src_trees_js},
    {"/static/verifier/src/verifier.js", file_static_verifier_src_verifier_js, sizeof file_static_verifier_src_verifier_js},
    {"/static/verifier/src/wire.js", file_static_verifier_src_wire_js, sizeof file_static_verifier_src_wire_js},
    {"/static/words.js", file_static_words_js, sizeof file_static_words_js},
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

const char *workbench_path(size_t index) {
    return index < sizeof files / sizeof files[0] ? files[index].path : NULL;
}

package import LedgerModel

/// The reasons why a claim's amount is not calculated, or needs a look. Each has its next step.
package enum BenefitCause {
  package static let notEnrolled: Refusal.Code = Refusal.Code(
    "claim.not_enrolled",
    "on the day of care the patient had no enrolment in this insurance and region: correct the "
      + "enrolment or the claim's insurance, or leave the invoice out")
  package static let suspended: Refusal.Code = Refusal.Code(
    "claim.suspended",
    "the patient's benefits were suspended on the day of care: leave the invoice out, or correct "
      + "the entry's days with 'account set suspension'")
  package static let noEnrolment: Refusal.Code = Refusal.Code(
    "claim.no_enrolment",
    "the ledger knows no enrolment of the patient: enter it with 'account open' and 'account set', "
      + "and have a second member run 'account confirm'")
  package static let twoEnrolments: Refusal.Code = Refusal.Code(
    "claim.two_enrolments",
    "the patient was in both basic insurances on the day of care: check which one pays")
  package static let otherInsurance: Refusal.Code = Refusal.Code(
    "claim.other_insurance", "the papers state the named insurance (险种): check the claim's")
  package static let otherPolicy: Refusal.Code = Refusal.Code(
    "claim.other_policy",
    "the claim is of the named region or insurance: use a policy of that one")
  package static let catalogueWaits: Refusal.Code = Refusal.Code(
    "claim.catalogue_waits",
    "no catalogue is in force, and the named one waits for its approval: have a second person run "
      + "'publication approve', or assess the claim with figures, such as --uncovered")
  package static let lostPublications: Refusal.Code = Refusal.Code(
    "claim.lost_publications",
    "no node that was asked has the history that lists the policies and catalogues: ask another "
      + "node, wait until one has fetched or restored it, or name them with --policy and "
      + "--catalogue")
  package static let noCare: Refusal.Code = Refusal.Code(
    "claim.no_care",
    "the papers name no known kind of care, and the policy needs it: state it with --care")
  package static let noDay: Refusal.Code = Refusal.Code(
    "claim.no_day",
    "the invoice's day of care is unreadable or missing: state the day of discharge or of the "
      + "visit with --care-date. If several invoices need different days, claim them separately")
  package static let noAdmission: Refusal.Code = Refusal.Code(
    "claim.no_admission",
    "the stay's invoice states no admission, and the patient's entitlement changed on the named "
      + "day: assess the claim with the day of admission as --admitted")
  package static let otherAdmission: Refusal.Code = Refusal.Code(
    "claim.other_admission",
    "the stated admission must be a day up to the discharge: correct it. If several stays state "
      + "no admission, claim them separately")
  static let otherDayUnread: Refusal.Code = Refusal.Code(
    "claim.other_day_unread",
    "the year of the patient's stay on the named invoice is unreadable: claim that invoice first, "
      + "with --care-date, or type the amount with a reason")
  package static let noQuantity: Refusal.Code = Refusal.Code(
    "claim.no_quantity",
    "the named code may be above its price limit, and its line has neither quantity nor price: "
      + "assess the claim with figures")
  package static let unusedOption: Refusal.Code = Refusal.Code(
    "claim.unused_option",
    "the named statement has no effect, since the papers decide that fact: leave it out")
  package static let noGrade: Refusal.Code = Refusal.Code(
    "claim.no_grade",
    "the policy needs one grade of the institution, such as 三级 or 未定级: enter it or end a former "
      + "one with 'account set licence --unit', or state it with --grade")
  package static let noGroup: Refusal.Code = Refusal.Code(
    "claim.no_group", "of the patient's aid identities none is chosen: 'account set aid --chosen'")
  package static let noPlace: Refusal.Code = Refusal.Code(
    "claim.no_place",
    "the papers do not say the institution's region, or the patient's filing names none: set the "
      + "filing with a region code as its --scope, or type the amount with a reason")
  package static let yearOpen: Refusal.Code = Refusal.Code(
    "claim.year_open",
    "the amount depends on the day, kind of care or funds of the named record, and the ledger "
      + "lacks them: have its settlement's owner assess the claim, or type the amount with a reason"
  )
  package static let yearUnclear: Refusal.Code = Refusal.Code(
    "claim.year_unclear",
    "the amount depends on the deductible, 先行自付 or policy row of the named record: enter its "
      + "institution's grade, have its settlement's owner assess the claim, or type the amount")
  package static let noParts: Refusal.Code = Refusal.Code(
    "claim.no_parts",
    "the invoices fall under different rows or years, so each needs its own eligible amount: use "
      + "a catalogue, or claim them separately")
  package static let noDeductions: Refusal.Code = Refusal.Code(
    "claim.no_deductions",
    "the named invoice needs its own deductions, as the policy counts 先行自付 or the corrected "
      + "claim's were typed: name a catalogue, or assess the claim or a MAKE_UP with figures")
  package static let noBreakdown: Refusal.Code = Refusal.Code(
    "claim.no_breakdown",
    "the invoice has no breakdown (收费明细) of the named item: import its settlement's fee lines, or "
      + "assess the claim with figures, such as --uncovered")
  package static let openReturn: Refusal.Code = Refusal.Code(
    "claim.open_return",
    "the invoice returns more of the named code than it bills: assess the claim with figures")
  package static let notOpened: Refusal.Code = Refusal.Code(
    "claim.not_opened",
    "this member cannot open the invoice, so its day of care and its lines are not checked: its "
      + "owner lets the member read it with 'invoice authorise'")
  package static let typed: Refusal.Code = Refusal.Code(
    "claim.typed", "the handler typed the amount, and the policy gives the named one")
  package static let statedFact: Refusal.Code = Refusal.Code(
    "claim.stated_fact", "the handler stated the named value: check it against the papers")
  package static let otherPayer: Refusal.Code = Refusal.Code(
    "claim.other_payer",
    "the named invoice's file does not have the patient's identity number, or you cannot open it: "
      + "check who its payer is, and that nobody was paid for the visit. Then approve with "
      + "--despite-differences, or refuse the claim. The invoice's owner lets you open it with "
      + "'invoice authorise'")
  package static let unconfirmedEntry: Refusal.Code = Refusal.Code(
    "claim.unconfirmed_entry",
    "one person made the named entry, and the policy's row depends on it: check it against its "
      + "papers, and confirm it with 'account confirm'")
  package static let unreadFunds: Refusal.Code = Refusal.Code(
    "claim.unread_funds",
    "funds paid a part of the named invoice, and its file cannot be read for their sum: import "
      + "its settlement, and link the two with 'settlement link'")
  package static let undivided: Refusal.Code = Refusal.Code(
    "claim.undivided",
    "no catalogue divided the bills, and the named yuan count as eligible: check that against the "
      + "papers")
  package static let noScan: Refusal.Code = Refusal.Code(
    "claim.no_scan", "two people typed this paper invoice, and it has no scan: see the original")
  package static let likePaper: Refusal.Code = Refusal.Code(
    "claim.like_paper",
    "the named record may be of the same visit, and one of the two is a typed paper: refuse the "
      + "claim, or add a further invoice by 'claim correct'. If the visits differ, a handler "
      + "gives the reason with --distinct. If an unclaimed paper has this invoice's settlement, "
      + "two people move that with 'settlement decide'")
  package static let likeInvoice: Refusal.Code = Refusal.Code(
    "claim.like_invoice",
    "the named invoice is claimed or settled, and nothing tells the two bills apart: refuse a "
      + "duplicate. If they differ, a handler gives the reason with --distinct")
  package static let statedDistinct: Refusal.Code = Refusal.Code(
    "claim.stated_distinct",
    "the named record may be of the same visit, and the handler gave this reason: compare both "
      + "originals")
  package static let notCompared: Refusal.Code = Refusal.Code(
    "claim.not_compared",
    "this reviewer cannot open the named invoice to compare the patient's bills: have the claim "
      + "assessed again, or the invoice's owner lets reviewers read it with 'invoice authorise'")
  package static let yearChanged: Refusal.Code = Refusal.Code(
    "claim.year_changed",
    "the patient's year, the policy or the catalogue has changed the amount: a reviewer returns "
      + "the claim, and a handler assesses it again")
  package static let otherRegions: Refusal.Code = Refusal.Code(
    "claim.other_regions",
    "the grant is divided among other regions now: a reviewer returns the claim, and a handler "
      + "assesses it again")
  package static let differs: Refusal.Code = Refusal.Code(
    "claim.differs",
    "the paid claim is due the named difference in yuan: a handler runs 'yilian claim correct'")
  package static let backdated: Refusal.Code = Refusal.Code(
    "claim.backdated",
    "a policy or catalogue has changed for past days: a handler runs 'yilian claim correct "
      + "--year' for the named years, corrects the claims that it lists, and closes this to-do")
  package static let dueLess: Refusal.Code = Refusal.Code(
    "fund.due_less",
    "a policy, a catalogue or the patient's entitlement has changed, and the named claims are due "
      + "less: use 'fund stop' for their payments, then 'claim annulReview', and make the claims "
      + "again")
  package static let olderReview: Refusal.Code = Refusal.Code(
    "fund.older_review",
    "the named publication has changed for past days since the batch's last review: use 'fund "
      + "revoke', and put its claims into a new batch")
  package static let correctsFirst: Refusal.Code = Refusal.Code(
    "claim.corrects_first",
    "a patient's claims are corrected one at a time: finish the named one")
  package static let noMakeUp: Refusal.Code = Refusal.Code(
    "claim.no_make_up",
    "the corrected claim was paid the named amount too much: run 'yilian claim correct' on it")
}

internal import LedgerClient
package import LedgerModel

/// The reasons why an application does not go on, each with its next step.
package enum ApplicationCause {
  package static let malformed: Refusal.Code = Refusal.Code(
    "application.malformed", "the application is not in the documented format: send it corrected")
  package static let noCheck: Refusal.Code = Refusal.Code(
    "application.no_check",
    "no valid check of the applicant is bound to it: the sender must send it with a new check "
      + "by SMS")
  static let otherRegion: Refusal.Code = Refusal.Code(
    "application.other_region",
    "another chain decides the claims of this region: the sender must send it there")
  static let unknownInvoice: Refusal.Code = Refusal.Code(
    "application.unknown_invoice",
    "the invoice's origin has not recorded it: have it recorded, or have the application corrected")
  package static let otherPayer: Refusal.Code = Refusal.Code(
    "application.other_payer",
    "the applicant is not this record's person: decline the application, or attribute the record")
  static let endedInvoice: Refusal.Code = Refusal.Code(
    "application.ended_invoice",
    "the invoice is red or reversed: the sender must name the invoice that replaces it")
  static let settledInvoice: Refusal.Code = Refusal.Code(
    "application.settled_invoice",
    "the pooled fund paid a part of the invoice: the sender must add that settlement to the list")
  static let paidElsewhere: Refusal.Code = Refusal.Code(
    "application.paid_elsewhere",
    "another province reimbursed this visit on an earlier invoice: apply there for the difference"
  )
  static let notReleased: Refusal.Code = Refusal.Code(
    "application.not_released",
    "the hub or the origin does not release the invoice: its desk's to-do list has the reason")
  static let noVoucher: Refusal.Code = Refusal.Code(
    "application.no_voucher",
    "the settlement is neither here nor at the hub: have it uploaded in the region of care")
  static let otherSettlement: Refusal.Code = Refusal.Code(
    "application.other_settlement",
    "the settlement belongs to none of the invoices: the sender must correct the application")
  package static let numberTaken: Refusal.Code = Refusal.Code(
    "application.number_taken",
    "another application has this number already: send this one under a new number")
  static let changed: Refusal.Code = Refusal.Code(
    "application.changed",
    "a person has changed the claim, so the application does not vouch for it: a handler enters "
      + "its payee from the original papers and assesses it, or withdraws it")
  static let lateCorrection: Refusal.Code = Refusal.Code(
    "application.late_correction",
    "the claim was made before the correction came: ask the province to change or refuse it")
  package static let tooMany: Refusal.Code = Refusal.Code(
    "application.too_many", "too many applications of this organisation are open: send it later")
  package static let declined: Refusal.Code = Refusal.Code(
    "application.declined", "a handler declined the application: correct it, and send it again")
  package static let waiting: Refusal.Code = Refusal.Code(
    "application.waiting",
    "the record is under way, and the desk goes on by itself: if this lasts, see 'router status'")
  static let noChannel: Refusal.Code = Refusal.Code(
    "application.no_channel",
    "no partner in the automation settings leads to the chain of this name: add one to 'partners'")
  static let undelivered: Refusal.Code = Refusal.Code(
    "application.undelivered",
    "the other chain did not take the packet: see 'yilian packet show', and send it again")
  static let noCatalogue: Refusal.Code = Refusal.Code(
    "application.no_catalogue",
    "no catalogue in force lists the invoices' codes: publish it, or assess the claim by hand")
  static let noPolicy: Refusal.Code = Refusal.Code(
    "application.no_policy",
    "no policy in force has a benefit of this code, or a row for this visit: publish it and have "
      + "it approved, make the entry that its row asks for, or assess the claim by hand")
  static let ambiguous: Refusal.Code = Refusal.Code(
    "application.ambiguous",
    "several publications apply: withdraw or end all but one, or assess the claim by hand")
  package static let otherAmount: Refusal.Code = Refusal.Code(
    "application.other_amount",
    "the calculation gives this amount now: grant it, or give a reason for another")

  /// The causes that are reported to the sender of a packet.
  static let reportedToSender: [Refusal.Code] = [
    malformed, noCheck, otherRegion, unknownInvoice, otherPayer, endedInvoice, settledInvoice,
    notReleased, noVoucher, otherSettlement, numberTaken, paidElsewhere,
  ]
  /// The causes after which the recipient does nothing more for a packet.
  static let final: [Refusal.Code] = [tooMany, declined]
}

public import LedgerModel

extension InvoiceContract {
  /// Every code of this contract. A code is never reused with another meaning.
  public static let codes: [Refusal.Code] = [
    blueNotFound, notBlue, isRed, alreadyFlushed, redAmountDiffers, redInstitutionDiffers,
    redPayerDiffers, redOwnerDiffers, flushed, posted, postedInFull, exceedsRemaining,
    duplicatePosting, alreadyPosted, postingNotFound, locked, notLocked, lockExpiry, lockedLong,
    alreadyExchanged, settlementEnded,
  ]

  /// I17, I18. Codes of invoices that more than one chain has.
  public static let relayedCodes: [Refusal.Code] = [
    underWay, otherOrigin, notSettled, notPlace, ceded,
  ]

  static let blueNotFound = Refusal.Code(
    "invoice.blue_not_found", "record the blue invoice that this red one reverses first")
  static let notBlue = Refusal.Code(
    "invoice.not_blue", "a red invoice reverses a blue one, not another red one")
  static let isRed = Refusal.Code(
    "invoice.is_red", "a red invoice only reverses another: use the blue one's code and number")
  static let alreadyFlushed = Refusal.Code(
    "invoice.already_red_flushed", "a blue invoice is reversed once: the value names its red one")
  static let redAmountDiffers = Refusal.Code(
    "invoice.red_amount_differs", "a red invoice has exactly the negated amount of its blue one")
  static let redInstitutionDiffers = Refusal.Code(
    "invoice.red_institution_differs", "only the institution that issued the blue one reverses it")
  static let redPayerDiffers = Refusal.Code(
    "invoice.red_payer_differs", "a red invoice names the payer of its blue one")
  static let redOwnerDiffers = Refusal.Code(
    "invoice.red_owner_differs", "a red invoice has the owner of its blue one")
  static let flushed = Refusal.Code(
    "invoice.red_flushed", "the invoice is reversed and can no longer be used")
  static let posted = Refusal.Code(
    "invoice.posted", "the named unit must revoke its posting first")
  static let postedInFull = Refusal.Code(
    "invoice.posted_in_full", "the whole amount is reimbursed already: see the invoice's trail")
  static let exceedsRemaining = Refusal.Code(
    "invoice.exceeds_remaining", "post at most the invoice's remaining amount")
  static let duplicatePosting = Refusal.Code(
    "invoice.duplicate_posting",
    "this unit posted another amount under this id: compare your voucher with the invoice's trail")
  static let alreadyPosted = Refusal.Code(
    "invoice.already_posted", "nothing to do: this unit posted this amount under this id",
    isDoneAlready: true)
  static let postingNotFound = Refusal.Code(
    "invoice.posting_not_found", "only the unit that posted revokes a posting, by its posting id")
  static let locked = Refusal.Code(
    "invoice.locked", "ask the named organisation to unlock it, or wait until the lock expires")
  static let notLocked = Refusal.Code(
    "invoice.not_locked", "there is no lock to release: it was never set, released or has expired")
  static let lockExpiry = Refusal.Code(
    "invoice.lock_expiry", "choose an expiry after the block's time and within 7 days")
  static let lockedLong = Refusal.Code(
    "invoice.locked_long",
    "your organisation holds an invoice for 30 days in all: post it, or let others use it")
  static let alreadyExchanged = Refusal.Code(
    "invoice.already_exchanged", "the invoice was exchanged for the named paper invoice")
  static let settlementEnded = Refusal.Code(
    "invoice.settlement_ended",
    "the named settlement was revoked or refunded: reverse the invoice, and issue a new one")
  static let underWay = Refusal.Code(
    "invoice.under_way", "wait until the named packet is acknowledged or compensated")
  static let notSettled = Refusal.Code(
    "invoice.not_settled", "pay only after the named external system has acknowledged the posting")
  static let notPlace = Refusal.Code(
    "invoice.not_place", "send reports and comparisons over a channel to an external system")
  static let ceded = Refusal.Code(
    "invoice.ceded",
    "its range belongs to another chain: have that chain share the invoice, then send it a packet")
  static let otherOrigin = Refusal.Code(
    "invoice.other_origin",
    "only the chain that recorded the invoice changes this: send it a packet if you are on another")
}

/// A wrong result that the judge has seen.
struct Finding: Equatable, CustomStringConvertible {
  enum Kind {
    /// Money left above the bill or a payee's due, although that ledger knew all facts.
    case overpaid
    /// Too much was paid, and no ledger shows it as owed.
    case noDebt
    /// Money is asked back that was never paid.
    case takenBack
    case otherPayee
    /// A city has paid for the insured of another.
    case otherCity
    /// A ledger refused an invoice, a refund or the bank's later word.
    case factRefused
    /// An invoice was read outside its province, and its patient had not applied.
    case noGround
    /// A node handed out a content without an event in its trail.
    case noEvent
    /// Work has neither ended nor a to-do with its cause.
    case lost
    /// Work that should end has not, or a to-do has outlived its cause.
    case unfinished
    /// Finance or the applicant lacks a result, or has a wrong one.
    case untold
    case sentAgain
    /// An error that is no refusal, or work that never comes to rest.
    case unexpected
  }

  let kind: Kind
  let words: String

  var description: String { "\(kind): \(words)" }
}

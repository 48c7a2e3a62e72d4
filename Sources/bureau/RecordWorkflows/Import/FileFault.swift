internal import BuiltinContracts
package import ChainWorkflows
package import Documents
package import LedgerModel
package import Wording

/// Why a file is refused, or of another kind.
package struct FileFault: Encodable, Error {
  package var code: String
  package var place: String
  package var value: Words
  package var remedy: Words
  /// All of it in one sentence for people.
  package var reason: Words

  package init(code: String, place: String, value: Words, remedy: Words) {
    (self.code, self.place, self.value, self.remedy) = (code, place, value, remedy)
    reason = "\(code): \(Words(finished: place)): \(value): \(remedy)"
  }

  package init(_ fault: DocumentFault) {
    self.init(
      code: fault.code, place: fault.place, value: "\(fault.value)",
      remedy: Words(finished: fault.remedy))
    reason = "\(fault.code): \(fault) \(remedy)"
  }

  /// Of a file that was read, and is no record.
  package init(reason: Words) {
    self.init(code: "record.unusable_file", place: "file", value: "", remedy: reason)
    self.reason = reason
  }

  package init(_ refused: Receipt.Refused) {
    let remedy = BuiltinContracts.code(refused.code)?.remedy ?? ""
    self.init(
      code: refused.code, place: refused.field, value: "\(refused.value)",
      remedy: Words(finished: remedy))
    reason = .refusal(refused.code, refused.field, refused.value, remedy)
  }

  /// Of the ledger.
  package init(_ outcome: ReceiptOutcome) {
    self.init(
      code: outcome.code ?? "", place: outcome.field ?? "", value: "\(outcome.value ?? "")",
      remedy: Words(finished: outcome.remedy ?? ""))
    reason = outcome.sentence
  }
}

internal import BuiltinContracts
internal import Cryptography
package import LedgerModel
package import Wording

/// A proven receipt in words.
package struct ReceiptOutcome: Encodable {
  package var transaction: String
  package var height: UInt64
  package var contract: String
  package var method: String
  /// Whether the ledger has what the call asked for.
  package var done: Bool
  /// Whether it had that before, from the same call.
  package var already = false
  package var code: String?
  package var field: String?
  package var value: String?
  package var remedy: String?

  package init(_ receipt: Receipt) {
    transaction = receipt.transactionID.hex
    height = receipt.height
    contract = receipt.contract
    method = receipt.method
    done = receipt.isDone
    if case .refused(let refused) = receipt.outcome {
      let known = BuiltinContracts.code(refused.code)
      code = refused.code
      field = refused.field
      value = refused.value
      remedy = known?.remedy ?? "see the contract's README"
      already = known?.isDoneAlready ?? false
      done = already
    }
  }

  /// `code: field is 'value': remedy`
  package var sentence: Words {
    .refusal(code ?? "", field ?? "", value ?? "", remedy ?? "")
  }
}

extension Receipt.Refused {
  /// Whether the ledger has what the call asked for, from before.
  package var isDoneAlready: Bool { BuiltinContracts.code(code)?.isDoneAlready ?? false }
}

extension Words {
  /// What a contract or a node refused, and what to do.
  package static func refusal(_ code: String, _ field: String, _ value: String, _ remedy: String)
    -> Words
  {
    let (field, value) = RefusedAmounts.shown(code: code, field: field, value: value)
    return "\(code): \(field) is '\(Words(finished: value))': \(Words(remedy: remedy, of: code))"
  }
}

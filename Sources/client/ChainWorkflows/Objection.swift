internal import BuiltinContracts
package import LedgerClient
package import LedgerModel
package import Wording

/// Why a program does not do what it was asked to, although no node has refused it.
package struct Objection: Error, CustomStringConvertible {
  package enum Kind: Sendable { case refused, usage, unreachable }

  package let reason: Words
  package let kind: Kind
  /// The reason as a code for programs, such as `fund.payee_suspended`.
  package let cause: String?

  /// - Parameter cause: The code for a reason that does not begin with one.
  package init(_ reason: Words, kind: Kind = .refused, cause: String? = nil) {
    self.reason = reason
    self.kind = kind
    let prefix = "\(reason)".prefixMatch(of: /([a-z]+\.[a-z_]+)[:：]/).map { String($0.1) }
    // A reason may also begin with a file's name.
    let isCode = prefix.map { $0.contains("_") || BuiltinContracts.code($0) != nil } ?? false
    self.cause = isCode ? prefix : cause
  }

  package static func usage(_ reason: Words) -> Objection { Objection(reason, kind: .usage) }
  package static func unreachable(_ reason: Words) -> Objection {
    Objection(reason, kind: .unreachable)
  }

  package var description: String { reason.description }
}

/// Finds the value that a word names.
package func choice<Value>(_ word: String, _ option: String, of values: [Value]) throws -> Value {
  // JSON prints the values in capitals, with underscores.
  let plain = word.lowercased().filter { $0 != "_" }
  guard let value = values.first(where: { "\($0)" == word || "\($0)".lowercased() == plain }) else {
    throw Objection.usage(
      "\(option) is '\(word)': use one of \(values.map { "\($0)" }.joined(separator: ", "))")
  }
  return value
}

extension LedgerClientFault {
  /// A contract's refusal that is found before anything is submitted.
  package static func foreseen(_ code: String, _ field: String, _ found: String)
    -> LedgerClientFault
  {
    .refused(
      code: code, field: field, value: found, remedy: BuiltinContracts.code(code)?.remedy ?? "")
  }

  package init(_ cause: Refusal.Code, _ field: String, _ value: String) {
    self = .refused(code: cause.name, field: field, value: value, remedy: cause.remedy)
  }

  /// The code of a refusal.
  package var refusalCode: String? {
    if case .refused(let code, _, _, _) = self { code } else { nil }
  }
}

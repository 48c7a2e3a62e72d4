package import Cryptography
internal import Foundation

/// A foreign chain's jointly trusted signers, and the mapping of its records to documents.
/// - Source: docs/spec/38-foreign-chains.md, "The trust root".
package struct TrustRoot: Codable, Hashable, Sendable {
  /// Names that the foreign chain records.
  package struct Range: Codable, Hashable, Sendable {
    package var kind: String
    package var prefix: String
  }

  /// An event there becomes a document here. All but `type` and `event` are templates.
  package struct Collected: Codable, Hashable, Sendable {
    package var type: String
    package var event: String
    /// Fabric: the list in the event whose items are each asked for.
    package var each: ForeignValue?
    /// Fabric: the function that reads the record, and its arguments.
    package var query: [ForeignValue]?
    /// Templates, and the value that each must give. Without them the event is no record.
    package var when: [String: ForeignValue]?
    package var file: ForeignValue?
    /// FISCO BCOS: an author's signature of the file.
    package var signature: ForeignValue?
    package var body: ForeignValue?
    package var state: ForeignValue?
    /// The business key of a notice.
    package var key: ForeignValue?
  }

  /// A document from here becomes a call there.
  package struct Submitted: Codable, Hashable, Sendable {
    package var type: String
    /// The function, and templates of its arguments.
    package var call: [ForeignValue]
    /// The code for each part of an error's text that is a final refusal.
    package var refusals: [String: String]?
    package var result: Returned?
    package var confirm: Confirmation?
  }

  /// The meaning of the values that a function returns.
  package struct Returned: Codable, Hashable, Sendable {
    package static let done: String = "done"

    /// FISCO BCOS: the function's results, as in `(int256 code)`.
    package var returns: String?
    /// A template over the result.
    package var answer: ForeignValue
    /// `done`, or the code of a final refusal, for each text that the template may give.
    package var values: [String: String]
  }

  /// A query whose answer shows that a call had effect.
  package struct Confirmation: Codable, Hashable, Sendable {
    package var query: [ForeignValue]
    /// FISCO BCOS: the function's results, as in `(uint256 amount)`.
    package var returns: String?
    /// A template over the answer, and one over the document: they must give the same text.
    package var answer: ForeignValue
    package var equals: ForeignValue
  }

  package var fabric: FabricRoot?
  package var fisco: FISCORoot?
  /// The member of this chain who owns what is collected.
  package var recipient: String
  package var purpose: String
  package var ranges: [Range]?
  package var firstBlock: UInt64?
  /// Raising it collects everything again, under new document ids.
  package var round: UInt32?
  /// Ids of transactions that are not collected.
  package var passOver: [String]?
  package var collect: [Collected]?
  package var submit: [Submitted]?

  private static let rulesMax: Int = 32

  /// Reads a trust root as a channel's terms have it.
  package init(decoding bytes: [UInt8]) throws(ForeignFault) {
    guard ForeignValue(json: bytes) != nil,
      let root = try? JSONDecoder().decode(Self.self, from: Data(bytes))
    else { throw ForeignFault(.trustRoot, "\(bytes.count) bytes are not a trust root in JSON") }
    self = root
    try check()
  }

  /// The same bytes for the same value, so that all governors propose the same terms.
  package var encoded: [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return Array((try? encoder.encode(self)) ?? Data())
  }

  /// The type of the packets that keep evidence of several records.
  package static let keepingType: String = "notice"

  /// The types of messages that its channel needs, each once.
  package var messageTypes: [String] {
    let mapped = (collect ?? []).map(\.type) + (submit ?? []).map(\.type)
    return Set(mapped + (mayProveSeveral ? [Self.keepingType] : [])).sorted()
  }

  /// The chain and its contract, in a few words.
  package var name: String { fabric?.name ?? fisco?.name ?? "" }

  /// Replaces each entry that stands for a certificate by what `read` gives.
  package mutating func replaceCertificates(_ read: (String) throws -> [String]) rethrows {
    if var root = fabric {
      for (index, member) in root.organisations.enumerated() {
        root.organisations[index].roots = try member.roots.flatMap(read)
        root.organisations[index].intermediates = try member.intermediates?.flatMap(read)
      }
      fabric = root
    }
    if let authors = fisco?.authors { fisco?.authors = try authors.flatMap(read) }
  }

  package func check() throws(ForeignFault) {
    try require((fabric == nil) != (fisco == nil), "it must have either fabric or fisco")
    try fabric?.check()
    try fisco?.check()
    try require(
      1...200 ~= purpose.utf8.count, "purpose has \(purpose.utf8.count) bytes, not 1 to 200")
    try require(firstBlock != 0, "firstBlock is 0, and trust begins at block 1 or later")
    let (collect, submit) = (collect ?? [], submit ?? [])
    try require(
      1...Self.rulesMax ~= collect.count + submit.count,
      "collect and submit must have 1 to \(Self.rulesMax) rules together")
    for rule in collect { try check(rule) }
    for rule in submit {
      try require(submit.count { $0.type == rule.type } == 1, "submit has \(rule.type) twice")
      try check(call: rule.call, "call of \(rule.type)")
      if let result = rule.result { try check(result, of: rule.type) }
      for code in [rule.refusals, rule.result?.values].flatMap({ $0?.values.sorted() ?? [] }) {
        try require(
          code.wholeMatch(of: /[a-z0-9._-]{1,64}/) != nil,
          "the refusal '\(code)' is not 1 to 64 of a-z, 0-9, '.', '_' and '-'")
      }
      guard let confirm = rule.confirm else { continue }
      try check(call: confirm.query, "query of \(rule.type)")
      try ForeignValue.list([confirm.answer, confirm.equals]).checkTemplate()
      if fisco != nil { _ = try Solidity("returns" + (confirm.returns ?? "")) }
    }
  }

  private func check(_ result: Returned, of type: String) throws(ForeignFault) {
    try result.answer.checkTemplate()
    try require(
      result.values.values.contains(Returned.done), "the result of \(type) has no value for done")
    guard fisco != nil else { return }
    let names = try Solidity("returns" + (result.returns ?? "")).parameters.map(\.name)
    let answer = result.answer.text ?? ""
    try require(
      names.contains { answer.contains("{\($0)}") || answer.contains("{\($0)|") },
      "the result of \(type) has the answer '\(answer)', which names no field of returns")
  }

  private func check(_ rule: Collected) throws(ForeignFault) {
    for template in (rule.when ?? [:]).keys.sorted() {
      try require(
        template.contains("{"), "when of \(rule.type) has '\(template)', which names no field")
      try ForeignValue.text(template).checkTemplate()
    }
    let templates = [rule.each, rule.file, rule.signature, rule.body, rule.state, rule.key]
    try ForeignValue.list(templates.compactMap(\.self)).checkTemplate()
    guard let fisco else {
      try require(rule.signature == nil, "\(rule.type) has signature, which is for fisco")
      return try check(call: rule.query ?? [], "query of \(rule.type)")
    }
    _ = try Solidity(rule.event)
    try require(
      rule.query == nil && rule.each == nil, "\(rule.type) has query or each, which are for fabric")
    try require(
      fisco.authors == nil || rule.file != nil, "\(rule.type) has no file for an author to sign")
  }

  private func check(call: [ForeignValue], _ field: String) throws(ForeignFault) {
    try require(call.first?.isLiteral == true, "the \(field) must begin with a function's name")
    try ForeignValue.list(call).checkTemplate()
    guard fisco != nil else { return }
    let count = try Solidity(call[0].text ?? "").parameters.count
    try require(count == call.count - 1, "the \(field) needs \(count) arguments")
  }
}

func require(_ isRight: Bool, _ detail: @autoclosure () -> String) throws(ForeignFault) {
  guard isRight else { throw ForeignFault(.trustRoot, detail()) }
}

extension [String] {
  /// Reads certificates in base64, as a trust root has them.
  package func certificates(_ field: String) throws(ForeignFault) -> [MemberCertificate] {
    let read = compactMap { Data(base64Encoded: $0).flatMap { MemberCertificate([UInt8]($0)) } }
    try require(read.count == count, "\(field) has an entry that is not a certificate")
    return read
  }
}

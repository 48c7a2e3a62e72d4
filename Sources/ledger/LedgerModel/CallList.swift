package import Cryptography
internal import Wire

/// The calls of a transaction, as ranges of its body.
package struct CallList: Sendable {
  package struct Entry: Sendable {
    package let contract: String
    package let method: String
    /// A range of the body.
    package let arguments: Range<Int>
    /// A range of `digests`.
    package let attachments: Range<Int>
  }

  /// The number of the calls among the fields of a `TransactionBody`.
  static let field: Int = 7

  package private(set) var entries: [Entry] = []
  /// Digests of the attachments of all calls, in order.
  package private(set) var digests: [Digest] = []

  /// Appends calls to the body that is being written.
  init(writing calls: [Transaction.Call], to body: inout WireWriter) {
    for call in calls {
      var digestBytes = 0
      body.nested(Self.field) { fields in
        fields.string(1, call.contract)
        fields.string(2, call.method)
        fields.bytes(3, call.arguments)
        let start = fields.bytes.count
        for digest in call.attachments { fields.digest(4, digest) }
        digestBytes = fields.bytes.count - start
      }
      let end = body.bytes.count - digestBytes
      entries.append(
        Entry(
          contract: call.contract, method: call.method, arguments: end - call.arguments.count..<end,
          attachments: digests.count..<digests.count + call.attachments.count))
      digests += call.attachments
    }
  }

  /// Reads the calls from `start` to the body's end, and checks the limits of each.
  init(reading body: [UInt8], from start: Int) throws(ModelFault) {
    var named: [Range<Int>] = []
    func fields(_ call: inout WireReader) -> (String, String, Range<Int>)? {
      let head = (call.string(1) ?? "", call.string(2) ?? "", call.range(3) ?? 0..<0)
      named.removeAll(keepingCapacity: true)
      while let digest = call.range(4, evenEmpty: true) { named.append(digest) }
      return head
    }
    var reader = WireReader(body, from: start)
    while let (contract, method, arguments) = reader.nested(Self.field, fields) {
      let entry = Entry(
        contract: try contract.checkedName(field: path("contract")),
        method: try method.checkedName(field: path("method")), arguments: arguments,
        attachments: digests.count..<digests.count + named.count)
      try checkLimits(entry)
      for range in named {
        let isWhole = range.count == Digest.byteCount
        let digest =
          isWhole
          ? body.digest(at: range.lowerBound)
          : try Digest(Array(body[range]), field: path("attachments"))
        digests.append(digest)
      }
      entries.append(entry)
    }
    guard reader.isAtEnd else { throw .wire(WireTransactionBody.fault(of: body)) }
  }

  /// Names a field of the call that is being read.
  private func path(_ field: String) -> String { "calls[\(entries.count)].\(field)" }

  private func checkLimits(_ call: Entry) throws(ModelFault) {
    guard call.arguments.count <= Limits.argumentBytes else {
      throw .invalid(
        field: path("arguments"), value: "\(call.arguments.count) bytes",
        remedy: "at most \(Limits.argumentBytes) bytes; larger content goes into an attachment")
    }
    guard call.attachments.count <= Limits.attachmentsPerCall else {
      throw .invalid(
        field: path("attachments"), value: "\(call.attachments.count)",
        remedy: "a call has at most \(Limits.attachmentsPerCall) attachments")
    }
  }
}

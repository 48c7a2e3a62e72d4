internal import LedgerModel
internal import Wire

// G13. One hub, two hops.

extension CallScope {
  /// The chains on the way of a record that a packet brings, as the registers have them.
  /// - Parameter source: The packet's source: the record's origin, or the hub for it.
  /// - Returns: An origin with only `chain` and `through` set.
  func path(
    _ kind: String, _ name: String, from source: [UInt8], field: String
  ) throws(Refusal) -> RecordOrigin {
    var origin = RecordOrigin()
    guard let register = standing.registers.register(kind, for: name), register.namesHub else {
      try checkOrigin(kind, name, is: source, field: field)
      origin.chain = source.data
      return origin
    }
    guard register.hub.octets == source else {
      throw Refusal(
        .otherRegister, field: field,
        value: "\(name), which comes through channel \(register.through)")
    }
    origin.chain = register.chain
    origin.through = register.hub
    return origin
  }

  /// Whether this chain may pass a record on as a hub: it is a copy that its origin sent.
  func mayPassOn(_ head: RecordHead) -> Bool {
    rules > 1 && standing.registers.isHub && head.hasOrigin && head.origin.through.isEmpty
  }
}

extension RecordOrigin {
  /// The chain whose packets bring the copy: the hub, or else the origin.
  package var source: [UInt8] { through.isEmpty ? chain.octets : through.octets }
}

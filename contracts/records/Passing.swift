internal import Cryptography
internal import LedgerModel
internal import SwiftProtobuf
package import Wire

// J18. A hub passes on the copies that came from their origins, and nobody passes them further.

extension CallScope {
  /// Refuses unless the caller speaks for a record's name, or this chain passes its copy on.
  /// - Returns: The origin of the copy; empty for a record of this chain.
  func checkSender(
    of packet: RelayPacket, about name: String, of kind: String
  ) throws(Refusal) -> [UInt8] {
    guard rules > 1, standing.registers.isHub,
      let register = standing.registers.register(kind, for: name),
      register.isPassed(to: packet.destinationChain.octets)
    else {
      try checkRegister(kind, name, field: "packet.body.record")
      return []
    }
    return register.chain.octets
  }
}

extension WireRegister {
  /// Whether a hub may pass records of this range on to a chain: they come from their origin, and
  /// that is another one.
  package func isPassed(to destination: [UInt8]) -> Bool {
    !chain.isEmpty && !namesHub && chain.octets != destination
  }
}

extension RelayPacket {
  /// Refuses unless the source's contract names the origin that the registers have for the record.
  func checkTells(_ path: RecordOrigin, of name: String) throws(Refusal) {
    let told = Records.head(of: told.octets)?.origin.chain.octets ?? []
    let named = told.isEmpty ? sourceChain.octets : told
    guard named == path.chain.octets else {
      throw Refusal(
        .otherRegister, field: "packet.told",
        value: "\(name), of \(path.chain.octets.prefix(4).hex), not of \(named.prefix(4).hex)")
    }
  }
}

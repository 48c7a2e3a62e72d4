internal import Cryptography
package import Wire

// G14. A chain that has left keeps its ranges, unless none of its records ever crossed.

extension Registers {
  /// The kind of the registers that mark retired chains. Their prefix is the chain's id. They name
  /// neither an organisation nor a chain, so no other change can set one.
  private static let retired: String = "retired"

  package func isRetired(_ chain: [UInt8]) -> Bool {
    register(Self.retired, for: chain.hex) == Self.mark(ofRetired: chain)
  }

  /// Whether a register names the chain as the origin of its records.
  package func haveRanges(of chain: [UInt8]) -> Bool {
    records.contains { $0.chain.octets == chain }
  }

  fileprivate static func mark(ofRetired chain: [UInt8]) -> WireRegister {
    var mark = WireRegister()
    mark.kind = retired
    mark.prefix = chain.hex
    return mark
  }

  fileprivate func removing(where isRemoved: (WireRegister) -> Bool) -> Registers {
    var rest = Registers()
    for record in records where !isRemoved(record) { rest.set(record) }
    return rest
  }

  /// The same registers, for which a chain is not retired.
  func readmitting(_ chain: [UInt8]) -> Registers {
    isRetired(chain) ? removing { $0 == Self.mark(ofRetired: chain) } : self
  }
}

extension WireRegister {
  package var marksRetiredChain: Bool { organisation.isEmpty && chain.isEmpty }
}

extension WireRetirement {
  /// The channels that a decision may name: more are refused, and none of them is looked up.
  package var judgedChannels: [String] { Array(channels.prefix(Governance.changesPerProposal)) }
}

extension Registry {
  mutating func retire(_ retirement: WireRetirement, _ field: String) throws(Refusal)
    -> [RegistryWrite]
  {
    let chain = retirement.chain.octets
    guard chain.count == Digest.byteCount,
      chains[TrustedChain.asset(chain).key] != nil || registers.haveRanges(of: chain)
    else { throw Refusal(.unknownSubject, field: "\(field).chain", value: chain.prefix(40).hex) }
    try checkClosed(retirement, "\(field).channels")
    var next = registers.removing { retirement.freesRanges && $0.chain.octets == chain }
    next.set(Registers.mark(ofRetired: chain))
    guard next != registers else { throw Refusal(.noChange, field: field, value: chain.hex) }
    guard next.records.count <= Registers.countMax else {
      throw Refusal(.tooLarge, field: field, value: "\(next.records.count) registers")
    }
    registers = next
    return [RegistryWrite(asset: Registers.asset, value: next.wire.encoded)]
  }

  private func checkClosed(_ retirement: WireRetirement, _ field: String) throws(Refusal) {
    guard retirement.channels == retirement.judgedChannels else {
      throw Refusal(.malformedChange, field: field, value: "\(retirement.channels.count)")
    }
    for id in retirement.channels {
      guard let terms = channels[try name(id, field)], terms.remoteChain == retirement.chain else {
        throw Refusal(.unknownSubject, field: field, value: id)
      }
      guard terms.closed else { throw Refusal(.channelInUse, field: field, value: id) }
    }
  }

  /// A chain that is trusted anew is no longer retired.
  mutating func readmit(_ chain: [UInt8]) -> [RegistryWrite] {
    guard registers.isRetired(chain) else { return [] }
    registers = registers.readmitting(chain)
    return [RegistryWrite(asset: Registers.asset, value: registers.wire.encoded)]
  }

  func checkNotRetired(_ chain: [UInt8], _ field: String) throws(Refusal) {
    guard registers.isRetired(chain) else { return }
    throw Refusal(.retiredChain, field: field, value: chain.hex)
  }
}

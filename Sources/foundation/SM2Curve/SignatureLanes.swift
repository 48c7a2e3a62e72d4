internal import CSM2Lanes

/// Verifies up to four signatures together, in about the time of two.
///
/// Lanes only ever accept. A signature that they pass over may still be valid, so the caller asks
/// `CombTable.isValid` about it.
/// - Source: docs/internals/decisions.md.
package enum SignatureLanes {
  /// The arguments of `CombTable.isValid`, with the key's table.
  package typealias Check = (table: CombTable, signature: [UInt8], digest: [UInt8])

  package static var width: Int { SM2_LANES }
  package static var isAvailable: Bool { sm2_lanes_available() }

  /// Whether the lanes accept each check.
  package static func accept(_ checks: [Check], generator: CombTable) -> [Bool] {
    precondition(checks.count <= width, "each check has a lane")
    var accepted = [Bool](repeating: false, count: checks.count)
    guard isAvailable else { return accepted }
    var open = checks.indices.compactMap { index in
      SignatureEquation(signature: checks[index].signature, digest: checks[index].digest)
        .map { (index: index, equation: $0) }
    }
    // Lanes run in step, so their tables must have one size.
    while let columns = open.first.map({ checks[$0.index].table.columns }) {
      precondition(generator.columns <= columns, "the generator's table is at least as large")
      let start = open.partition { checks[$0.index].table.columns == columns }
      var terms: [AffinePoint] = []
      terms.reserveCapacity((open.count - start) * (columns + generator.columns))
      for (index, equation) in open[start...] {
        checks[index].table.appendTerms(of: equation.t, to: &terms)
        generator.appendTerms(of: equation.s, to: &terms)
      }
      let sums = sums(of: terms, ofKey: columns, ofGenerator: generator.columns)
      for (lane, (index, equation)) in open[start...].enumerated() {
        let (x, z) = (sums[2 * lane], sums[2 * lane + 1])
        guard x < FieldElement.prime, z < FieldElement.prime else { continue }
        accepted[index] = equation.holds(
          for: JacobianPoint(x: .init(montgomery: x), y: .zero, z: .init(montgomery: z)))
      }
      open.removeSubrange(start...)
    }
    return accepted
  }

  /// The x and z of each lane.
  private static func sums(
    of terms: [AffinePoint], ofKey: Int, ofGenerator: Int
  ) -> InlineArray<8, UInt256> {
    var sums = InlineArray<8, UInt256>(repeating: .zero)
    let count = terms.count / (ofKey + ofGenerator)
    unsafe withUnsafeMutableBytes(of: &sums) { sums in
      unsafe terms.withUnsafeBytes {
        unsafe sm2_lanes_sum($0.baseAddress, ofKey, ofGenerator, count, sums.baseAddress)
      }
    }
    return sums
  }
}

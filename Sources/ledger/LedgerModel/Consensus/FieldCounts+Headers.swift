public import Wire

// How many fields the parts of a proof may have, by the numbers of ledger.proto and proof.proto.
extension FieldCounts {
  /// Of a `Finalization`.
  public static let finalization = FieldCounts(most: [6: Committee.countMax])
  /// Of a `ProvenHeader`.
  public static let provenHeader = FieldCounts(inner: [2: finalization])
  /// Of a `ProofBundle`: an empty item has two bytes, and a hundred times as many once decoded.
  public static let bundle = FieldCounts(
    most: [3: 65_536, 4: Limits.epochLinks], inner: [2: provenHeader, 4: epochLink])
  /// Of an `EpochLink`.
  public static let epochLink = FieldCounts(
    most: [2: Committee.countMax], inner: [1: provenHeader])
}

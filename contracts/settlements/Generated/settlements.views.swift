// DO NOT EDIT. Written by scripts/generate from settlements.proto.
// swift-format-ignore-file

internal import Wire

enum SettlementNumberField {
  static let settlement: Int = 1
  static let invoice: Int = 2
  static let copy: Int = 3
}

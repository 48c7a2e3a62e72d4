internal import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
package import Documents
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// The parts of a layout file (版式文件) that come from the ledger.
package struct LayoutSource: Sendable {
  package let files: [[UInt8]]
  /// The documents of an archive, each with the place that keeps it.
  package var documents: [Outline] = []
  /// The record's status as forms name it.
  package let status: String
  /// The published style that holds for the record, under the publication's name.
  package let style: (name: String, json: [UInt8])?
}

extension Publications {
  /// The kind of record whose style a publication of this name is; `nil` for other names.
  package static func styledKind(of name: String) -> String? {
    name.wholeMatch(of: #/[0-9]{6}:STYLE-(invoice|settlement|archive|statement)/#)
      .map { String($0.1) }
  }
}

extension Session {
  /// Opens a record under a use, and finds its style.
  package func layoutSource(of asset: AssetID, under use: AssetID) async throws -> LayoutSource {
    let opened = try await ledger.contents(
      of: asset, under: use, by: identity, timeMs: clock.nowMs())
    let status: String
    let region: String
    if asset.namespace == InvoiceContract.name {
      let invoice = try ledger.invoiceState(opened.value.value)
      status = Schema.label(ofStatus: "\(invoice.status)", of: InvoiceState.protoMessageName)
      region = invoice.facts.region
    } else {
      let record = BuiltinContracts.record(opened.value.value, in: asset.namespace)
      let label = record.map {
        Schema.label(ofStatus: $0.statusName, of: type(of: $0).protoMessageName)
      }
      status = (label ?? "") + (record?.alerts.isEmpty == false ? " 检测未通过" : "")
      region = String(asset.key.prefix(6))
    }
    return LayoutSource(
      files: opened.files.map(\.bytes), documents: opened.documentOutlines, status: status,
      style: try await style(of: asset.namespace, in: region))
  }

  /// The style in force today of the region, or else of its city, or else of its province.
  func style(
    of kind: String, in region: String
  ) async throws -> (name: String, json: [UInt8])? {
    let assets = [region, region.prefix(4) + "00", region.prefix(2) + "0000"].map {
      Publications.asset("\($0):STYLE-\(kind)")
    }
    var seen: Set<AssetID> = []
    for asset in assets where seen.insert(asset).inserted {
      guard let state = try await ledger.record(asset).record as? PublicationState,
        state.status == .inForce, state.facts.sort == .style, state.facts.fromDate <= today.number,
        state.facts.untilDate == 0 || today.number <= state.facts.untilDate,
        let json = try await ledger.documents(of: asset, state.head).first
      else { continue }
      return (asset.key, json)
    }
    return nil
  }
}

internal import Cryptography
internal import Foundation
internal import SwiftProtobuf
internal import Wire

/// The payload of an envelope, taken apart. Nothing of it is checked yet.
package struct FabricTransaction: Sendable {
  package static let configurationType: UInt32 = 1
  package static let callType: UInt32 = 3

  /// Both headers as they were signed.
  package let rawHeader: [UInt8]
  package let header: FabricChannelHeader
  package let creator: FabricSignatureHeader
  package let data: [UInt8]
  /// Empty unless it calls a chaincode.
  package private(set) var action: FabricActionPayload = FabricActionPayload()
  package private(set) var response: FabricResponsePayload = FabricResponsePayload()
  /// The function, then its arguments.
  package private(set) var arguments: [[UInt8]] = []
  private var proposalHash: [UInt8] = []

  package init(payload bytes: [UInt8]) throws(ForeignFault) {
    let payload = try FabricPayload(foreign: bytes)
    rawHeader = payload.header.octets
    let headers = try FabricHeader(foreign: rawHeader)
    header = try FabricChannelHeader(foreign: headers.channelHeader.octets)
    creator = try FabricSignatureHeader(foreign: headers.signatureHeader.octets)
    data = payload.data.octets
    guard header.type == Self.callType else { return }
    let actions = try FabricActions(foreign: data).actions
    guard actions.count == 1 else {
      throw ForeignFault(.malformed, "a transaction has \(actions.count) actions")
    }
    action = try FabricActionPayload(foreign: actions[0].data.octets)
    response = try FabricResponsePayload(foreign: action.endorsed.response.octets)
    arguments = try FabricProposalPayload(foreign: action.proposal.octets).invocation.call.input
      .arguments.map(\.octets)
    proposalHash = sha256(
      headers.channelHeader.octets + headers.signatureHeader.octets + action.proposal.octets)
  }

  /// Whether the endorsers answered this very proposal.
  var answersProposal: Bool { response.proposalHash.octets == proposalHash }

  /// The id that follows from nonce and creator.
  package static func id(of creator: FabricSignatureHeader) -> String {
    sha256(creator.nonce.octets + creator.creator.octets).hex
  }

  /// The chaincode's answer as JSON, or else as it is.
  package var answer: ForeignValue { ForeignValue(payload: response.action.response.payload) }

  /// The keys that it read and found in a chaincode's state, private ones by their hashes.
  package func reads(in chaincode: String) -> [FabricResults.Read] {
    namespaces(chaincode).flatMap { $0.keys.reads + $0.collections.flatMap(\.keys.reads) }
      .filter(\.hasVersion)
  }

  package func writes(in chaincode: String) -> [FabricResults.Write] {
    namespaces(chaincode).flatMap { $0.keys.writes + $0.collections.flatMap(\.keys.writes) }
  }

  /// Whether it writes in the state of any chaincode.
  package var hasEffect: Bool {
    response.action.results.namespaces.contains { !writes(in: $0.name).isEmpty }
  }

  func scans(in chaincode: String) -> [FabricResults.Scan] {
    namespaces(chaincode).flatMap(\.keys.scans)
  }

  /// The newest version among `reads`, as a place.
  func newestRead(in chaincode: String) throws(ForeignFault) -> UInt64? {
    try reads(in: chaincode).map { (read) throws(ForeignFault) in
      try ProvenEvent.version(block: read.version.block, place: read.version.transaction)
    }.max()
  }

  func namespaces(_ name: String) -> [FabricResults.Namespace] {
    response.action.results.namespaces.filter { $0.name == name }
  }

  /// The items of its event that a rule asks for; none if it has no such event.
  func items(for rule: TrustRoot.Collected) throws(ForeignFault) -> [ForeignValue] {
    guard response.action.event.name == rule.event else { return [] }
    let event = ForeignValue(payload: response.action.event.payload)
    guard
      let items = try rule.each?.filled(from: event).elements ?? (rule.each == nil ? [event] : nil)
    else { throw ForeignFault(.mapping, "each of \(rule.type) is not a list") }
    return items
  }
}

extension ForeignValue {
  fileprivate init(payload: Data) { self = Self(json: payload.octets) ?? .bytes(payload.octets) }

  /// As an argument of a chaincode's function.
  package var argument: [UInt8] { self == .null ? [] : content }
}

package func sha256(_ bytes: [UInt8]) -> [UInt8] { NISTSuite().hash(bytes.span).bytes }

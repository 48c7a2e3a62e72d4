internal import Clocks
internal import ForeignChains
internal import Foundation
internal import GatewayKit
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

// New records beside those that this project's chain has stored already.

extension ForeignChainGateway {
  /// Queues the next invoices that earlier routers stored with their whole evidence. Each is shared
  /// again if that evidence holds other records.
  func findStoredInvoices(under trust: Trust) async throws {
    let (searched, records) = backlog.withLock { ($0.searched, $0.records) }
    guard searched < .max, trust.root.mayProveSeveral, records.count < Self.setAsideMax / 2 else {
      return
    }
    guard let (keys, last) = try await home.storedInvoices(after: searched) else {
      return try await write([.searched(.max)], sync: false)
    }
    let places = keys.compactMap { DocumentKey($0)?.place }.filter { records[$0.position] == nil }
    let queued = places.map { place -> Journal.Change in
      var aside = WireGatewaySetAside()
      aside.id.origin = trust.terms.place
      aside.id.key = "\(place)"
      aside.sinceMs = clock.nowMs()
      aside.quiet = true
      aside.again = true
      return .record(place, aside)
    }
    try await write(queued + [.searched(last)], sync: false)
  }

  /// The fault of a record whose business key another event has used for other facts.
  /// - Returns: `nil` if it only repeats that event.
  func contradiction(in id: DocumentID, at place: EventPlace, under trust: Trust) async throws
    -> ForeignFault?
  {
    guard let rival = try await home.rival(of: id), let first = DocumentKey(rival.key)?.place,
      first.position != place.position
    else { return nil }
    let fault = ForeignFault(
      .twoFacts, "\(id.origin)/\(rival.key) has the same key, and says something else")
    guard rival.agrees else { return fault }
    let firstID = try DocumentID(origin: id.origin, key: rival.key)
    guard let own = try await substance(of: id, at: place, under: trust),
      let other = try await substance(of: firstID, at: first, under: trust)
    else { return nil }
    return own == other ? nil : fault
  }

  /// Fabric answers only with a record's newest file, so the one that was given counts first.
  /// - Returns: `nil` if the trust root in force no longer proves the event.
  private func substance(of id: DocumentID, at place: EventPlace, under trust: Trust) async throws
    -> [UInt8]?
  {
    if let given = memory.withLock({ $0.given[id] }) { return given.substance }
    if let noted = try await journal.entry(of: id)?.substance, !noted.isEmpty {
      return noted.octets
    }
    guard place.block >= trust.root.firstBlock ?? 1,
      let event = try await events(in: place.block, under: trust)
        .first(where: { $0.place.position == place.position }),
      case .success(let document?) = try await examine(event, under: trust).document
    else { return nil }
    return document.substance
  }
}

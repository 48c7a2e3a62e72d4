/// How a record travels to other chains, as its contract declares it.
public struct RecordRoute: Hashable, Sendable {
  /// The type of the packet that carries the record as it is now.
  public let messageType: String
  /// The place that a ground's region must contain.
  public let place: String
  /// Whether the record counts. The contents of one that ended stay at home.
  public let isInForce: Bool

  /// - Returns: `nil` if records of this kind are not forwarded.
  public init?(_ record: any Recorded, named name: String) {
    guard let route = Self.types.lazy.compactMap({ $0.route(of: record, named: name) }).first else {
      return nil
    }
    self = route
  }

  /// The same for a channel with these types of messages.
  package init?(_ record: any Recorded, named name: String, over types: [String]) {
    let all = Self.types.compactMap { $0.route(of: record, named: name) }
    guard let route = all.last(where: { types.contains($0.messageType) }) ?? all.first else {
      return nil
    }
    self = route
  }

  fileprivate init(messageType: String, place: String, isInForce: Bool) {
    (self.messageType, self.place, self.isInForce) = (messageType, place, isInForce)
  }

  /// The namespaces of records that can be forwarded, by what registers and grounds call the kind.
  public static let namespaces = Dictionary(types.map { $0.kind }) { first, _ in first }

  /// The types of packets that carry records.
  public static let messageTypes = types.map { $0.name }

  private static let types = RelayContract.messageTypes.compactMap { $0 as? any Routing.Type }
}

private protocol Routing: Sendable {
  static var name: String { get }
  static var kind: (name: String, namespace: String) { get }
  static func route(of record: any Recorded, named name: String) -> RecordRoute?
}

extension RecordMessage: Routing {
  static var kind: (name: String, namespace: String) { (Kind.records.name, Kind.records.namespace) }

  static func route(of record: any Recorded, named name: String) -> RecordRoute? {
    guard let record = record as? State, Kind.carries(record), Kind.tells(record) else {
      return nil
    }
    return RecordRoute(
      messageType: Kind.name, place: Kind.place(of: record, named: name),
      isInForce: Kind.records.isInForce(record))
  }
}

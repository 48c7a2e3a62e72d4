/// A router's answer to `/v1/status`. Nothing in it is proven.
///
/// A field is optional if the router may not know it yet, or if an earlier release lacks it.
/// - Source: docs/spec/21-routers.md, "News".
package struct RouterReport: Codable, Sendable {
  package struct Channel: Codable, Sendable {
    package var channel: String
    /// The name of the chain at the other end.
    package var chain: String?
    package var sent: UInt64?
    package var unsettled: Int?
    package var received: UInt64?
    package var linkedRouters: Int?
    package var routers: Int?
    package var why: String
    /// Set if the channel stands for another cause than the other end's silence.
    package var stall: String?
    /// Changes of records that the other chain has not acknowledged, sent or not.
    package var waiting: UInt64?
    /// Changes of records that the other chain has refused, and that are tried again.
    package var failing: UInt64?
    package var news: News?

    package init(_ channel: String, why: String) {
      self.channel = channel
      self.why = why
    }
  }

  /// The bridge to a system without a chain, or to a foreign chain.
  package struct Gateway: Codable, Sendable {
    package var channel: String
    package var system: String
    package var lanes: [Lane]
    /// Each node of a foreign chain that is away or behind, in words.
    package var unusableNodes: [String]?
    package var news: News?

    package init(_ channel: String, system: String, lanes: [Lane]) {
      self.channel = channel
      self.system = system
      self.lanes = lanes
    }
  }

  /// One direction of a gateway. Counts are absent while its outbox cannot be read.
  package struct Lane: Codable, Sendable {
    package var from: String
    package var to: String
    /// Documents that ever came from the source.
    package var carried: UInt64?
    /// Documents that are not delivered yet.
    package var waiting: Int?
    /// Documents that are delivered and not decided yet.
    package var pending: Int?
    /// Documents whose source was not told their outcome yet.
    package var underWay: Int?
    /// Documents that ever had no effect.
    package var failures: UInt64?
    package var newestFailures: [String] = []
    /// How many of the kept failures have which code.
    package var codes: [String: Int] = [:]
    /// Whether the source has answered since the router started.
    package var reached: Bool?
    /// The party that the lane waits for, and the cause.
    package var why: String?
    package var sinceMs: UInt64?
    /// Documents that wait apart from the lane.
    package var setAside: Int?
    package var oldestSetAside: [String]?

    package init(from: String, to: String) {
      self.from = from
      self.to = to
    }
  }

  /// The ages of the router's news from a channel's other end.
  package struct News: Codable, Sendable {
    /// The other end, and the age of all that has come from it.
    package var origin: Origin
    /// The time since its last good answer, which may have been empty.
    package var heardAgoMs: UInt64?
    package var isClosed: Bool = false
    /// Whether its router says that no node of its chain is ready.
    package var isHalted: Bool = false
    /// The chains whose records it passes on as a hub.
    package var behind: [Origin] = []

    package init(_ origin: Origin, heardAgoMs: UInt64?) {
      self.origin = origin
      self.heardAgoMs = heardAgoMs
    }
  }

  /// A chain or system from which records come.
  package struct Origin: Codable, Hashable, Sendable {
    /// Its id, in hexadecimal digits.
    package var chain: String
    package var name: String
    /// All changes there that are older than this have arrived. Absent if that is unknown.
    package var ageMs: UInt64?

    package init(chain: String, name: String, ageMs: UInt64?) {
      self.chain = chain
      self.name = name
      self.ageMs = ageMs
    }

    /// The same after some more time. The age stays unknown if either part is.
    package func aged(by ms: UInt64?) -> Origin {
      Origin(chain: chain, name: name, ageMs: ageMs.later(by: ms))
    }
  }

  package var name: String
  package var chain: String
  package var chainID: String?
  /// The time since the router started.
  package var upMs: UInt64?
  package var channels: [Channel] = []
  package var gateways: [Gateway]?
  /// The conditions that stop its work, and those that soon would.
  package var unmet: [String]?
  /// The reports of the other chains' routers on work that waits there.
  package var heard: [WaitingWork]?

  package init(of name: String, chain: String) {
    self.name = name
    self.chain = chain
  }
}

extension UInt64? {
  /// The sum of two ages. Other programs report them, so it saturates.
  package func later(by ms: UInt64?) -> UInt64? {
    guard let age = self, let ms else { return nil }
    return age + Swift.min(ms, .max - age)
  }
}

package import ForeignChains
package import GatewayKit

/// The nodes of one kind of foreign chain. Each answer is checked against the trust root.
///
/// Methods throw a `ForeignFault` for what they do not believe, or a `GatewayFault`.
package protocol ForeignChain: Sendable {
  /// What it needs to prove one event.
  associatedtype Subject: Sendable

  /// The number of the newest block.
  func height(under root: TrustRoot) async throws -> UInt64
  /// The events of a block that the mapping collects, in the order of their places.
  func events(in block: UInt64, under root: TrustRoot) async throws -> [ForeignEvent<Subject>]
  func evidence(for event: ForeignEvent<Subject>, under root: TrustRoot) async throws -> [UInt8]
  /// The bytes that belong to an event's record, however little of it can be read.
  /// - Parameter evidence: `nil` if there is none.
  func clues(to event: ForeignEvent<Subject>, evidence: [UInt8]?, under root: TrustRoot)
    -> [[UInt8]]
  /// Finds out what became of a call, or else signs its next transaction. It sends nothing.
  /// - Parameter earlier: The last attempt that may have been sent.
  func prepare(_ call: ForeignCall, after earlier: WireGatewayAttempt?, under root: TrustRoot)
    async throws -> CallStep
  /// Sends an attempt that is in the journal, and waits for its block.
  /// - Returns: `nil` if it lost against another transaction, and must be prepared again.
  func send(_ attempt: WireGatewayAttempt, of call: ForeignCall, under root: TrustRoot)
    async throws -> GatewayOutcome?
  /// Each node that is away or behind.
  var troubles: [String] { get }
  func close() async
}

/// The next step of a call that is executed at most once.
package enum CallStep: Sendable {
  case decided(GatewayOutcome)
  case send(WireGatewayAttempt)
}

/// An event that a rule of the mapping collects.
package struct ForeignEvent<Subject: Sendable>: Sendable {
  package let place: EventPlace
  /// The id of its transaction.
  package let transaction: String
  package let subject: Subject

  package init(at place: EventPlace, in transaction: String, _ subject: Subject) {
    self.place = place
    self.transaction = transaction
    self.subject = subject
  }
}

/// Where an event is. Written out, it is the key of its document and the cursor after that.
package struct EventPlace: Hashable, Comparable, Sendable, CustomStringConvertible {
  private let numbers: [UInt64]

  package var block: UInt64 { numbers[1] }
  var round: UInt64 { numbers[0] }
  var item: Int { Int(clamping: numbers[3]) }
  package var rule: Int { Int(clamping: numbers[4]) }
  /// Whether it stands for all items of an event, because they cannot be told apart.
  var isWholeEvent: Bool { numbers[3] == FabricHint.wholeEvent }
  /// The same place in every round.
  var position: EventPlace { EventPlace(round: 0, self) }

  /// - Parameter item: The index of a log in its receipt, or of an item in its event.
  package init(_ root: TrustRoot, block: UInt64, transaction: Int, item: Int, rule: Int) {
    numbers = [UInt64(root.round ?? 1), block] + [transaction, item, rule].map { UInt64($0) }
  }

  init(round: UInt64, _ other: EventPlace) { numbers = [round] + other.numbers.dropFirst() }

  init?(_ text: String) {
    numbers = text.split(separator: ":").compactMap { UInt64($0) }
    guard numbers.count == 5, block <= UInt32.max, description == text else { return nil }
  }

  package var description: String { numbers.map { "\($0)" }.joined(separator: ":") }

  package static func < (left: EventPlace, right: EventPlace) -> Bool {
    left.numbers.lexicographicallyPrecedes(right.numbers)
  }
}

/// The key of a record's document. The chain answers an id only once, so each try has its own.
struct DocumentKey: CustomStringConvertible {
  private static let again: Substring = "again"

  let place: EventPlace
  /// Whether it replaces the content of a stored invoice.
  var isAgain: Bool = false
  /// The number of earlier tries that the chain refused.
  var refusals: UInt32 = 0

  var description: String {
    "\(place)" + (isAgain ? ".\(Self.again)" : "") + (refusals == 0 ? "" : ".\(refusals)")
  }
}

extension DocumentKey {
  init?(_ text: String) {
    let parts = text.split(separator: ".")
    guard let place = parts.first.flatMap({ EventPlace(String($0)) }) else { return nil }
    self.init(
      place: place, isAgain: parts.contains(Self.again),
      refusals: parts.last.flatMap { UInt16($0) }.map(UInt32.init) ?? 0)
    guard description == text else { return nil }
  }
}

extension Array where Element: Sendable {
  /// Transforms a few elements at a time, and keeps their order.
  package func mapInParallel<Value: Sendable>(
    width: Int = 16, _ transform: @escaping @Sendable (Element) async throws -> Value
  ) async -> [Result<Value, any Error>] {
    await withTaskGroup(of: (Int, Result<Value, any Error>).self) { tasks in
      var results: [(Int, Result<Value, any Error>)] = []
      for (index, element) in enumerated() {
        if index >= width, let done = await tasks.next() { results.append(done) }
        tasks.addTask {
          do { return (index, .success(try await transform(element))) } catch {
            return (index, .failure(error))
          }
        }
      }
      for await done in tasks { results.append(done) }
      return results.sorted { $0.0 < $1.0 }.map(\.1)
    }
  }
}

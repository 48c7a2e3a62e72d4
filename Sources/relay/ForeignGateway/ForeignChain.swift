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
  /// Has a call executed at most once.
  /// - Parameters:
  ///   - earlier: The last attempt that `keep` was given.
  ///   - keep: Makes an attempt durable. It is called before that is sent.
  func submit(
    _ call: ForeignCall, after earlier: WireGatewayAttempt?, under root: TrustRoot,
    keep: (WireGatewayAttempt) async throws -> Void
  ) async throws -> GatewayOutcome
  func close() async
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
  var rule: Int { Int(clamping: numbers[4]) }

  /// - Parameter item: The index of a log in its receipt, or of an item in its event.
  package init(_ root: TrustRoot, block: UInt64, transaction: Int, item: Int, rule: Int) {
    numbers = [UInt64(root.round ?? 1), block] + [transaction, item, rule].map { UInt64($0) }
  }

  init?(_ text: String) {
    numbers = text.split(separator: ":").compactMap { UInt64($0) }
    guard numbers.count == 5, block <= UInt32.max, description == text else { return nil }
  }

  package var description: String { numbers.map { "\($0)" }.joined(separator: ":") }

  package static func < (left: EventPlace, right: EventPlace) -> Bool {
    left.numbers.lexicographicallyPrecedes(right.numbers)
  }
}

extension Array where Element: Sendable {
  /// Transforms a few elements at a time, and keeps their order.
  package func mapInParallel<Value: Sendable>(
    _ transform: @escaping @Sendable (Element) async throws -> Value
  ) async -> [Result<Value, any Error>] {
    let width = 16
    return await withTaskGroup(of: (Int, Result<Value, any Error>).self) { tasks in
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

internal import HTTPServer
internal import LedgerModel
internal import Wire

/// What a stream of submissions has under way: bytes go in, portions of transactions go to the
/// node, and their answers come out in the order of the transactions.
///
/// Pure: `SubmissionStream` reads, submits and writes.
struct SubmissionWindow {
  /// Transactions that the node judges together.
  struct Portion {
    let number: Int
    let transactions: [[UInt8]]
  }

  /// Portions under way at once.
  static let portionsMax = 32
  /// A portion ends before this size, so that it has fewer calls than a request may have.
  static let portionBytes = 128 * 1_024

  private enum Slot {
    case waiting(byteCount: Int)
    case answered([UInt8])

    var byteCount: Int {
      switch self {
      case .waiting(let byteCount): byteCount
      case .answered(let bytes): bytes.count
      }
    }
  }

  private let transactionBytes: Int
  private var reader: ListReader
  /// A whole transaction that did not fit into the portion before.
  private var leftOver: [UInt8]?
  /// Portions whose answers are not written yet, oldest first.
  private var slots: [Slot] = []
  /// The number of the oldest.
  private var first = 0
  /// Whether the newest answers had a transaction that was executed for the first time. Other
  /// streams have one portion under way, so that a stranger gains nothing over single requests.
  private var isProductive = false
  private var hasAllBytes = false
  private var isClosed = false

  /// - Parameter transactionBytes: Most bytes of a transaction.
  init(transactionBytes: Int) {
    self.transactionBytes = transactionBytes
    reader = ListReader(limit: transactionBytes)
  }

  /// Bytes of transactions and answers in memory.
  var byteCount: Int { reader.byteCount + (leftOver?.count ?? 0) + slotBytes }
  /// Whether more should be read now. There is always room to complete the next transaction.
  var hasRoom: Bool { reader.byteCount < transactionBytes + Self.portionBytes }
  /// Whether the node owes no answer.
  var isIdle: Bool { slots.isEmpty }
  /// Whether the last answer is written.
  var isDone: Bool { isClosed && isIdle }

  private var slotBytes: Int { slots.reduce(0) { $0 + $1.byteCount } }

  mutating func receive(_ bytes: some Collection<UInt8>) {
    if !isClosed { reader.append(bytes) }
  }

  /// The client sends no more.
  mutating func receiveEnd() { hasAllBytes = true }

  /// Takes no further transaction; those under way are still answered.
  /// - Parameter problem: The answer to the next transaction, if that has begun to arrive.
  mutating func close(_ problem: Problem? = nil) {
    let hasBegun = reader.byteCount > 0 || leftOver != nil
    (isClosed, leftOver, reader) = (true, nil, ListReader(limit: transactionBytes))
    guard let problem, hasBegun else { return }
    var answer = WireSubmissionAnswer()
    answer.problem = WireProblem(problem)
    slots.append(.answered(Self.encoded([answer])))
  }

  /// What has arrived, if there is a whole transaction and another portion may be under way.
  /// - Parameter onlyAlone: Whether the node has no place for one beside others of this stream.
  mutating func nextPortion(onlyAlone: Bool = false) -> Portion? {
    guard !isClosed, slots.count < (isProductive && !onlyAlone ? Self.portionsMax : 1),
      slotBytes < transactionBytes, let oldest = nextOrClose()
    else { return nil }
    var (transactions, bytes) = ([oldest], oldest.count)
    // A fault is met again at the beginning of the next portion.
    while transactions.count < Limits.transactionsPerRequest, let next = try? reader.next() {
      guard bytes + next.count <= Self.portionBytes else {
        leftOver = next
        break
      }
      transactions.append(next)
      bytes += next.count
    }
    slots.append(.waiting(byteCount: bytes))
    return Portion(number: first + slots.count - 1, transactions: transactions)
  }

  /// Keeps the answers of a portion until those before are written.
  mutating func finish(_ number: Int, with answers: [WireSubmissionAnswer]) {
    isProductive = answers.contains { answer in
      guard case .executed(let executed) = answer.outcome else { return false }
      return !executed.repeatedSubmission
    }
    slots[number - first] = .answered(Self.encoded(answers))
  }

  /// The encoded answers to write next. They count until `dropAnswers`.
  var answers: [UInt8]? {
    if case .answered(let bytes) = slots.first { bytes } else { nil }
  }

  mutating func dropAnswers() {
    slots.removeFirst()
    first += 1
  }

  /// The next whole transaction; closes the window if none can follow.
  private mutating func nextOrClose() -> [UInt8]? {
    if let transaction = leftOver.take() { return transaction }
    do {
      if let transaction = try reader.next() { return transaction }
      guard hasAllBytes else { return nil }
      close(.malformedBody("Submissions", reason: "cut off"))
    } catch {
      switch error {
      case .tooLarge: close(.tooLarge("over \(transactionBytes) bytes", limit: transactionBytes))
      case .malformed: close(.malformedBody("Submissions", reason: "not a list of transactions"))
      }
    }
    return nil
  }

  private static func encoded(_ answers: [WireSubmissionAnswer]) -> [UInt8] {
    var response = WireSubmissionsResponse()
    response.answers = answers
    return response.encoded
  }
}

/// The bounds of a projection. Tests lower the variable ones to reach them with few rows.
struct Limits {
  /// With a prefix, a name must fit the 63 bytes that PostgreSQL keeps.
  static let nameBytes = 48
  /// An index entry of PostgreSQL must fit a third of a page.
  static let valueBytes = 1_024
  /// The writer is held while a text is indexed.
  static let textBytes = 1 << 20
  /// Bounds the memory in which a database parses a statement.
  static let rowsPerStatement = 256
  /// Filters and words of one search; SQLite limits the depth of expressions.
  static let conditions = 100
  /// More grams of a search hardly narrow it further.
  static let searchedGrams = 32
  /// Bounds the memory of one answer.
  static let hits = 100_000
  /// PostgreSQL takes a client for lost if it pauses so long within a transaction.
  static let pause: Duration = .seconds(5)
  /// A writer leaves the queue of a lock after this time, and joins it again if it is alive. So
  /// lost writers do not get the lock one after the other. Autovacuum yields after one second.
  static let lockTime: Duration = .seconds(2)
  /// How long after a commit its outcome is asked for.
  static let inquiryTime: Duration = .seconds(20)
  /// An unused connection to PostgreSQL is closed after this time.
  static let idleTime: Duration = .seconds(10)
  /// A server that has not cancelled a statement this long after its time counts as silent.
  static let grace: Duration = .seconds(1)
  /// Totals stand below a list, which should not wait for them.
  static let totalsTime: Duration = .milliseconds(500)

  /// The index pages of the newest segment should stay few.
  var rowsPerSegment: Int64 = 32_768
  /// With so many matches in a segment, reading it in order soon fills a page of hits.
  var commonValueRows = 1_024
  /// With so many matching texts, reading rows in order is cheaper than collecting the texts.
  var commonTextRows = 20_000
  /// How long a search may take, waiting for a connection included.
  var searchTime = Duration.seconds(5)
}

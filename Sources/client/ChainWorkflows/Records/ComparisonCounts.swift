package import Wording

/// The counts of a check. It says "agree" only of what it compared.
package struct ComparisonCounts: Encodable, Equatable, Sendable {
  package var agree: Int
  package var differ: Int
  package var notCompared: Int

  package init(agree: Int = 0, differ: Int = 0, notCompared: Int = 0) {
    self.agree = agree
    self.differ = differ
    self.notCompared = notCompared
  }

  package var words: Words { "\(agree) agree, \(differ) differ, \(notCompared) not compared" }
}

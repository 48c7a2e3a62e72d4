internal import Clocks
package import Documents
package import LedgerClient
package import Logging
package import NetworkLayout
package import Workflows

package typealias Rules = DeskConfiguration.Rules

/// All that rules and followers know of the program around them. A desk hands in its home, its
/// database and the machine's clock; a test hands in memory.
package struct FlowContext: Sendable {
  let session: Session
  /// Knows the dialects of the member's configuration.
  let invoices: InvoiceParser
  let places: any PlaceStore
  let todos: TodoList
  let finder: any RecordFinder
  let logger: Logger
  /// Rules of the program itself, whose jobs share the to-do list.
  package var furtherRules: [Rule] = []
  /// Jobs that are done side by side, so that their calls share blocks.
  package var jobsAtOnce: Int = 8
  private let currentRules: @Sendable () -> Rules

  package init(
    _ session: Session, invoices: InvoiceParser, places: any PlaceStore, todos: TodoList,
    finder: any RecordFinder, logger: Logger, rules: @escaping @Sendable () -> Rules
  ) {
    self.session = session
    self.invoices = invoices
    self.places = places
    self.todos = todos
    self.finder = finder
    self.logger = logger
    currentRules = rules
  }

  /// The rules in force, which a manager may change at any time.
  var rules: Rules { currentRules() }
  var ledger: RemoteLedger { session.ledger }
  var identity: Identity { session.identity }
  var clock: ProgramClock { session.clock }

  /// The followers that the rules ask for. After a change of the rules, end them and ask again.
  package var followers: [Follower] {
    let rules = rules
    return adopting(rules) + businessFollowers(rules)
      + Flow.all.filter { rules.runs($0.name) }.flatMap { $0.followers(self) }
  }
}

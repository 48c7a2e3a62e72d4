import GatewayKit
import Synchronization
import Wire

/// This project's chain, as far as a gateway to a foreign chain asks it.
final class MemoryHome: DepositingChain {
  struct State {
    var terms: WireChannelRecord
    var facts: SourceFacts
    var kept: [[UInt8]] = []
    var rivals: [DocumentID: RivalDocument] = [:]
  }

  let state: Mutex<State>

  init(_ terms: WireChannelRecord, _ facts: SourceFacts) {
    state = Mutex(State(terms: terms, facts: facts))
  }

  func terms() -> WireChannelRecord { state.withLock { $0.terms } }
  func facts(of document: GatewayDocument) -> SourceFacts { state.withLock { $0.facts } }
  func rival(of id: DocumentID) -> RivalDocument? { state.withLock { $0.rivals[id] } }
  func storedInvoices(after sequence: UInt64) -> (keys: [String], last: UInt64)? { nil }

  func keep(_ evidence: [UInt8], for recipient: String) -> [UInt64] {
    state.withLock { state in
      state.kept.append(evidence)
      return [UInt64(state.kept.count)]
    }
  }
}

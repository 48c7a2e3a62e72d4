internal import ArgumentParser
internal import BuiltinContracts
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wording
internal import Workflows

struct ListWaiting: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "waiting",
    abstract: "Lists all that waits at the routers, each with its cause and its way on.")

  @OptionGroup var routers: RouterOptions

  @Flag(help: .json) var json: Bool = false

  private struct Row: Encodable {
    var router: String
    var channel: String
    var kind: WaitingWork.Kind
    var record: String?
    var count: Int
    var since: String?
    var cause: Words
    var remedy: Words

    init(_ work: WaitingWork, at router: String) {
      self.router = router
      channel = work.channel
      kind = work.kind
      record = work.record
      count = work.count
      since = work.sinceMs.map(isoTime)
      cause = work.words
      remedy = work.remedy
    }

    var cells: [Words] {
      let several: Words =
        switch kind {
        case .heldThere: "records: \(count)"
        case .underWay, .closed: "further changes: \(count)"
        default: "packets: \(count)"
        }
      let what: Words = record.map { "\($0)" } ?? several
      return ["\(router)", "\(channel)", what, "\(since ?? "")", cause, remedy]
    }
  }

  func run() async throws {
    var rows: [Row] = []
    var silent: [Words] = []
    do {
      for home in try routers.homes() {
        let router = try RouterConfiguration(home: home)
        do { rows += try await ask(router) } catch {
          silent.append(RouterStatus.words(error, of: router.name, at: router.statusURL))
        }
      }
    } catch {
      throw Failure(error)
    }
    if json {
      try Terminal.json(rows)
    } else if !rows.isEmpty {
      let header: [Words] = ["ROUTER", "CHANNEL", "WHAT WAITS", "WAITS SINCE", "CAUSE", "WAY ON"]
      Terminal.print(table: [header] + rows.map(\.cells))
    } else if silent.isEmpty {
      Terminal.print("nothing waits")
    }
    if let first = silent.first { throw Failure.unreachable(first) }
  }

  private func ask(_ router: RouterConfiguration) async throws -> [Row] {
    let connection = try NodeConnection(healthAt: router.statusURL, timeout: .seconds(10))
    let answer: Result<[UInt8], ClientFault>
    do { answer = .success(try await connection.routerWaiting()) } catch {
      answer = .failure(error)
    }
    await connection.close()
    let all = try JSONDecoder().decode([WaitingWork].self, from: Data(answer.get()))
    return all.map { Row($0, at: router.name) }
  }
}

extension WaitingWork {
  var words: Words {
    let failure = RelayFailure.allCases.first { "\($0)" == cause }
    let known = failure?.words ?? Words(finished: cause ?? "")
    return switch kind {
    case .underWay: "under way, or the channel has no room"
    case .closed: "this chain has closed the channel"
    case .closedThere: "the other chain has closed the channel, as its router says"
    case .heldThere: "the other chain cannot pass them on, as its router says: \(known)"
    case .unsettled: "the other end has not shown their outcome yet"
    case .failed, .stalled, .setAside: known
    }
  }

  fileprivate var remedy: Words {
    switch kind {
    case .underWay: "nothing to do"
    case .unsettled: "if it lasts, ask the other end's operators: no packet ends without their word"
    case .closed: "it goes on after 'yilian channel open \(channel)', also to a successor"
    case .closedThere, .heldThere: "ask that chain's operators"
    case .stalled: "remove the cause; it goes on by itself"
    case .setAside: "remove the cause, and run 'yilian router retry'"
    case .failed:
      cause.flatMap(BuiltinContracts.code).map { code in
        "on the other chain: \(Words(remedy: code.remedy, of: code.name)); then "
          + "'yilian router retry'"
      } ?? "remove the cause, and run 'yilian router retry'"
    }
  }
}

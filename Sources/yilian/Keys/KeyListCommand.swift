internal import ArgumentParser
internal import Cryptography
internal import LedgerClient
internal import Wording
internal import Workflows

extension KeyCommand {
  struct List: LedgerCommand {
    static let configuration = CommandConfiguration(
      commandName: "list",
      abstract: "Lists the keys that a chain has registered with their ages, proven.",
      discussion: "The exit code is 1 if a key that is not suspended is due for rotation.")

    private static let dayMs: UInt64 = 24 * 3_600_000

    @OptionGroup var connection: ConnectionOptions

    @Option(help: "A channel whose routers of the other chain count too. Repeat it for others.")
    var channel: [String] = []

    @Option(help: "Days for which a key may be used.")
    var maxAgeDays: UInt16 = 365

    @Option(help: "Days before the end of that time from which a key is due.")
    var warnDays: UInt16 = 30

    @Flag(help: .json) var json = false

    struct View: Encodable {
      enum Status: String, Encodable {
        case good, due, overdue, suspended
      }

      var name: String
      var role: KeyHolder.Role
      var signingKey: String
      var registered: String
      var ageDays: UInt64
      /// The end of its time, or of its member's validity if that is earlier.
      var rotateBy: String
      var status: Status
    }

    func run(on ledger: RemoteLedger) async throws {
      let holders = try await ledger.keyHolders(channels: channel)
      let views = zip(holders, try await ledger.registrationTimes(of: holders)).map(view)
      if json { try Terminal.json(views) } else { show(views) }
      let due = views.filter { $0.status == .due || $0.status == .overdue }
      guard due.isEmpty else {
        throw Failure.refused("rotate the keys of \(due.map(\.name).joined(separator: ", "))")
      }
    }

    private func view(_ holder: KeyHolder, sinceMs: UInt64) -> View {
      let now = nowMs()
      let since = min(sinceMs, now)
      let end = min(since + UInt64(maxAgeDays) * Self.dayMs, holder.validUntilMs ?? .max)
      let status: View.Status =
        holder.isSuspended
        ? .suspended
        : end <= now ? .overdue : end <= now + UInt64(warnDays) * Self.dayMs ? .due : .good
      return View(
        name: holder.name, role: holder.role, signingKey: holder.keys[0].hex,
        registered: isoTime(sinceMs), ageDays: (now - since) / Self.dayMs,
        rotateBy: isoTime(end), status: status)
    }

    private func show(_ views: [View]) {
      var rows: [[Words]] = [["HOLDER", "ROLE", "KEY", "REGISTERED", "ROTATE BY", "STATUS"]]
      for view in views {
        rows.append([
          "\(view.name)", Self.label(view.role), "\(view.signingKey.prefix(16))…",
          "\(view.registered.prefix(10))", "\(view.rotateBy.prefix(10))", Self.label(view.status),
        ])
      }
      Terminal.print(table: rows)
    }

    private static func label(_ role: KeyHolder.Role) -> Words {
      switch role {
      case .validator: "validator"
      case .observer: "observer"
      case .member: "member"
      case .router: "router"
      }
    }

    private static func label(_ status: View.Status) -> Words {
      switch status {
      case .good: "active"
      case .due: "rotate soon"
      case .overdue: "rotate now"
      case .suspended: "suspended"
      }
    }
  }
}

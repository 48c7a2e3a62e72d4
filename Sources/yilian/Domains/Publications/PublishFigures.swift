internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Wording
internal import Workflows

// Figures of publications, without a line of JSON.

struct SetThreshold: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "threshold",
    abstract: "Sets a limit of a rule, or the warning line of an aid identity (阈值).")

  @OptionGroup var name: RecordName<Publications>
  @Argument(help: "The rule's code, or the identity, such as 低保.")
  var code: String
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The first day on which it holds, yyyymmdd.")
  var from: UInt32
  @Option(help: "The amount at which the threshold lies, in yuan.")
  var most: Yuan
  @OptionGroup var staff: StaffOption
  @OptionGroup var options: CallOptions

  func run(in session: Session) async throws {
    var term = PublicationTerm()
    term.fromDate = from
    term.threshold.most = most.fen
    try await options.change(
      name.record,
      by: session.naming(staff.person, in: session.set(term, for: code, in: name.record)),
      in: session,
      done: "set \(code) of \(name.record)")
  }
}

struct SetBenefit: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "benefit", abstract: "Sets a benefit of a policy that has one ratio (待遇).",
    discussion: "For several tiers, use 'publication items'.")

  @OptionGroup var name: RecordName<Publications>
  @Argument(help: "The benefit's code, such as 310.")
  var code: String
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The first day on which it holds, yyyymmdd.")
  var from: UInt32
  @Option(help: "The deductible (起付线), in yuan.")
  var deductible: Yuan
  @Option(help: "The part that the fund pays above it, in percent.")
  var ratio: Percent
  @Option(help: "The most that it pays (封顶线), in yuan. (default: no limit)")
  var cap: Yuan?
  @OptionGroup var staff: StaffOption
  @OptionGroup var options: CallOptions

  func run(in session: Session) async throws {
    var tier = PublicationTier()
    tier.ratioBp = ratio.bp
    var term = PublicationTerm()
    term.fromDate = from
    term.benefit.deductibleFen = deductible.fen
    term.benefit.tiers = [tier]
    term.benefit.capFen = cap?.fen ?? 0
    try term.benefit.checkUnits()
    try await options.change(
      name.record,
      by: session.naming(staff.person, in: session.set(term, for: code, in: name.record)),
      in: session,
      done: "set \(code) of \(name.record)")
  }
}

struct PublishShares: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "shares",
    abstract: "Publishes a plan with the sources that share a gap, and their ratios (分担比例).",
    discussion: "It holds once another member runs 'yilian publication approve NAME'.")

  @OptionGroup var name: RecordName<Publications>
  @Argument(help: "Each as SOURCE=PERCENT, such as province=50. The last takes the odd fen.")
  var shares: [String]
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The title (标题).")
  var title: String
  @Option(help: "The first day on which it holds, yyyymmdd.")
  var from: UInt32
  @Option(help: "The last day, yyyymmdd. (default: no end)")
  var until: UInt32 = 0
  @OptionGroup var staff: StaffOption
  @OptionGroup var options: CallOptions

  func run(in session: Session) async throws {
    let document = try GapShares(shares.map(Self.share)).document()
    let plan = try await session.publish(
      name.record, PublicationFacts(.plan, title: title, document: "", from: from, until: until),
      documents: [document], by: staff.person ?? "")
    try await options.change(name.record, by: plan, in: session, done: "published \(name.record)")
  }

  private static func share(_ text: String) throws -> GapShares.Share {
    let parts = text.split(separator: "=").map(String.init)
    guard parts.count == 2, let ratio = Percent(argument: parts[1]) else {
      throw Failure.usage("the share is '\(text)': write SOURCE=PERCENT, with two decimals at most")
    }
    return GapShares.Share(source: parts[0], ratioBp: ratio.bp)
  }
}

/// A ratio on the command line: 0 to 100, with two decimals at most.
struct Percent: ExpressibleByArgument {
  /// In 0.01 %.
  let bp: UInt32

  init?(argument: String) {
    guard let hundredths = Fen(yuan: argument)?.rawValue, 0...10_000 ~= hundredths else {
      return nil
    }
    bp = UInt32(hundredths)
  }
}

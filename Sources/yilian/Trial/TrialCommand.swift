internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

struct TrialCommand: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "trial",
    abstract: "Starts two provinces, a finance chain and the national chain, with a sample month.",
    discussion: """
      Creates the network unless the folder has one, and starts it. Then it writes last month's \
      invented invoices, settlements and applications to DIR/sample, and hands them in as \
      hospitals and patients would. The flows do the rest. Some further claims are reviewed and \
      paid, so that every queue has work. Running it again records nothing twice.
      """)

  private static let usualVisits: Int = 35
  private static let possibleVisits: ClosedRange<Int> = 25...5_000

  @Option(
    name: .customLong("dir"), help: "The network's folder. (default: YILIAN_DIR, or else nation)")
  var folder: String?

  @Option(help: "A JSON file that describes the chains and members, like network/nation.json.")
  var manifest: String = "network/nation.json"

  @Option(help: "Port of the first node's client API; the others follow.")
  var basePort: Int = 7_100

  @Option(
    help: "The month's visits to hospitals: 25 to 5000. (default: 35, or as many as the folder has)"
  )
  var visits: Int?

  @Option(help: "The protocol version: a trial pays claims, so only the newest is accepted.")
  var rulesVersion: UInt64?

  @Flag(
    help: """
      Changes nothing: every new chain has all the stricter rules that this once turned on.
      """)
  var allSafeguards: Bool = false

  /// Unlike other commands, it does not look for a bureau in the folder of the packages' services.
  var dir: String { folder ?? FolderOption.inEnvironment ?? "nation" }

  func validate() throws {
    guard let visits, !Self.possibleVisits.contains(visits) else { return }
    throw ValidationError("--visits is \(visits): use 25 to 5000.")
  }

  func run() async throws {
    let isNew = !ChainsFolder(dir).isPresent
    if isNew {
      let installed = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
        .deletingLastPathComponent().appending(path: "../share/yilian/\(manifest)").path
      guard let manifest = [manifest, installed].first(where: FileManager.default.fileExists) else {
        throw ValidationError(
          "There is no \(manifest): run this in the source folder, or give --manifest.")
      }
      do { try requireNewestRules(in: manifest) } catch { throw Failure(error) }
      Terminal.progress("creating the chains and linking them")
      try await Terminal.quietly {
        try await perform("network create", "--manifest", manifest, "--base-port", "\(basePort)")
      }
    }
    let (month, sample) = try sampleMonth()
    let bureau = TrialBureau(of: month, in: dir)
    if isNew { try bureau.addAuditor() }
    try await Terminal.quietly { try await perform("network start") }
    for chain in ["hainan", "beijing"] { try await requireUpgraded(chain) }
    Terminal.progress("handing in last month's invoices, settlements and applications")
    try await Terminal.quietly { try await load(month, through: sample) }
    Terminal.progress("reviewing and paying some claims")
    var summary: Words?
    do { summary = try await bureau.prepare() } catch  where !isNew {
      // Its users may have changed the chains so that the further claims cannot go on.
      Terminal.error("warning: no further claims are paid: \(Failure(error).reason)")
    }
    Terminal.progress("")
    Terminal.print(summary ?? "Ready, with invented data.")
    try bureau.printWaysIn()
  }

  /// Last month, and the folder of its files. The visits' days depend on their number, so a month
  /// that the folder has already keeps its number.
  private func sampleMonth() throws -> (month: SampleMonth, sample: URL) {
    let day = today()
    let asked = SampleMonth(before: day, visits: visits ?? Self.usualVisits)
    let sample = URL(filePath: dir).appending(path: "sample/\(asked.firstDay.number / 100)")
    let invoices = try? FileManager.default.contentsOfDirectory(atPath: sample.path + "/invoices")
    let written = invoices?.count { $0.hasSuffix(".xml") } ?? 0
    guard Self.possibleVisits.contains(written) else { return (asked, sample) }
    if let visits, visits != written {
      throw Failure.usage(
        "--visits is \(visits), but \(dir) has \(written): leave it out, or choose another --dir")
    }
    return (SampleMonth(before: day, visits: written), sample)
  }

  private func requireNewestRules(in manifest: String) throws {
    let newest = BuiltinContracts.rules.newest
    let chains = try ChainsManifest(file: URL(filePath: manifest)).chains
    let named = [rulesVersion].compactMap(\.self) + chains.compactMap(\.rulesVersion)
    guard let other = named.first(where: { $0 != newest }) else { return }
    throw Failure.usage(
      "the protocol version is \(other), and a trial pays claims under version \(newest): "
        + "leave out --rules-version, and rulesVersion in the manifest")
  }

  /// Writes the month's files to a folder, and hands them in.
  private func load(_ month: SampleMonth, through sample: URL) async throws {
    func file(_ name: String, _ text: String) throws -> String {
      let url = sample.appending(path: name)
      // The ledger refuses another file for an invoice that an earlier release has recorded.
      if name.hasSuffix(".xml"), FileManager.default.fileExists(atPath: url.path) {
        return url.path
      }
      try Files.write(Array(text.utf8), to: url)
      return url.path
    }
    let catalogue = try file("catalogue.csv", SampleMonth.catalogue)
    let policy = try file("policy.csv", SampleMonth.policy)
    var applications: [String] = []
    for visit in month.visits {
      _ = try file("invoices/\(visit.number).xml", visit.invoice)
      _ = try visit.settlement.map { try file("settlements/\(visit.number).json", $0) }
      guard let application = visit.application else { continue }
      applications.append(try file("applications/\(visit.number).json", application))
    }
    let further = SampleClaims.cases(of: month).map(\.visit)
    for visit in further + [month.tourVisit] {
      _ = try file("further/invoices/\(visit.number).xml", visit.invoice)
    }
    let furtherApplications = try SampleClaims.cases(of: month).filter(\.isOfBeijing).map(\.visit)
      .map {
        try file("further/applications/\($0.number).json", $0.application ?? "")
      }
    let patients = month.applicants + (further + [month.tourVisit]).map(\.patient)
    for (chain, region) in [("hainan", "460000"), ("beijing", "110000")] {
      let (codes, terms) = ("\(region):ML", "\(region):DY")
      let publish = "publication publish --from 20250101"
      try await perform("\(publish) --sort catalogue --title 医保目录", codes, on: chain)
      try await perform("publication items --class-b 10", codes, catalogue, on: chain)
      try await perform("\(publish) --sort policy --title 门诊待遇", terms, on: chain)
      try await perform("publication items", terms, policy, on: chain)
      for name in [codes, terms] { try await approve(name, on: chain) }
      try await withThrowingDiscardingTaskGroup { tasks in
        for patient in patients where patient.region.prefix(2) == region.prefix(2) {
          tasks.addTask { try await enrol(patient, on: chain) }
        }
      }
    }
    try await perform(
      "invoice import", sample.path + "/further/invoices", sample.path + "/invoices", on: "finance")
    try await perform("settlement import", sample.path + "/settlements", on: "hainan")
    for application in furtherApplications + applications {
      try await perform("application send", application, on: "national")
    }
  }

  /// An earlier release may have made the folder's chains.
  private func requireUpgraded(_ chain: String) async throws {
    let folder = URL(filePath: dir).appending(path: chain).path
    try await withLedger(ConnectionOptions.parse(["--dir", folder])) {
      try await $0.requireUpgraded()
    }
  }

  /// A reviewer approves a publication that waits.
  private func approve(_ name: String, on chain: String) async throws {
    let folder = URL(filePath: dir).appending(path: chain).path
    try await withLedger(ConnectionOptions.parse(["--dir", folder])) { ledger in
      // A later change is for the trial's users to decide.
      guard let record = try await ledger.record(Publications.asset(name)).record,
        record.statusName == "proposed"
      else { return }
      try await perform(
        "publication approve --as review-1 --operator staff:R1 --based-on \(record.head.version)",
        name, on: chain)
    }
  }

  /// A registrar proposes the enrolment, and a reviewer confirms it.
  private func enrol(_ patient: SampleMonth.Patient, on chain: String) async throws {
    let handler = "--operator staff:H1"
    let reviewer = "--as review-1 --operator staff:R1"
    let (owner, entry) = ("--person \(patient.identityNumber)", "enrolment CB-\(patient.phone)")
    let region = "\(owner) --place \(patient.region)"
    do {
      try await perform(
        "account open \(region) --insurance \(patient.insurance) --name \(patient.name)", on: chain)
      try await perform(
        "account set \(entry) \(region) --scope \(patient.insurance) --from 20250101 \(handler)",
        on: chain)
      try await perform("account confirm \(entry) \(owner) \(reviewer)", on: chain)
    } catch let failure as Failure where "\(failure)".contains("record.conflict") {
      // An earlier run has made the account.
    }
  }

  /// Runs another command of this program on the network, or on one of its chains.
  private func perform(_ words: String, _ arguments: String..., on chain: String = "") async throws
  {
    let folder = chain.isEmpty ? dir : URL(filePath: dir).appending(path: chain).path
    let line = words.split(separator: " ").map(String.init) + arguments + ["--dir", folder]
    guard var command = try Yilian.parseAsRoot(line) as? any AsyncParsableCommand else { return }
    try await command.run()
  }
}

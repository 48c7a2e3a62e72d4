internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

/// The work of a trial's bureaus before its user comes, and the tour at Hainan's desk.
struct TrialBureau: Sendable {
  private static let auditor: String = "auditor"

  private let month: SampleMonth
  private let folder: ChainsFolder
  private let dir: String

  init(of month: SampleMonth, in dir: String) {
    (self.month, self.dir, folder) = (month, dir, ChainsFolder(dir))
  }

  private var home: URL { folder.chain("hainan").home(of: "desk-insurance") }
  private var auditorPassword: URL {
    URL(filePath: dir + "/hainan/desk-insurance/auditor-password")
  }
  private var paidVisit: SampleMonth.Visit? {
    SampleClaims.cases(of: month).first { $0.stage == .paid }?.visit
  }
  private var period: UInt32 { month.firstDay.number / 100 }

  /// Takes the further claims to their stages, once for each month.
  /// - Returns: A sentence about them as they stand now.
  func prepare() async throws -> Words {
    let cases = SampleClaims.cases(of: month)
    let isDone = TrialTour.read(in: home)?.month == period
    async let remote = countPaid(
      cases.filter(\.isOfBeijing), on: "beijing", "110000", advancing: !isDone)
    async let local = countPaid(
      cases.filter { !$0.isOfBeijing }, on: "hainan", "460000", advancing: !isDone)
    let paid = try await remote + local
    var stopped = 0
    if let paidVisit, try await TrialCounter(home: home).stopsAgain(paidVisit) { stopped = 1 }
    if !isDone { try tour.write(in: home) }
    let others = cases.count - paid + month.visits.count { $0.course == .claimed }
    return "Ready, with invented data: \(paid) claims paid, \(others) more handed in, "
      + "\(stopped) double claim stopped."
  }

  /// Adds a person who reads records, proofs and the network, and changes nothing.
  func addAuditor() throws {
    let secret = try DeskOperator.add(
      Self.auditor, roles: [Self.auditor], isProgram: false, home: home)
    try Files.replace(key: Array("\(secret)\n".utf8), at: auditorPassword)
  }

  func printWaysIn() throws {
    let desk = try DeskConfiguration(home: home)
    let page = desk.url + (TrialTour.read(in: home) == nil ? "" : "/trial")
    let password = URL(filePath: dir + "/hainan/desk-insurance/first-password")
    Terminal.print("Open", "\(page) as admin, with the password in \(password.relativePath)")
    if FileManager.default.fileExists(atPath: auditorPassword.path) {
      Terminal.print(
        "Auditor",
        "\(desk.url) as \(Self.auditor), with the password in \(auditorPassword.relativePath)")
    }
    if let patient = paidVisit?.patient, let address = desk.patientPage?.address {
      Terminal.print(
        "Patient",
        "\(address) as \(patient.name), \(patient.identityNumber), \(patient.phone), "
          + "code \(StandInSMS.code)"
      )
    }
    Terminal.print("Logins", "all others are listed by '\(StartHint.command(dir: dir))'")
  }

  private var tour: TrialTour {
    let (visit, patient) = (month.tourVisit, month.tourVisit.patient)
    return TrialTour(
      month: period, persons: [TrialTour.login] + SampleClaims.reviewers + [Funds.recorder],
      bankKey: "../keys/bank.key",
      papers: [
        "invoice": visit.key, "person": patient.identityNumber, "name": patient.name,
        "insurance": patient.insurance, "region": patient.region,
        "account": patient.account,
        "payingAccount": SampleClaims.payingAccount,
      ])
  }

  private func connection(to chain: String) throws -> ConnectionOptions {
    try ConnectionOptions.parse(["--dir", URL(filePath: dir).appending(path: chain).path])
  }

  private func countPaid(
    _ cases: [SampleClaims.Case], on chain: String, _ region: String, advancing: Bool
  ) async throws -> Int {
    var paid = 0
    try await withLedger(connection(to: chain)) { ledger in
      var claims: [(name: String, sample: SampleClaims.Case)] = []
      for sample in cases { claims.append((try await name(of: sample), sample)) }
      if advancing {
        for (name, sample) in claims where !sample.isOfBeijing {
          guard try await ledger.record(Claims.asset(name)).record == nil else { continue }
          try await TrialCounter(home: home).make(name, of: sample.visit)
        }
        try await SampleClaims(
          in: folder.chain(chain), on: ledger, batchPrefix: "\(region):PF\(period)"
        )
        .advance(claims)
      }
      for (name, _) in claims {
        let claim = try await ledger.record(Claims.asset(name)).record as? ClaimState
        if claim?.status == .paid { paid += 1 }
      }
    }
    return paid
  }

  /// The national chain knows the name that an application's claim gets.
  private func name(of sample: SampleClaims.Case) async throws -> String {
    var name = "460000:LX\(sample.visit.number)"
    guard sample.isOfBeijing else { return name }
    try await connection(to: "national").act(as: Claims.recorder) { session in
      let outbox = try await ApplicationOutbox(in: session, over: [])
      name = try await outbox.progress(of: "YD-\(sample.visit.number)")?.claim ?? name
    }
    return name
  }
}

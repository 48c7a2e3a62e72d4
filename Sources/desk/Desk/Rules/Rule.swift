internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Workflows

/// One thing that a rule has to do.
struct Job: Codable, Hashable, Sendable {
  /// The detail that names the member who waits for a job.
  static let asker = "member"

  /// The name of its `Rule`.
  let rule: String
  /// The records that it is about, each as `NAMESPACE/KEY`.
  let records: [String]
  /// What else the rule, or the person who decides, must know.
  let details: [String: String]

  init(_ rule: Rule, _ assets: [AssetID], details: [String: String] = [:]) {
    (self.rule, records, self.details) = (rule.name, assets.map { "\($0)" }, details)
  }

  var assets: [AssetID] { records.compactMap { AssetID(named: $0) } }
}

/// Work that the desk does for its member. What it may not or cannot do waits for a person.
struct Rule: Sendable {
  static let all = [adopt, index] + ofDomains + Flow.all.flatMap(\.rules)

  /// Its field in `rules`.
  let name: String
  /// The role of operators who see its jobs, and decide on them.
  let role: DeskOperator.Role
  /// Whether the desk tries a failed job again by itself. It does not where each try is an opening.
  let retries: Bool
  /// Whether the desk may do a job unasked.
  let isAutomatic: @Sendable (Rules) -> Bool
  /// Whether a job still needs doing.
  let isDue: @Sendable (Desk, Job) async throws -> Bool
  let perform: @Sendable (Desk, Job) async throws -> Void
  /// Tells the member who waits for a job that it is declined; `nil` if nobody waits. It throws if
  /// the job must stay on the list.
  var decline: (@Sendable (Desk, Job) async throws -> Void)?
  /// Takes the place of `perform` when a person asks for another try.
  var insist: (@Sendable (Desk, Job) async throws -> Void)?

  static func of(_ job: Job) -> Rule? { all.first { $0.name == job.rule } }
}

extension Desk {
  /// Does a job if its rule allows that. Otherwise, or if the job fails, it joins the to-do list
  /// and holds up no other.
  /// - Throws: What is no fault of this job, such as a node that does not answer.
  func follow(_ job: Job) async throws {
    guard let rule = Rule.of(job) else { return try await todos.remove(job) }
    var problem: Problem?
    do {
      guard try await isDue(job, by: rule) else { return try await todos.remove(job) }
      if rule.isAutomatic(rules.current) {
        try await rule.perform(self, job)
        logger.info("followed a rule", metadata: ["rule": "\(job.rule)", "for": "\(job.records)"])
        return try await todos.remove(job)
      }
    } catch {
      guard let cause = Problem(ofOneJob: error) else { throw error }
      problem = cause
    }
    if let decline = rule.decline, todos.exceedsShare(job) { return try await decline(self, job) }
    guard try await !todos.add(job, problem) else { return }
    // The follower waits for room, unless a rival could stop it that way with jobs nobody wants.
    if rule.retries { throw Problem.todosFull }
    logger.warning("to-do list full", metadata: ["rule": "\(job.rule)", "for": "\(job.records)"])
  }

  func isDue(_ job: Job, by rule: Rule) async throws -> Bool {
    do { return try await rule.isDue(self, job) } catch let fault as LedgerClientFault
      where fault.isNotPermitted
    {
      return false
    }
  }

  /// Retries what failed, and drops what was done elsewhere or is too late.
  func reviewTodos(of rule: Rule) async {
    for job in todos.takeReviews(of: rule) {
      // After a failure here the job has its next review.
      if rule.retries {
        try? await follow(job)
      } else if (try? await isDue(job, by: rule)) == false {
        try? await todos.remove(job)
      }
    }
  }
}

extension Problem {
  /// - Returns: `nil` if the error would meet other jobs too, or passes by itself.
  fileprivate init?(ofOneJob error: any Error) {
    if let fault = error as? LedgerClientFault {
      guard fault.isOfOneJob else { return nil }
      self.init(fault: fault)
    } else {
      guard let problem = Problem(error), problem.retryAfter == nil else { return nil }
      self = problem
    }
  }
}

extension LedgerClientFault {
  /// Whether other jobs may succeed all the same.
  var isOfOneJob: Bool {
    if case .refused(let code, _, _, _) = self, code.hasPrefix("transaction.") { return false }
    return isOfOneRecord && !isLie || isNotPermitted
  }
}

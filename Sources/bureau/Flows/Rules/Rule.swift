internal import LedgerClient
internal import LedgerModel
internal import Logging
package import NetworkLayout
internal import Workflows

/// Work that the desk does for its member. What it may not or cannot do waits for a person.
package struct Rule: Sendable {
  package typealias Action = @Sendable (FlowContext, Job) async throws -> Void

  package static let all: [Rule] = [adopt] + ofBusiness + Flow.all.flatMap(\.rules)

  /// Its field in `rules`.
  package let name: String
  /// The role of operators who see its jobs, and decide on them.
  package let role: DeskOperator.Role
  /// Whether the desk tries a failed job again by itself. It does not where each try is an opening.
  package let retries: Bool
  /// Whether the desk may do a job unasked.
  let isAutomatic: @Sendable (Rules) -> Bool
  /// Whether a job still needs doing.
  let isDue: @Sendable (FlowContext, Job) async throws -> Bool
  let perform: Action
  /// Tells the member who waits for a job that it is declined; `nil` if nobody waits. It throws if
  /// the job must stay on the list.
  let decline: Action?
  /// Takes the place of `perform` when a person asks for another try.
  let insist: Action?

  package init(
    name: String, role: DeskOperator.Role, retries: Bool,
    isAutomatic: @escaping @Sendable (Rules) -> Bool,
    isDue: @escaping @Sendable (FlowContext, Job) async throws -> Bool, perform: @escaping Action,
    decline: Action? = nil, insist: Action? = nil
  ) {
    self.name = name
    self.role = role
    self.retries = retries
    self.isAutomatic = isAutomatic
    self.isDue = isDue
    self.perform = perform
    self.decline = decline
    self.insist = insist
  }
}

/// A person's decision on a to-do.
package enum TodoDecision: String, Sendable { case perform, decline }

extension FlowContext {
  package var allRules: [Rule] { Rule.all + furtherRules }

  package func rule(of job: Job) -> Rule? { allRules.first { $0.name == job.rule } }

  /// Does a job if its rule allows that. Otherwise, or if the job fails, it joins the to-do list
  /// and holds up no other.
  /// - Throws: What is no fault of this job, such as a node that does not answer.
  package func follow(_ job: Job) async throws {
    try await follow(job, isReview: false)
  }

  /// - Parameter isReview: Whether the job is from the list, on which a person may decline it.
  private func follow(_ job: Job, isReview: Bool) async throws {
    guard let rule = rule(of: job) else { return try await todos.remove(job) }
    var obstacle: Obstacle?
    do {
      guard try await isDue(job, by: rule) else { return try await todos.remove(job) }
      if rule.isAutomatic(rules) {
        try await rule.perform(self, job)
        logger.info("followed a rule", metadata: ["rule": "\(job.rule)", "for": "\(job.records)"])
        return try await todos.remove(job)
      }
    } catch {
      guard let cause = Obstacle(ofOneJob: error) else { throw error }
      obstacle = cause
    }
    if isReview, todos[job.id] == nil { return }
    if let decline = rule.decline, todos.exceedsShare(job) { return try await decline(self, job) }
    guard try await !todos.add(job, obstacle) else { return }
    // The follower waits for room, unless a rival could stop it that way with jobs nobody wants.
    if rule.retries { throw Obstacle.todosFull }
    logger.warning("to-do list full", metadata: ["rule": "\(job.rule)", "for": "\(job.records)"])
  }

  /// Carries out a decision, and takes the job off the list.
  /// - Returns: Whether the job still needed it.
  @discardableResult
  package func decide(_ decision: TodoDecision, on job: Job) async throws -> Bool {
    do {
      guard let rule = rule(of: job), try await isDue(job, by: rule) else {
        try await todos.remove(job)
        return false
      }
      switch decision {
      case .perform: try await (rule.insist ?? rule.perform)(self, job)
      case .decline: try await rule.decline?(self, job)
      }
    } catch let obstacle as Obstacle where obstacle.isTurnedOff && decision == .decline {}
    try await todos.remove(job)
    return true
  }

  private func isDue(_ job: Job, by rule: Rule) async throws -> Bool {
    do { return try await rule.isDue(self, job) } catch let fault as LedgerClientFault
      where fault.isNotPermitted
    {
      return false
    }
  }

  /// Retries what failed, and drops what was done elsewhere or is too late.
  package func reviewTodos(of rule: Rule) async {
    for job in todos.takeReviews(of: rule) where todos[job.id] != nil {
      // After a failure here the job has its next review.
      if rule.retries {
        try? await follow(job, isReview: true)
      } else if (try? await isDue(job, by: rule)) == false {
        try? await todos.remove(job)
      }
    }
  }
}

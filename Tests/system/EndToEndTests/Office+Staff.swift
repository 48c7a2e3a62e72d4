import Foundation
import Testing

// The steps that take two people, as the members of genesis/fund.json take them.
extension Office {
  static let handler: String = staff("insurance")
  static let treasurer: String = staff("treasurer")

  /// The options by which a member's one person acts. The member's name is the staff number.
  static func staff(_ member: String) -> String { "--as \(member) --operator staff:\(member)" }

  /// The command by which a member takes a step on the version that a record has now.
  func seen(_ kind: String, _ step: String, _ name: String, by member: String) async throws
    -> String
  {
    let shown = try await done("\(kind) show \(name) --facts")
    let version = try #require(shown.firstMatch(of: /version (\d+)/), "\(shown)").1
    return "\(kind) \(step) \(name) --based-on \(version) \(Self.staff(member))"
  }

  /// Publishes a policy or a catalogue, and has it approved.
  func publish(_ name: String, sort: String, items: String, approver: String = "review-1")
    async throws
  {
    try await done(
      "publication publish \(name) --sort \(sort) --title 标题 --from 20250101 \(Self.handler)")
    try await done("publication items \(name) \(items) \(Self.handler)")
    try await done(seen("publication", "approve", name, by: approver))
  }

  /// Opens a person's account, with an enrolment from 2023 on.
  func enrol(_ person: String, insurance: String, place: String) async throws {
    let entry = "enrolment CB-1 --person \(person)"
    try await done("account open --person \(person) --place \(place)")
    try await done(
      "account set \(entry) --place \(place) --scope \(insurance) --from 20230101 \(Self.handler)")
    try await done("account confirm \(entry) \(Self.staff("review-1"))")
  }

  /// Makes a claim for an allowance, up to the confirmation of its basis.
  func assessAllowance(_ claim: String, by agency: String, fen: Int) async throws {
    let line = """
      {"name": "\(claim)", "person": "X1", "facts": {"business": "ALLOWANCE", \
      "agency": "\(agency)", "insurance": "310", "date": 20251009, "askedFen": \(fen), \
      "basis": "filing/\(claim)"}}
      """
    try write("claim.jsonl", [line])
    for step in ["import @claim.jsonl", "accept \(claim)", "assess \(claim)"] {
      try await done("claim \(step) \(Self.handler)")
    }
    try await done(seen("claim", "confirm-basis", claim, by: "review-1"))
  }

  /// Two members type a claim's payee.
  func namePayee(of claim: String, _ options: String) async throws {
    for member in ["insurance", "review-1"] {
      try await done("claim payee \(claim) \(options) \(Self.staff(member))")
    }
  }

  /// Takes an assessed claim through its two reviews.
  func review(claim: String) async throws {
    try await done(seen("claim", "review", claim, by: "review-1"))
    try await done(seen("claim", "approve", claim, by: "review-2"))
  }

  /// Takes a generated batch through its three reviews.
  func approve(batch: String) async throws {
    try await done("fund accept \(batch) \(Self.treasurer)")
    for (number, step) in zip(1..., ["review", "recheck", "approve"]) {
      try await done(seen("fund", step, batch, by: "review-\(number)"))
    }
  }
}

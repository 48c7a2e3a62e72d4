internal import Foundation
internal import HTTPServer
internal import Logging
internal import NetworkLayout

// A manager says which person stands behind a login. Logins are made on the desk's machine only.
extension Desk {
  private static let staffFields: JSON = ["operator": .string, "staff": .string]

  static let staffRoutes: [Route] = [
    Route(
      method: "GET", path: "/v1/staff", name: "staff",
      summary: "The operators with their staff numbers; an empty one is none.",
      roles: .only(.manager), answer: .shape(["operators": .array(.shape(staffFields))])
    ) { desk, _ in
      let all = try await blocking { DeskOperator.all(home: desk.home) }
      return WebResponse([
        "operators": .list(
          all.map { ["operator": .text($0.name), "staff": .text($0.staff ?? "")] })
      ])
    },
    Route(
      method: "POST", path: "/v1/staff", name: "assignStaff",
      summary: "Assigns a staff number to an operator; an empty one removes it.",
      roles: .only(.manager), body: .fields(staffFields), answer: .shape(staffFields)
    ) { try await $0.assignStaff($1) },
  ]

  private func assignStaff(_ call: Call) async throws -> WebResponse {
    let name = try call.text("operator")
    guard let staff = call.fields["staff"]?.text, staff.isEmpty || DeskOperator.isStaffNumber(staff)
    else {
      throw Problem.invalid(
        "staff", call.fields["staff"] ?? "",
        remedy: "give up to 32 letters, digits, dashes or underscores")
    }
    try await blocking {
      guard let user = DeskOperator.all(home: self.home).first(where: { $0.name == name }) else {
        throw Problem.invalid("operator", .text(name), remedy: "name one that GET /v1/staff lists")
      }
      try user.write(staff: staff, home: self.home)
      self.readOperators()
    }
    logger.notice(
      "staff number assigned",
      metadata: ["operator": "\(call.user.name)", "of": "\(name)", "staff": "\(staff)"])
    return WebResponse(["operator": .text(name), "staff": .text(staff)])
  }
}

internal import HTTPServer
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Workflows

extension Desk {
  func confirmStaff(_ call: Call) async throws -> WebResponse {
    let id = try call.text("id")
    let waits = try await logins.change { rows in
      let all = try rows.operators()
      guard var hold = try rows.loginHold(), id == LoginHold.id(of: all) else {
        throw Problem(
          "desk.no_change", status: 409, field: "id", value: id,
          remedy: "this change was decided or replaced: read the list again")
      }
      guard hold.confirmedList == id, let first = all.first(where: { $0.name == hold.confirmedBy })
      else {
        (hold.confirmedBy, hold.confirmedList) = (call.user.name, id)
        try rows.store(hold)
        return true
      }
      guard first.allNumbers.isDisjoint(with: call.user.allNumbers) else {
        throw Problem(
          "desk.same_manager", status: 409, field: "operator", value: call.user.name,
          remedy: "you have confirmed this list: another manager must confirm it too")
      }
      try rows.releaseLogins()
      return false
    }
    log(waits ? "staff list confirmed" : "staff list confirmed, logins unlocked", call)
    return WebResponse(["waits": .flag(waits)])
  }
}

extension StateRows {
  /// The list that a manager confirms; `nil` if no login is locked.
  func restoredList() throws -> JSON? {
    guard let hold = try loginHold() else { return nil }
    let id = LoginHold.id(of: try operators())
    return [
      "id": .text(id), "confirmedBy": .text(hold.confirmedList == id ? hold.confirmedBy ?? "" : ""),
    ]
  }
}

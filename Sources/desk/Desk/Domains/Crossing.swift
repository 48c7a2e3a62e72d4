internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Workflows

extension Step {
  /// The same step, which with a `channel` has effect on both chains or on neither.
  var crossing: Step {
    guard ["lock", "unlock", "post", "unpost"].contains(method.name) else { return self }
    var step = self
    step.fields += [("channel", .string), ("recipient", .string)]
    step.workflow = { [name = method.name] desk, call, asset in
      guard call.fields["channel"] ?? call.fields["recipient"] != nil else {
        if case .post(_, let posting) = try call.act(name) {
          try await desk.session.requireUpgraded(toPost: posting, on: asset)
        }
        return nil
      }
      try call.user.need([[RelayContract.sender]])
      return try await desk.cross(call.act(name), asset, call)
    }
    return step
  }
}

extension Call {
  fileprivate func act(_ method: String) throws -> InvoiceAct {
    let (lock, post) = (try read(InvoiceLock.self), try read(InvoicePost.self))
    return switch method {
    case "lock": .lock(purpose: lock.purpose, expiresMs: lock.expiresMs)
    case "post": .post(fen: post.amountFen, posting: post.postingID)
    case "unpost": .unpost(posting: post.postingID)
    default: .unlock
    }
  }
}

extension Desk {
  /// Without a recipient, the packet goes to the member who sent the copy over this channel.
  fileprivate func cross(_ act: InvoiceAct, _ asset: AssetID, _ call: Call) async throws -> Plan {
    let channel = try call.text("channel")
    try Problem.check(name: channel, of: "channel")
    guard let value = try await ledger.value(of: asset).fact else {
      throw Problem.absent(asset.key)
    }
    let invoice = try ledger.invoiceState(value.value)
    let sender =
      call.fields["recipient"] == nil
      ? try await session.sender(of: invoice.head.origin, over: channel) : nil
    var crossing = Crossing(over: channel, to: try sender ?? call.text("recipient"))
    crossing.fitsChannel = true
    return try await session.act(
      act, on: (invoice.facts.code, invoice.facts.number), over: crossing)
  }
}

internal import BuiltinContracts
internal import Flows
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Step {
  /// `addReader` and `removeReader` of an invoice, which with a `channel` tell the other chain.
  var tellingGrants: Step {
    guard ["addReader", "removeReader"].contains(method.name) else { return self }
    let type = method.name == "addReader" ? "invoice.authorise" : "invoice.revoke"
    return telling(type) { desk, call, crossing in
      let invoice = AssetID(namespace: InvoiceContract.name, key: call.key)
      _ = try await desk.session(for: call).tellGrants(
        of: call.text("member"), for: invoice, over: crossing)
    } invoice: { _, call in
      call.key
    }
  }

  /// The steps that end a settlement, which with a `channel` revoke its upload.
  var revokingUpload: Step {
    guard ["revoke", "refund", "void"].contains(method.name) else { return self }
    return telling("settlement.revoke") { desk, call, crossing in
      _ = try await desk.session(for: call).revokeUpload(of: call.key, over: crossing)
    } invoice: { desk, call in
      try await desk.partner(ofSettlement: call.key)
    }
  }

  /// The step with an optional `channel`, which is checked before the step and told after it.
  private func telling(
    _ type: String, _ tell: @escaping @Sendable (Desk, Call, Crossing) async throws -> Void,
    invoice: @escaping @Sendable (Desk, Call) async throws -> String
  ) -> Step {
    let crossing: @Sendable (Desk, Call) async throws -> Crossing? = { desk, call in
      guard call.fields["channel"] ?? call.fields["recipient"] != nil else { return nil }
      return try await desk.crossing(of: call, about: invoice(desk, call), carrying: type)
    }
    var step = self
    step.fields += [("channel", .string), ("recipient", .string)]
    step.workflow = { [workflow] desk, call, asset in
      _ = try await crossing(desk, call)
      return try await workflow(desk, call, asset)
    }
    step.finish = { desk, call in
      if let crossing = try await crossing(desk, call) { try await tell(desk, call, crossing) }
    }
    return step
  }
}

extension Desk {
  static let uploadRoute: Route = Route(
    method: "POST", path: "/v1/settlement/{key}/upload", name: "settlementUpload",
    summary:
      "Reserves the fund's share on the chain that recorded the invoice; with `revoke` frees it.",
    roles: [[InvoiceContract.reimburser]],
    body: .fields(["channel": .string, "recipient": .string, "revoke": .boolean]),
    answer: .shape(receiptFields + ["already": .boolean]), once: .answer
  ) { desk, call in
    let revokes = call.fields["revoke"] == true
    let crossing = try await desk.crossing(
      of: call, about: desk.partner(ofSettlement: call.key),
      carrying: revokes ? "settlement.revoke" : "settlement.upload")
    let plan = try await desk.session.upload(settlement: call.key, revokes: revokes, over: crossing)
    return try await desk.answer(call, submitting: desk.session.sign(plan))
  }

  fileprivate func partner(ofSettlement name: String) async throws -> String {
    guard let settlement = try await ledger.record(Settlements.asset(name)).record else {
      throw Problem.absent(name)
    }
    return (settlement as? SettlementState)?.partner ?? ""
  }

  /// Without a recipient, the packet goes to the member who sent the invoice's copy.
  fileprivate func crossing(of call: Call, about invoice: String, carrying type: String)
    async throws -> Crossing
  {
    try call.user.need([[RelayContract.sender]])
    let channel = try call.text("channel")
    try Problem.check(name: channel, of: "channel")
    var sender: String?
    if call.fields["recipient"] == nil {
      sender = rules.current[.finance].flatMap { $0.channel == channel ? $0.member : nil }
      if sender == nil, let asset = AssetID(named: "\(InvoiceContract.name)/\(invoice)"),
        let head = try await ledger.record(asset).record?.head
      {
        sender = try await session.sender(of: head.origin, over: channel)
      }
    }
    var crossing = Crossing(over: channel, to: try sender ?? call.text("recipient"))
    crossing.fitsChannel = true
    try await session.check(crossing, carries: type)
    return crossing
  }
}

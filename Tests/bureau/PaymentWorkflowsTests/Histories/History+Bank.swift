import BuiltinContracts
import ChainWorkflows
import Clocks
import Documents
import LedgerClient
import LedgerModel
import PaymentWorkflows
import RecordWorkflows
import SwiftProtobuf
import TestSupport
import Wire
import Wording

@testable import MemoryNation

// The bank. `teller` gets files as packets on the bank's chain, and `bank` gets them by hand and
// reports on the province's chain.
extension History {
  func bankSteps() throws -> [Step] {
    let files = world.carried.enumerated().map { number, carried in
      Step(member: "bank", label: "takes file \(number) of \(carried.batch)") { [self] in
        if rules > 1, canary != .bankSkipsFile {
          let bank = network["bank"]
          try await bank.submit(bank.receive(order: carried.file, of: carried.batch, Decision()))
        }
        let known = world.lines.count
        try await pay(carried.file, of: carried.batch)
        for line in world.lines[known...] { try judge(received: line) }
      }
    }
    let answers = world.answers.enumerated().map { number, answer in
      Step(member: "bank", label: "reports answer \(number) to \(answer.batch)") { [self] in
        try await network["bank"].report(answer.answer, to: answer.batch, needsNumber: true)
      }
    }
    return try files + answers + packets() + corrections()
  }

  func correct(
    _ payment: String, of batch: String, to status: FundPaymentState.Status, by member: String
  ) async throws {
    let session = network[member]
    try await session.submit(
      session.correct((payment, status, "E1", ""), in: batch, .of(session.identity.member)))
  }

  private func packets() throws -> [Step] {
    try [network.bank, province].flatMap { chain in
      try chain.names(in: "relay.received").compactMap { key -> Step? in
        guard let name = PacketName(key), name.channel == Network.payments,
          let received = try chain.value(
            RelayReceivedPacket.self, RelayContract.received(name.channel, name.sequence)),
          received.outcome.failure == .none, received.hasSealed
        else { return nil }
        let recipient = received.packet.recipient
        return Step(member: recipient, label: "opens \(received.packet.messageType) \(key)") {
          [self] in try await open(received.packet, named: name, as: network[recipient])
        }
      }
    }
  }

  private func open(_ packet: RelayPacket, named name: PacketName, as session: Session) async throws
  {
    let body = packet.body.octets
    switch (packet.messageType, session.identity.member) {
    case ("payment.order", "teller"):
      let file = try await session.ledger.document(
        in: name, for: session.identity, timeMs: session.clock.nowMs())
      try await pay(file.content, of: RelayDocument(serializedBytes: body).key)
    case ("payment.result", "bank"):
      try await session.report(
        .packet(name), to: RelayDocument(serializedBytes: body).key, needsNumber: true)
    case ("settlement.share", _):
      let record = Settlements.asset(try RecordForwarded(serializedBytes: body).record)
      let use = try await session.open([record], for: "arrival", by: nil)
      _ = try await session.ledger.content(
        of: record, under: use, by: session.identity, timeMs: session.clock.nowMs())
    default: break
    }
  }

  /// Acts on each line of a file, and writes the answer.
  private func pay(_ file: [UInt8], of batch: String) async throws {
    guard case .payments(let order) = try FileReader().read(ByteSource(file)).content,
      let number = order.number
    else { throw Objection("the file is no order") }
    var payments = try records(FundPaymentState.self, Payments.name).filter {
      $0.state.facts.batch == batch && $0.state.status != .stopped
    }
    var answer =
      "\(number)|20251010|\(order.account ?? Holder.fundAccount)|\(order.payments.count)|"
      + "\(Fen(rawValue: order.payments.reduce(0) { $0 + ($1.amount?.rawValue ?? 0) }))\n"
    for (place, payment) in order.payments.enumerated() {
      let holder = Holder(name: payment.name ?? "", account: payment.account ?? "")
      let fen = payment.amount?.rawValue ?? 0
      let own = payments.firstIndex { $0.state.facts.amountFen == fen }
      // Without a dishonest member, the second line fails.
      var line = BankLine(
        batch: batch, holder: holder, fen: fen, payment: own.map { payments.remove(at: $0).name },
        isPaid: dishonest.isEmpty ? place != 1 : random.chance(85))
      try judge(&line, isForged: world.forged.contains(file))
      world.lines.append(line)
      answer += "00000\(place + 1)|\(holder.account)|\(holder.name)|\(Fen(rawValue: line.fen))||"
      answer += line.isPaid ? "0000|\n" : "F|\n"
    }
    guard random.chance(20) else {
      return world.answers.append((batch, .file(Array(answer.utf8), name: "answer")))
    }
    let teller = network["teller"]
    try await teller.submit(
      teller.document(
        Array(answer.utf8), "payment.result", key: batch,
        over: Crossing(over: Network.payments, to: "bank")))
  }

  /// Money comes back, or a line that failed is paid after all. The bank says so at once.
  private func corrections() throws -> [Step] {
    try world.lines.enumerated().compactMap { place, line in
      guard let payment = line.payment, line.isPaid ? world.bankBounces : world.bankPaysLate,
        try province.value(FundPaymentState.self, Payments.asset(payment))?.status
          == (line.isPaid ? .paid : .failed)
      else { return nil }
      let label = "\(line.isPaid ? "bounces" : "pays after all") \(payment)"
      return Step(member: "bank", label: label, weight: 1) { [self] in
        world.lines[place].isPaid.toggle()
        if line.isPaid { world.bankBounces = false } else { world.bankPaysLate = false }
        if !line.isPaid { world.lines[place].wasMisreported = true }
        try await correct(payment, of: line.batch, to: line.isPaid ? .bounced : .paid, by: "bank")
      }
    }
  }
}

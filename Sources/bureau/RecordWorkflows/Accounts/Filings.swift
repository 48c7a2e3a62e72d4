package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// A filing (备案) travels from the province of insurance to the province of care (accounts.A12).

extension AccountStanding {
  /// The region code of care: the scope if that is one, or else the one in the institution's code.
  var careRegion: String? {
    let inCode = institution.first?.isLetter == true ? institution.dropFirst().prefix(6) : ""
    return [scope, String(inCode)].first { code in
      code.utf8.count == 6 && code.utf8.allSatisfy { 0x30...0x39 ~= $0 }
    }
  }
}

extension Session {
  private static let filingPurpose: String = "异地就医备案"

  /// The account's own filings that the other chain of a channel does not have as they are now.
  package func unsentFilings(of account: String, over channel: String) async throws -> [String] {
    let state = try await ledger.message(AccountState.self, of: Accounts.asset(account)).message
    let filings = state?.standings.filter { $0.kind == .filing } ?? []
    guard !filings.isEmpty else { return [] }
    let region = try await member().region
    let registers = try await ledger.registers().registers
    var numbers: [String] = []
    for filing in filings where region.contains(filing.place) {
      // A filing that came from another chain is that chain's to send.
      let register = registers.register(SettlementContract.name, for: filing.place)
      guard register?.chain.isEmpty ?? true else { continue }
      guard let (last, sent) = try await lastShare(of: filing.number, in: account),
        last.channel == channel
      else {
        let isAtHome = filing.careRegion?.prefix(2) == filing.place.prefix(2)
        if filing.status == .inForce, !isAtHome { numbers.append(filing.number) }
        continue
      }
      if last.entry != filing || sent?.state == .compensated { numbers.append(filing.number) }
    }
    return numbers
  }

  /// Sends a filing as it is now. The account's sealed profile names the person.
  package func send(
    filing number: String, of account: String, over channel: String, to recipient: String
  ) async throws {
    let state = try await ledger.existing(AccountState.self, Accounts.asset(account))
    guard let filing = state.standings.first(where: { $0.kind == .filing && $0.number == number })
    else { return }
    guard filing.careRegion != nil else {
      throw Objection(
        """
        filing \(number) names no region of care: set it again with that region code as its \
        scope, or with the institution's national code
        """)
    }
    if let (last, sent) = try await lastShare(of: number, in: account), last.entry == filing {
      try checkMayRepeat(sent)
    }
    let reason = AuthorisationReason(Self.filingPurpose, by: channel)
    guard let person = try await profiles(of: [account], because: reason)[account]?.person,
      try await self.account(of: .person(person)) == account
    else {
      throw Objection(
        """
        \(identity.member) cannot read the identity number of the account with filing \(number): \
        send it with 'yilian account share filing \(number) --person …'
        """)
    }
    let crossing = Crossing(over: channel, to: recipient, for: Self.filingPurpose)
    try await submitUnlessSent(share((.filing, number), of: .person(person), over: crossing).plan)
  }

  /// The account whose filing a sent packet has; `nil` for any other packet.
  package func account(ofFilingIn packet: RelayPacket) async throws -> String? {
    guard packet.messageType == PassedDocument.filing.messageType,
      let body = try? RelayDocument(strict: packet.body.octets, limit: Limits.valueBytes),
      let last = try await ledger.message(AccountShared.self, of: AccountContract.shared(body.key))
        .message, last.entry.kind == .filing
    else { return nil }
    return last.account
  }

  private func lastShare(
    of number: String, in account: String
  ) async throws -> (last: AccountShared, sent: RelaySentPacket?)? {
    let key = AccountContract.key(ofEntry: .filing, number, of: account, suite: ledger.suite)
    let asset = AccountContract.shared(key)
    guard let last = try await ledger.message(AccountShared.self, of: asset).message,
      !last.packetKey.isEmpty
    else { return nil }
    return (last, try await lastPacket(of: PassedDocument.filing.messageType, key: last.packetKey))
  }
}

// The province of care enters the filings that arrive.
extension Session {
  /// The document in an asset, if it is a filing for this member that no account has yet.
  package func arrivedFiling(_ asset: AssetID) async throws -> RelayReceivedDocument? {
    guard let key = PassedDocument.filing.key(of: asset),
      let document = try await ledger.message(RelayReceivedDocument.self, of: asset).message,
      document.recipient == identity.member,
      !document.firstChain.isEmpty || !document.regions.isEmpty,
      try await !ledger.registers().registers.isHub
    else { return nil }
    let last = try await ledger.message(AccountShared.self, of: AccountContract.adopted(key))
    return last.message?.version ?? 0 < document.version ? document : nil
  }

  /// Opens an arrived filing and enters it in the person's account, which is opened if need be.
  package func adoptFiling(_ asset: AssetID) async throws {
    guard let key = PassedDocument.filing.key(of: asset),
      let document = try await arrivedFiling(asset)
    else { return }
    let packet = PacketName(channel: document.channel, sequence: document.sequence)
    let content = try await ledger.document(
      in: packet, for: identity, timeMs: clock.nowMs(),
      because: AuthorisationReason(Self.filingPurpose, by: document.channel)
    ).content
    guard let (person, sent) = Self.filing(in: content) else {
      throw Objection("packet \(packet) is not a person's filing: see 'yilian packet open'")
    }
    let region = try await member().region
    var filing = sent
    filing.by = ""
    // A filing that now names another province of care ends in this one.
    if let care = filing.careRegion, !region.code.isEmpty, care.prefix(2) != region.code.prefix(2) {
      filing.status = .ended
      // An ended entry without a last day would leave the account at once.
      let lastDay = max(today.number, filing.fromDate)
      if filing.untilDate == 0 || filing.untilDate > lastDay { filing.untilDate = lastDay }
    }
    // A phone number or a code must not lead to somebody else's account here.
    let tags = try await ledger.blindIndexes(for: identity).map { $0.person(person).hex }
    let account = try await account(of: .person(person))
    guard tags.contains(account) else {
      throw Objection("packet \(packet) names no identity number: see 'yilian packet open'")
    }
    var plan = AccountMethods.adoptFiling {
      $0.record = account
      $0.standing = filing
      $0.key = key
      $0.version = document.version
    }
    if try await ledger.record(Accounts.asset(account)).record == nil {
      var open = AccountOpen()
      open.draft.name = account
      open.facts.place = region.code.isEmpty ? filing.careRegion ?? "" : region.code
      let profile = AccountProfile(of: .person(person), name: nil)
      let opening = try ledger.prepare(
        AccountMethods.openForRecord.name, of: Accounts.name, open, sealing: [profile.content],
        owner: await member(), by: identity)
      plan = Plan(opening) + plan
    }
    try await submit(plan)
  }

  /// Reads the document that `share` writes.
  private static func filing(in content: [UInt8]) -> (person: String, filing: AccountStanding)? {
    guard let document = try? JSONSerialization.jsonObject(with: Data(content)) as? [String: Any],
      let person = document["person"] as? String, 1...64 ~= person.utf8.count,
      let value = document["value"] as? [String: Any],
      let json = try? JSONSerialization.data(withJSONObject: value),
      let filing = try? AccountStanding(jsonUTF8Data: json), filing.kind == .filing
    else { return nil }
    return (person, filing)
  }
}

internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire

/// The person whom the details in a file lead to.
enum PersonMatch: Sendable {
  case byNumber(Digest)
  case byInsuredCode(Digest)
  /// A match by phone number counts once another member has confirmed it.
  case byPhone(Digest)
  case none(Attribution.Obstacle)
}

extension Session {
  /// Finds persons by identity number. Without one, an insured person's code or a phone number
  /// leads to an account, if the account has the same name.
  /// - Parameter indexes: One for each of the chain's index keys, the newest first.
  func persons(
    of records: [PersonClues], _ indexes: [BlindIndex], because reason: AuthorisationReason
  ) async throws -> [PersonMatch] {
    let tags = records.map { clues -> [Digest] in
      if let code = clues.insuredCode { return indexes.map { $0.insuredPerson(code) } }
      guard clues.number == nil, let phone = clues.phone else { return [] }
      return indexes.map { $0.phone(phone) }
    }
    var tagged = try await ledger.messages(
      AccountTagged.self, of: tags.joined().map { AccountContract.tagged($0.hex) })[...]
    let accounts = tags.map { tags -> String? in
      defer { tagged = tagged.dropFirst(tags.count) }
      return tagged.prefix(tags.count).compactMap { $0?.account }.first { !$0.isEmpty }
    }
    let names = try await nameTags(
      of: Set(accounts.compactMap(\.self)).sorted(), indexes, because: reason)
    // One registrar writes both the code and the name, so the safeguard trusts it like a phone.
    let trustsCodes =
      names.isEmpty ? true : try await !ledger.standing().settings.safeguards.contains(.patients)
    return zip(records, accounts).map { clues, account in
      guard let account, let tag = [UInt8](hex: account).flatMap({ Digest($0) }) else {
        guard let number = clues.number, let index = indexes.first else { return .none(.noNumber) }
        return .byNumber(index.person(number))
      }
      guard let nameTag = names[account] else { return .none(.unnamedAccount) }
      guard let name = clues.wholeName,
        indexes.contains(where: { $0.name(name, ofAccount: account).bytes == nameTag })
      else { return .none(.otherName) }
      return clues.insuredCode != nil && trustsCodes ? .byInsuredCode(tag) : .byPhone(tag)
    }
  }

  /// The tag of each account's name: the one that it was opened with, or that of a later profile.
  private func nameTags(
    of accounts: [String], _ indexes: [BlindIndex], because reason: AuthorisationReason
  ) async throws -> [String: [UInt8]] {
    var tags: [String: [UInt8]] = [:]
    for case let value? in try await ledger.allValues(of: accounts.map(Accounts.asset)) {
      guard let tag = value.subjects?.elements.octets, !tag.isEmpty,
        Records.head(of: value.value)?.contents.count == 1
      else { continue }
      tags[value.asset.key] = tag
    }
    for (account, profile) in try await profiles(
      of: accounts.filter { tags[$0] == nil }, because: reason)
    {
      tags[account] = profile.name.flatMap { indexes.first?.name($0, ofAccount: account).bytes }
    }
    return tags
  }

  /// The calls that open the missing accounts of persons with an identity card or a stated
  /// document, or add what such an account lacks. There are none unless the member is a registrar
  /// of the person's region.
  package func accountOpenings(
    for records: [PersonClues], _ indexes: [BlindIndex]
  ) async throws -> [PreparedCall] {
    let member = try await member()
    guard member.roles.contains(AccountContract.registrar), let newest = indexes.first,
      try await ledger.standing().settings.rulesVersion > 1
    else { return [] }
    var seen: Set<Digest> = []
    // A record with a kind of insurance speaks for its person's other records.
    let persons = (records.filter { !$0.insurance.isEmpty } + records.filter(\.insurance.isEmpty))
      .filter { $0.hasCardNumber || ($0.number != nil && $0.document != nil) }
      .filter { member.region.contains($0.region) }
      .filter { seen.insert(newest.person($0.number ?? "")).inserted }
    let names = persons.map { clues in indexes.map { $0.person(clues.number ?? "").hex } }
    let accounts = try await ledger.messages(
      AccountState.self, of: names.joined().map(Accounts.asset)
    ).chunks(of: indexes.count)
    let wanted = persons.indices.compactMap { position -> (AccountOpen, AccountProfile)? in
      let clues = persons[position]
      let existing = accounts[position].firstIndex { $0?.isAnnulled == false }
      if let existing, accounts[position][existing]?.lacksSomething(of: clues) != true {
        return nil
      }
      var open = AccountOpen()
      open.draft.name = names[position][existing ?? 0]
      open.facts.type = AccountOwner.person(clues.number ?? "").documentType(stated: clues.document)
      open.facts.place = clues.region
      open.facts.insurance = clues.insurance
      open.draft.tag(name: clues.name, with: newest)
      return (open, AccountProfile(of: .person(clues.number ?? ""), name: clues.name))
    }
    return try await wanted.mapOnAllCores { [ledger, identity] open, profile in
      try ledger.prepare(
        AccountMethods.openForRecord.name, of: Accounts.name, open, sealing: [profile.content],
        owner: member, by: identity)
    }
  }

  /// Lets the insured person's codes of enrolment archives lead to their persons' accounts, if the
  /// member is a registrar. A code that another account has stays there.
  /// - Returns: For each record, why its code leads nowhere or elsewhere.
  func tagEnrolled(_ records: [PersonClues], _ indexes: [BlindIndex]) async throws
    -> [LedgerClientFault?]
  {
    let enrolled = records.indices.filter {
      records[$0].number != nil && records[$0].enrolledCode != nil
    }
    var faults = [LedgerClientFault?](repeating: nil, count: records.count)
    guard !enrolled.isEmpty, let newest = indexes.first,
      try await member().roles.contains(AccountContract.registrar)
    else { return faults }
    let names = enrolled.map { position in
      indexes.map { AccountContract.asset(of: $0.person(records[position].number ?? "")) }
    }
    let accounts = try await values(AccountState.self, of: names.flatMap(\.self))
    let codes = enrolled.map { position in
      indexes.map {
        AccountContract.tagged($0.insuredPerson(records[position].enrolledCode ?? "").hex)
      }
    }
    let codeTargets = try await values(AccountTagged.self, of: codes.flatMap(\.self))
    var calls: [(position: Int, call: PreparedCall)] = []
    for (row, position) in enrolled.enumerated() {
      guard let account = names[row].first(where: { accounts[$0]?.status == .open }) else {
        continue
      }
      if let holder = codes[row].compactMap({ codeTargets[$0]?.account }).first(where: {
        !$0.isEmpty
      }) {
        if holder != account.key { faults[position] = .foreseen("account.tag_taken", "人员编号", "") }
        continue
      }
      var call = AccountChangeTag()
      call.record = account.key
      call.tag.kind = .insuredCode
      call.tag.tag = newest.insuredPerson(records[position].enrolledCode ?? "").hex
      calls.append((position, ledger.prepare(Accounts.name, AccountMethods.addTag.name, call)))
    }
    for (call, refused) in zip(calls, try await refusals(of: calls.map(\.call))) {
      faults[call.position] = refused.map(LedgerClientFault.init)
    }
    return faults
  }

  /// Submits calls under one signature.
  /// - Returns: The refusal of each; `nil` if it is done, now or from before.
  package func refusals(of calls: [PreparedCall]) async throws -> [Receipt.Refused?] {
    guard !calls.isEmpty else { return [] }
    return try await ledger.submit(
      calls.map(\.call), attachments: calls.flatMap(\.attachments), by: identity
    ).map { receipt in
      guard case .refused(let refused) = receipt.outcome, !refused.isDoneAlready else { return nil }
      return refused
    }
  }
}

extension AccountState {
  fileprivate func lacksSomething(of clues: PersonClues) -> Bool {
    let lacksInsurance = fromRecord && facts.insurance.isEmpty && !clues.insurance.isEmpty
    return status == .open && (head.contents.isEmpty || lacksInsurance)
  }
}

extension RecordDraft {
  /// Gives a new account the tag of its owner's name.
  mutating func tag(name owner: String?, with index: BlindIndex) {
    guard let owner, !owner.isEmpty else { return }
    subjects.elements = index.name(owner, ofAccount: name).bytes.data
  }
}

internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
package import Wire
package import Wording

extension WireChange {
  /// All that the change does, for those who agree to it.
  package var words: Words {
    switch kind {
    case .addValidator(let node): "add validator \(node.words)"
    case .removeValidator(let name): "remove validator \(name)"
    case .replaceValidatorKey(let node): "replace the key of validator \(node.words)"
    case .addObserver(let node): "add observer \(node.words)"
    case .removeObserver(let name): "remove observer \(name)"
    case .addOrganisation(let record):
      "add organisation \(record.id), '\(record.name)', \(record.region.asRegion)"
    case .suspendOrganisation(let id): "suspend organisation \(id)"
    case .reinstateOrganisation(let id): "reinstate organisation \(id)"
    case .addMember(let record): "add member \(record.words)"
    case .suspendMember(let id): "suspend member \(id)"
    case .reinstateMember(let id): "reinstate member \(id)"
    case .replaceMemberKeys(let keys): "replace keys of member \(keys.member): \(keys.words)"
    case .setMemberRoles(let roles):
      "set roles of member \(roles.member) to \(roles.roles.listed(ifNone: "none"))"
    case .setSettings(let settings): settings.words
    case .setPermission(let rule):
      rule.roles.isEmpty && rule.organisations.isEmpty
        ? "lift the restriction of \(rule.contract).\(rule.method)"
        : "restrict \(rule.contract).\(rule.method) to roles \(rule.roles.listed(ifNone: "any")) "
          + "of organisations \(rule.organisations.listed(ifNone: "any"))"
    case .trustChain(let chain): "trust chain \(chain.words)"
    case .setChannel(let channel):
      channel.closed ? "close channel \(channel.words)" : "open channel \(channel.words)"
    case .trustCertificate(let record):
      record.words
    case .distrustCertificate(let name): "no longer trust certificate \(name)"
    case .setRegister(let register): register.words
    case .retireChain(let retirement):
      retirement.freesRanges
        ? "retire chain \(retirement.chain.octets.hex), and free its ranges: "
          + "none of them was ever used"
        : "retire chain \(retirement.chain.octets.hex), and keep its ranges for its successor"
    case .annulRecord(let record): "annul \(record)"
    case .replaceIndexKey(let key):
      "replace the index key by number \(key.generation + 1), for "
        + "\(key.keepers.map(\.member).listed(ifNone: "nobody"))"
    case nil: "nothing"
    }
  }
}

extension WireSettings {
  fileprivate var words: Words {
    let set: [Words] = text.isEmpty ? [] : ["set \(text)"]
    let named: [Words] = custodians.map { "set custodian \($0.organisation): \($0.words)" }
    return (set + named + providers.map(\.change)).listed
  }

  /// The settings that are numbers, by the names that proposals use.
  package var numbers: [(String, UInt64)] {
    [
      ("heartbeat_ms", heartbeatMs), ("block_calls", blockCalls), ("block_bytes", blockBytes),
      ("pool_transactions_per_member", poolTransactionsPerMember),
      ("pool_bytes_per_member", poolBytesPerMember), ("rules_version", rulesVersion),
    ]
  }

  private var text: String {
    let changed = numbers.filter { $0.1 != 0 }.map { "\($0.0)=\($0.1)" }
    return (changed + safeguards.map { "\($0)=on" } + lifted.map { "\($0)=off" })
      .joined(separator: " ")
  }
}

extension WireCustodian {
  /// The custodian's requirements, in words.
  package var words: Words {
    "levels of approval \(max(1, levels)), other registrars \(registrars.listed(ifNone: "none"))"
  }
}

extension WireCertificateRecord {
  fileprivate var words: Words {
    let whose: Words = issuer.isEmpty ? "any issuer" : "issuer \(issuer)"
    return "trust certificate \(name) of \(certificate.octets.asSigner) on invoices \(prefix)… of "
      + "\(whose)"
  }
}

extension WireValidatorRecord {
  fileprivate var words: Words { "\(name), key \(signingKey.octets.hex)" }
}

extension WireMemberKeys {
  fileprivate var words: Words {
    var parts: [Words] = []
    if !signingKey.isEmpty { parts.append("signing key \(signingKey.octets.hex)") }
    if !sealingKey.isEmpty {
      parts += ["sealing key \(sealingKey.octets.hex)", wrappedIndexKey.octets.asIndexKey]
    }
    return parts.listed
  }
}

extension WireMemberRecord {
  fileprivate var words: Words {
    let parts: [Words] = [
      "\(id), organisation \(organisation)", "roles \(roles.listed(ifNone: "none"))",
      region.asRegion,
      validFromMs == 0 ? "valid from the start" : "valid from \(isoTime(validFromMs))",
      validUntilMs == 0 ? "without an end" : "until \(isoTime(validUntilMs))",
      "signing key \(signingKey.octets.hex)", "sealing key \(sealingKey.octets.hex)",
      wrappedIndexKey.octets.asIndexKey,
    ]
    return parts.listed
  }
}

extension WireChainRecord {
  fileprivate var words: Words {
    let parts: [Words] = [
      "\(name)", "id \(chainID.octets.hex)", "suite \(suite)", "header format \(headerFormat)",
      "revision \(revision)",
      "from epoch \(epoch) after height \(after) of \(isoTime(timeMs))",
      "trusted for \(trustingMs) ms",
      "validators: \(validators.map(\.words.description).joined(separator: "; "))",
    ]
    return (parts + (successor.isEmpty ? [] : ["successor \(successor.octets.hex)"])).listed
  }
}

extension WireChannelRecord {
  fileprivate var words: Words {
    var parts: [Words] = [
      "\(id) from chain \(localChain.octets.hex) to \(remoteChain.octets.hex)",
      "messages \(messageTypes.listed(ifNone: "none"))", "window \(window)",
      "packets time out after \(maxTimeoutMs) ms at most",
      grounds.isEmpty
        ? "contents leave only by their owners' will"
        : "released without their owners: "
          + "\(grounds.map(\.words.description).joined(separator: "; "))",
    ]
    if let trustWords {
      parts += ["to the foreign chain \(place), for which \(gateway) acts here", trustWords]
    } else if leadsToPlace {
      parts.append("to the system \(place) without a chain, for which \(gateway) acts here")
    } else {
      parts += [
        "content between routers in \(mechanism)",
        "opened here by \(carriers.listed(ifNone: "nobody"))",
        remoteRouters.isEmpty
          ? "no routers there"
          : "routers there: \(remoteRouters.map(\.words.description).joined(separator: "; "))",
      ]
    }
    return parts.listed
  }
}

extension WireGround {
  var isOnApplication: Bool { kind == OnApplication.kind }

  package var words: Words {
    isOnApplication
      ? "invoice, \(region.asRegion), to \(recipient) only on its payer's application"
      : "\(kind), \(region.asRegion), to \(recipient) for the purpose \(purpose)"
  }
}

extension WireRouterRecord {
  fileprivate var words: Words {
    "\(name), signing key \(signingKey.octets.hex), sealing key \(sealingKey.octets.hex)"
  }
}

extension String {
  fileprivate var asRegion: Words { isEmpty ? "everywhere" : "region \(self)" }
}

extension [String] {
  fileprivate func listed(ifNone none: Words) -> Words {
    isEmpty ? none : "\(joined(separator: ", "))"
  }
}

extension [UInt8] {
  fileprivate var asIndexKey: Words { isEmpty ? "no index key" : "index key \(hex)" }

  /// Whose certificate this is, with its digest, by which people compare it.
  fileprivate var asSigner: Words {
    let digest = IntlSuite().hash(span).bytes.hex
    return SignerCertificates.name(of: self).map { "'\($0)', SHA-256 \(digest)" }
      ?? "an unnamed signer, SHA-256 \(digest)"
  }
}

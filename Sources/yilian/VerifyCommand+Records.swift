internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wording
internal import Workflows

extension ProvenFact {
  /// The value that it proves, alone or with its trail.
  var provenValue: ProvenValue? {
    switch self {
    case .value(let value): value
    case .trail(let trail): trail.current
    default: nil
    }
  }
}

extension VerifiedBundle {
  /// The proven values, each with the events that the bundle has of it.
  var values: [(value: ProvenValue, events: [AssetEvent])] {
    facts.compactMap { fact in
      switch fact {
      case .value(let value): (value, [])
      case .trail(let trail): (trail.current, trail.events)
      default: nil
      }
    }
  }

  /// The bad news about its records, and then what nobody has established about them.
  var news: (alerts: [Words], notices: [Words]) {
    var alerts: [Words] = []
    var notices: [Words] = []
    for (value, _) in isLegacy ? [] : values {
      guard let record = BuiltinContracts.record(value.value, in: value.asset.namespace) else {
        continue
      }
      let name = "\(value.asset)".quoted
      alerts += record.alerts.map { "\(name): \($0)" }
      if record.hasEnded { alerts.append("\(name) is \(record.statusInWords)") }
      notices += record.gaps.map { "\(name): \($0)" }
    }
    for case .absence(let asset) in facts {
      guard let hashed = asset.hashed else { continue }
      notices.append(
        "an import would file \("\(asset)".quoted) as \("\(hashed)".quoted), which this "
          + "proof does not cover"
      )
    }
    return (alerts, notices)
  }

  /// Refuses the absence of a name that no record can have: the record may be there all the same.
  func checkAbsences() throws {
    for case .absence(let asset) in facts {
      guard let hashed = asset.hashed, RecordNumber.name(writtenAs: asset.key) != asset.key else {
        continue
      }
      throw Failure.refused(
        "NOT PROVEN: the ledger files the number of \("\(asset)".quoted) as "
          + "\("\(hashed)".quoted): ask for a proof of that name")
    }
  }

  /// Refuses a proof of another record than the one that was asked for.
  /// - Parameter written: `KIND/NAME` or `NAME`, with the number as people write it.
  func check(isOf written: String) throws {
    let isThere = values.contains { value, _ in
      let name = String(written.trimmingPrefix("\(value.asset.namespace)/"))
      return [name, RecordNumber.hashedName(of: name)].contains(value.asset.key)
    }
    guard isThere else {
      throw Failure.refused(
        "NOT PROVEN: the proof has no record \(written.quoted). Write REGION:NUMBER or "
          + "CODE:NUMBER, with the number exactly as it was recorded")
    }
  }

  /// Compares a file or a folder with the bundle's record.
  func compare(_ path: String, by digests: String?, suite: any CryptoSuite) throws
    -> OriginalComparison.Result
  {
    let records = values.filter { Records.head(of: $0.value.value)?.contents.isEmpty == false }
    guard !isLegacy, let (value, events) = records.first, records.count == 1 else {
      throw Failure.refused(
        "\(path) cannot be compared: the proof must be of one record that has files")
    }
    guard let digests else {
      throw Failure.refused(
        "\(path) cannot be compared: ask for a certificate with originals, or for the file of "
          + "'archive show --digests' and name it with --digests")
    }
    return try OriginalComparison(value, events: events, text: digests, suite: suite).compare(path)
  }
}

extension AssetID {
  /// The record under the hash of its number, if an import would name it so.
  fileprivate var hashed: AssetID? {
    guard BuiltinContracts.assets(in: namespace)?.value is any Recorded.Type else { return nil }
    return RecordNumber.hashedName(of: key).map { AssetID(namespace: namespace, key: $0) }
  }
}

extension OriginalComparison.Result {
  /// The files that do not agree come first.
  func show() {
    let isGood = { (finding: OriginalComparison.Finding) in
      finding.verdict == .original && version.map(finding.versions.contains) == true
    }
    for finding in files.filter({ !isGood($0) }) + files.filter(isGood) {
      let label: Words =
        switch finding.verdict {
        case .original: isGood(finding) ? "ORIGINAL" : "OTHER VERSION"
        case .foreign: "NOT ORIGINAL"
        case .notComparable: "NOT COMPARED"
        case .misnamed: "MISNAMED"
        case .missing: "MISSING"
        }
      Terminal.print(label, "\(finding.file.quoted) \(finding.words)")
    }
    guard let version, !isNewest else { return }
    Terminal.print("note", "version \(version) has been replaced since")
  }
}

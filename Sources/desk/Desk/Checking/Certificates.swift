internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import Layout
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Projection
internal import Wire
internal import Wording
internal import Workflows

// A record's certificate (存证证明). Its proof is that of the trail's route, without the closed part.
extension Kind {
  var certificateRoutes: [Route] {
    let path = "/v1/\(name)/{key}/certificate"
    let plain = Route(
      method: "GET", path: path, name: "\(name)Certificate",
      summary: "The record's facts and trail as PDF, with their proof attached.",
      types: [Desk.pdfType]
    ) { try await $0.certificate(self, $1, comparing: []) }
    let opening = Route(
      method: "POST", path: path, name: "\(name)CertificateOfOriginals",
      summary:
        "Opens the record, and answers with a certificate that its originals are compared by.",
      roles: .only(.opener), body: .fields(Self.ground + ["use": .string]),
      types: [Desk.pdfType], once: .use
    ) { desk, call in
      let attachments = try await desk.readers.use(by: call.user) {
        try await desk.comparisons(of: asset(call.key), call)
      }
      return try await desk.certificate(self, call, comparing: attachments)
    }
    return assets.hasContents && !assets.isPublic ? [plain, opening] : [plain]
  }
}

extension Desk {
  static let pdfType: String = "application/pdf"
  /// As in the answer about a trail.
  private static let certifiedEventsMax = 16_384

  /// The attachments with which files are compared with the record.
  fileprivate func comparisons(of asset: AssetID, _ call: Call) async throws
    -> [ProofCertificate.Attachment]
  {
    let use = try await continuedUse(of: asset, call)
    let opened = try await ledger.contents(of: asset, under: use, by: identity, timeMs: nowMs())
    let blindings = opened.files.compactMap { $0.blinding?.hex }
    let bare = ("blindings.txt", blindings.joined(separator: "\n"))
    guard asset.namespace == Archives.name else { return blindings.isEmpty ? [] : [bare] }
    let all = try await session.disclosures(of: opened, under: use)
    guard !all.isEmpty else { return [] }
    // A checker that knows only blindings calls every other file altered, so they must cover all.
    let coversAll =
      blindings.count == opened.files.count && all.allSatisfy(opened.disclosures.contains)
      && (opened.documentRows ?? []).allSatisfy { $0.place == .ledger }
    return [("digests.txt", Disclosure.text(of: all))] + (coversAll ? [bare] : [])
  }

  fileprivate func certificate(
    _ kind: Kind, _ call: Call, comparing attachments: [ProofCertificate.Attachment]
  ) async throws -> WebResponse {
    let answer = try await ledger.trail(of: kind.asset(call.key), most: Self.certifiedEventsMax)
    guard let trail = answer.fact else { throw Problem.absent(call.key) }
    let hasAccess = trail.events.contains(where: \.isAccess)
    let withholds = hasAccess ? try await !showsPurposes(to: call.user) : false
    let bundle = withholds ? answer.bundle.withoutTrails : answer.bundle
    let bytes = bundle.withoutClosedParts(ledger.suite).encoded
    let events = withholds ? [] : trail.events
    let (units, organisations) = (try await unitNames(), try await session.organisationNames().byID)
    let form = try ExportForm(query: ["format": "xlsx", "lang": "zh", "amounts": "yuan"])
    // A person's tag is never printed.
    let key = call.key.prefixMatch(of: #/[0-9a-f]{64}/#) == nil ? call.key : ""
    let (header, chain) = (answer.header, ledger.genesis.chainID.hex)
    // As in the workbench's Checker/sheet.js.
    let code = [
      "YILIAN-PROOF-1", String(chain.prefix(16)), "\(header.height)", header.hash.hex,
      kind.assets.namespace, key,
    ]
    let row = try await blocking {
      kind.row(trail.current).forCertificate.inWords(units: units, organisations: organisations)
    }
    let money = Language.$current.withValue(.chinese) { () -> ProofCertificate.Money in
      let summary = MoneySummary(
        trail.current, atMs: header.timeMs, organisations: organisations,
        time: ProofCertificate.beijingTime)
      let figures = (summary?.figures ?? []).map { ("\($0.label)", $0.yuan) }
      return (figures, (summary?.lines ?? []).map { "\($0)".plain })
    }
    let record = BuiltinContracts.record(trail.current.value, in: kind.assets.namespace)
    let (alerts, notes) = Language.$current.withValue(.chinese) {
      let notes = trail.notes.mapValues { $0.map { "\($0)".plain }.joined(separator: "；") }
      return (((record?.alerts ?? []) + (record?.gaps ?? [])).map { "\($0)".plain }, notes)
    }
    let origin = Language.$current.withValue(.chinese) { record?.originWords.map { "\($0)".plain } }
    let facts = kind.worksheet(of: [row], in: form)
    let block = block(header, of: bundle)
    let issuer = units[identity.member] ?? identity.member
    do {
      let file = try await blocking {
        let names = CertifiedNames(kind: kind.name, units: units, organisations: organisations)
        let acts = TrailHistory(events, of: trail.current).entries.map { names.act($0, notes) }
        var certificate = ProofCertificate(
          of: (Glossary.chinese(kind.name), key), money: money, facts: facts,
          trail: (acts, events.count, events.first?.sequence == 0), in: block, issuer: issuer,
          code: code.joined(separator: ",")
        )
        certificate.alerts = alerts
        // The lines about money end with this sentence.
        certificate.origin = money.lines.isEmpty ? origin : nil
        return try certificate.pdf(proof: bytes, comparing: attachments)
      }
      var response = WebResponse(contentType: Self.pdfType, file)
      let name = [kind.name, key].filter { !$0.isEmpty }.joined(separator: "-")
        .map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "-" }
      response.headers["content-disposition"] = "attachment; filename=\"\(String(name)).pdf\""
      return response
    } catch let fault as RenderingFault {
      throw Problem(noLayoutOf: call.key, fault)
    }
  }

  private func block(_ header: BlockHeader, of bundle: WireProofBundle) -> ProofCertificate.Block {
    let genesis = ledger.genesis
    let validators = bundle.epochs.last?.validators.count ?? genesis.validators.validators.count
    return ProofCertificate.Block(
      chain: (genesis.name, genesis.chainID.hex), height: header.height, digest: header.hash.hex,
      timeMs: header.timeMs, signed: (bundle.header.finalization.signers.count, validators))
  }

  /// The name of each member's organisation.
  private func unitNames() async throws -> [String: String] {
    let roster = try await ledger.roster()
    let organisations = try await ledger.messages(
      WireOrganisationRecord.self,
      of: (roster.active + roster.suspended).map { Registry.organisation($0) })
    let names = organisations.compactMap(\.self).flatMap { unit in
      unit.members.map { ($0, unit.name) }
    }
    return Dictionary(names) { first, _ in first }
  }
}

extension Projection.Row {
  /// An outsider knows neither the ids of members nor the codes of insurances.
  fileprivate func inWords(units: [String: String], organisations: [String: String]) -> Self {
    var values = values
    for name in ["agency", "bank", "grantee", "custodian", "registrar", "recipient"] {
      if case .text(let id) = values[name] { values[name] = .text(organisations[id] ?? id) }
    }
    if case .text(let id) = values["owner"] { values["owner"] = .text(units[id] ?? id) }
    if values["years"] == .integer(0) { values["years"] = .text("永久") }
    values = values.filter { !($0.key.lowercased().hasSuffix("rating") && $0.value == .integer(0)) }
    if case .text(let code) = values["insurance"] {
      values["insurance"] = .text(Glossary.chinese(code))
    }
    return .init(table: table, key: key, position: position, values: values)
  }
}

internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import HTTPServer
internal import Layout
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

// What is sealed in records. Each opening is an event in the record's trail, so these are POST.
extension Kind {
  var contentRoutes: [Route] {
    guard assets.hasContents || assets.isPublic else { return [] }
    let ground: JSON = ["purpose": .string, "authorisation": .string]
    let field = JSON.shape(["key": .string, "label": .string, "value": [:]])
    let file = JSON.shape([
      "type": .string, "content": .file, "blinding": .digits, "fields": .array(field),
    ])
    let open = Route(
      method: "POST", path: "/v1/\(name)/{key}/open", name: "\(name)Open",
      summary: "Opens the record's files, by the member's own right or under an authorisation.",
      roles: assets.isPublic ? [] : .only(.opener), body: .fields(ground),
      answer: .shape(["use": .string, "files": .array(file), "proof": .file]), once: .use
    ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.open(self, call) }
    }
    let layout = Route(
      method: "POST", path: "/v1/\(name)/{key}/layout", name: "\(name)Layout",
      summary: "Opens the record, and answers with a layout file that has its originals inside.",
      roles: .only(.opener), body: .fields(ground + ["format": .choice(Desk.formats)]), once: .use
    ) { desk, call in
      try await desk.readers.use(by: call.user) { try await desk.layout(self, call) }
    }
    return hasLayout ? [open, layout] : [open]
  }
}

extension Desk {
  fileprivate static let formats = LayoutRenderer.Format.allCases.map(\.rawValue)

  fileprivate func open(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    let asset = kind.asset(call.key)
    var answer: JSON = ["use": ""]
    let files: [OpenedRecord.File]
    if asset.isPublic {
      let (record, proven) = try await ledger.record(asset)
      guard let record else { throw Problem.absent(call.key) }
      files = try await ledger.documents(of: asset, record.head).map { ($0, nil) }
      answer["proof"] = proof(proven.bundle, for: call)
    } else {
      let use = try await use(of: asset, call)
      let opened = try await ledger.contents(of: asset, under: use, by: identity, timeMs: nowMs())
      files = opened.files
      answer = ["use": .text(use.key), "proof": proof(opened.bundle, for: call)]
    }
    answer["files"] = await onThread { [reader = FileReader(invoices: invoices)] in
      .list(
        files.map { bytes, blinding in
          let outline = Outline(of: bytes, in: asset, reader: reader) ?? Outline()
          var json: JSON = [
            "type": .text(FileForm(bytes).nameExtension), "content": .base64(bytes),
            "fields": outline.json,
          ]
          json["blinding"] = blinding.map { .text($0.hex) }
          return json
        })
    }
    return WebResponse(answer)
  }

  fileprivate func layout(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    let name = call.fields["format"] ?? "pdf"
    guard let format = name.text.flatMap(LayoutRenderer.Format.init) else {
      throw Problem.invalid("format", name, oneOf: Self.formats)
    }
    let asset = kind.asset(call.key)
    let use = try await use(of: asset, call)
    let opened = try await ledger.contents(of: asset, under: use, by: identity, timeMs: nowMs())
    let (value, files) = (opened.value, opened.files.map(\.bytes))
    let status = Schema.label(
      of: kind.json(value)["value"]?["status"]?.text ?? "", in: "\(kind.message).Status")
    do {
      let file = try await blocking { [renderer] in
        try renderer.render(files, kind: kind.name, key: call.key, status: status, as: format)
      }
      return WebResponse(contentType: "application/\(format)", file)
    } catch let fault as RenderingFault {
      throw Problem(
        "desk.no_layout", status: 422, field: "key", value: call.key, remedy: "\(fault)")
    }
  }
}

extension Outline {
  /// Its entries in their order, with the names that forms have for them.
  fileprivate var json: JSON {
    .list(
      entries.map { entry in
        let value: JSON =
          switch entry.value {
          case .group(let outline): outline.json
          case .list(let outlines): .list(outlines.map(\.json))
          default: .text(entry.value.words ?? "")
          }
        return ["key": .text(entry.key), "label": .text(entry.label), "value": value]
      })
  }
}

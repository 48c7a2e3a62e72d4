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
  /// The fields that say why a record is opened.
  static let ground: JSON = ["purpose": .string, "authorisation": .string]

  var contentRoutes: [Route] {
    guard assets.hasContents || assets.isPublic else { return certificateRoutes }
    let ground = Self.ground
    let file = JSON.shape(Desk.openedFileFields + ["name": .string])
    let isArchive = name == Archives.name
    let document = JSON.shape([
      "name": .string, "size": .whole, "digest": .string, "file": .whole,
      "place": .choice(["ledger", "elsewhere", "missing"]),
    ])
    let listed: JSON = isArchive ? ["documents": .array(document), "digests": .string] : [:]
    let open = Route(
      method: "POST", path: "/v1/\(name)/{key}/open", name: "\(name)Open",
      summary: "Opens the record's files, by the member's own right or under an authorisation.",
      roles: assets.isPublic ? [] : .only(.opener),
      body: .fields(isArchive ? ground + ["version": .whole] : ground),
      answer: .shape(
        listed + [
          "use": .string, "files": .array(file), "proof": .file, "provenBy": .foreignGrade,
          "caution": .string,
        ]), once: .use
    ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.open(self, call) }
    }
    let layout = Route(
      method: "POST", path: "/v1/\(name)/{key}/layout", name: "\(name)Layout",
      summary: "Opens the record, and answers with a layout file that has its originals inside.",
      roles: .only(.opener),
      body: .fields(ground + ["format": .choice(Desk.layoutFormats), "use": .string]),
      types: Desk.layoutTypes, once: .use
    ) { desk, call in
      try await desk.readers.use(by: call.user) { try await desk.layout(self, call) }
    }
    let shape: JSON = [
      "sort": .string, "text": .string, "colour": .string, "boxes": .array(.array(.whole)),
    ]
    let preview = Route(
      method: "POST", path: "/v1/\(name)/{key}/preview", name: "\(name)Preview",
      summary: "Opens the record, and answers with the pages of its layout, in micrometres.",
      roles: .only(.opener), body: .fields(ground + ["use": .string]),
      answer: .shape(["width": .whole, "height": .whole, "pages": .array(.array(.shape(shape)))]),
      once: .use
    ) { desk, call in
      try await desk.readers.use(by: call.user) { try await desk.preview(self, call) }
    }
    return (hasLayout ? [open, layout, preview] : [open]) + certificateRoutes
  }
}

extension Desk {
  static let layoutFormats = LayoutRenderer.Format.allCases.map(\.rawValue)
  static let layoutTypes: [String] = layoutFormats.map { "application/\($0)" }
  static let openedFileFields: JSON = [
    "type": .string, "content": .file, "blinding": .digits,
    "fields": .array(.shape(["key": .string, "label": .string, "value": [:]])),
  ]

  fileprivate func open(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    let asset = kind.asset(call.key)
    var answer: JSON = ["use": ""]
    let files: [OpenedRecord.File]
    if asset.isPublic {
      let (record, proven) = try await ledger.record(asset)
      guard let record else { throw Problem.absent(call.key) }
      files = try await ledger.documents(of: asset, record.head).map { OpenedRecord.File($0) }
      answer["proof"] = proof(proven.bundle, for: call)
    } else {
      let number = try kind.name == Archives.name ? call.fields.wholeNumber("version") : nil
      let history = number == nil ? nil : try await ledger.history(ofArchive: asset.key)
      let earlier = try number.flatMap { try history?.earlier(UInt32(clamping: $0)) }
      let use = try await use(of: asset, call)
      let opened = try await session.contents(of: asset, at: earlier, in: history, under: use)
      files = opened.files
      answer = ["use": .text(use.key), "proof": proof(opened.bundle, for: call)]
      if let rows = opened.documentRows {
        answer["documents"] = .list(rows.map(\.json))
        answer["digests"] = .text(Disclosure.text(of: opened.disclosures))
      }
      answer["provenBy"] = opened.foreign.map { JSON($0.grade) }
      answer["caution"] =
        try await session
        .caution(on: asset, files.first?.bytes ?? [], by: call.user.name)
        .map { .text("\($0)") }
    }
    answer["files"] = try await describe(files, of: asset)
    return WebResponse(answer)
  }

  /// Opened files, each with its type and the fields that it has.
  func describe(_ files: [OpenedRecord.File], of asset: AssetID) async throws -> JSON {
    try await parsing(files.map(\.bytes)) {
      [reader = FileReader(invoices: invoices)] in
      .list(
        files.map { file in
          let bytes = file.bytes
          let outline = Outline(of: bytes, in: asset, reader: reader) ?? Outline()
          var json: JSON = [
            "type": .text(FileForm.openedEnding(of: bytes, else: FileForm.ending)),
            "content": .base64(bytes),
            "fields": outline.json,
          ]
          json["blinding"] = file.blinding.map { .text($0.hex) }
          json["name"] = file.name.map(JSON.text)
          return json
        })
    }
  }

  fileprivate func layout(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    let format = try call.layoutFormat()
    let file = try await rendering(kind, call) { [renderer] source in
      try renderer.render(
        source.files, kind: kind.name, key: call.key, status: source.status,
        published: source.style, documents: source.documents, as: format)
    }
    return WebResponse(contentType: "application/\(format)", file)
  }

  fileprivate func preview(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    try await rendering(kind, call) { [renderer] source in
      let preview = try renderer.preview(
        source.files, kind: kind.name, key: call.key, status: source.status,
        published: source.style,
        documents: source.documents)
      return WebResponse([
        "width": .number(preview.width), "height": .number(preview.height),
        "pages": .list(preview.pages.map { .list($0.map(\.json)) }),
      ])
    }
  }

  private func rendering<Value: Sendable>(
    _ kind: Kind, _ call: Call, _ render: @escaping @Sendable (LayoutSource) throws -> Value
  ) async throws -> Value {
    let asset = kind.asset(call.key)
    let source = try await session.layoutSource(of: asset, under: continuedUse(of: asset, call))
    do {
      return try await blocking { try render(source) }
    } catch let fault as RenderingFault {
      throw Problem(noLayoutOf: call.key, fault)
    }
  }
}

extension Call {
  func layoutFormat() throws(Problem) -> LayoutRenderer.Format {
    let name = fields["format"] ?? "pdf"
    guard let format = name.text.flatMap(LayoutRenderer.Format.init) else {
      throw .invalid("format", name, oneOf: Desk.layoutFormats)
    }
    return format
  }
}

extension Problem {
  init(noLayoutOf key: String, _ fault: RenderingFault) {
    self.init("desk.no_layout", status: 422, field: "key", value: key, remedy: "\(fault)")
  }
}

extension OpenedRecord.DocumentRow {
  fileprivate var json: JSON {
    var json: JSON = ["name": .text(name), "place": .text(place.rawValue)]
    json["size"] = size.map { .number($0) }
    json["digest"] = digest.map(JSON.text)
    json["file"] = file.map { .number($0) }
    return json
  }
}

extension Preview.Shape {
  fileprivate var json: JSON {
    [
      "sort": .text(sort), "text": .text(text), "colour": .text(colour),
      "boxes": .list(boxes.map { .list($0.map { .number($0) }) }),
    ]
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

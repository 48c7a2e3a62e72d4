internal import BuiltinContracts
internal import Documents
internal import Importing
internal import Layout
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import NodeAPI
internal import Projection

// What is sealed in records. Each opening is an event in the record's trail, so these are POST.
extension Kind {
  var contentRoutes: [Route] {
    guard assets.hasContents || assets.isPublic else { return [] }
    let ground: JSON = ["purpose": .string, "authorisation": .string]
    let field = JSON.shape(["key": .string, "label": .string, "value": [:]])
    let file = JSON.shape(["type": .string, "content": .file, "fields": .array(field)])
    let open = Route(
      method: "POST", path: "/v1/\(name)/{key}/open", name: "\(name)Open",
      summary: "Opens the record's files, by the member's own right or under an authorisation.",
      roles: assets.isPublic ? [] : .only(.opener), body: .fields(ground),
      answer: .shape(["use": .string, "files": .array(file)])
    ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.open(self, call) }
    }
    let layout = Route(
      method: "POST", path: "/v1/\(name)/{key}/layout", name: "\(name)Layout",
      summary: "Opens the record, and answers with a layout file that has its originals inside.",
      roles: .only(.opener), body: .fields(ground + ["format": .choice(Desk.formats)])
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
    let (use, files): (AssetID?, [[UInt8]])
    if asset.isPublic {
      guard let record = try await ledger.record(asset).record else {
        throw Problem.absent(call.key)
      }
      (use, files) = (nil, try await ledger.documents(of: asset, record.head))
    } else {
      let opened = try await self.use(of: asset, call)
      (use, files) = (
        opened, try await ledger.files(of: asset, under: opened, by: identity, timeMs: nowMs())
      )
    }
    // What was read under a consent is not kept: the consent may be revoked.
    let indexes = configuration.rules.indexOpened && call.fields["authorisation"] == nil
    let outlines = try await blocking { [projection] in
      let outlines = files.map {
        (try? FileReader().read(ByteSource($0)))?.content.outline ?? Outline()
      }
      if indexes {
        let text = outlines.flatMap(\.texts).joined(separator: "\n")
        try projection.index(text: text, table: kind.name, key: call.key)
      }
      return outlines
    }
    let described = zip(files, outlines).map { file, outline -> JSON in
      [
        "type": .text(FileForm(file).nameExtension), "content": .base64(file),
        "fields": outline.json,
      ]
    }
    return WebResponse(["use": .text(use?.key ?? ""), "files": .list(described)])
  }

  fileprivate func layout(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    let name = call.fields["format"] ?? "pdf"
    guard let format = name.text.flatMap(LayoutRenderer.Format.init) else {
      throw Problem.invalid("format", name, oneOf: Self.formats)
    }
    let asset = kind.asset(call.key)
    let use = try await use(of: asset, call)
    // A grantee gets the record's value only with a content.
    let value = try await ledger.content(of: asset, under: use, by: identity, timeMs: nowMs()).value
    let files = try await ledger.files(of: asset, under: use, by: identity, timeMs: nowMs())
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

  fileprivate var texts: [String] {
    entries.flatMap { entry in
      switch entry.value {
      case .group(let outline): outline.texts
      case .list(let outlines): outlines.flatMap(\.texts)
      default: [entry.value.words ?? ""]
      }
    }
  }
}

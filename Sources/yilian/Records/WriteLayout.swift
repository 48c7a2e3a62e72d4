internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import Layout
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

/// The options of every command that writes a layout file.
struct LayoutOptions: ParsableArguments {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "layout",
    abstract: "Writes the record's layout file (版式文件), PDF or OFD, with its originals inside.",
    discussion: """
      Its style is the publication REGION:STYLE-KIND of the record's region, city or province, or \
      else the built-in one. The opening is an event in the record's trail.
      """)

  @OptionGroup var opening: OpeningOptions
  @OptionGroup var file: LayoutFile

  func write(
    _ asset: AssetID, invoices: InvoiceParser = InvoiceParser(), in session: Session
  ) async throws {
    let count = try await file.write(asset, invoices: invoices) {
      let reason = opening.reason("\(asset.namespace) layout", by: session.identity)
      let use = try await session.ledger.open([asset], because: reason, by: session.identity)
      return try await session.layoutSource(of: asset, under: use)
    }
    Terminal.print("wrote \(count) bytes to \(file.out), commitment checked")
  }
}

/// Where a layout file goes, and how it looks.
struct LayoutFile: ParsableArguments {
  @Option(help: "The file to write. Its name ends with .pdf or .ofd.")
  var out: String
  @Option(help: "A folder whose file KIND.json is used instead of the published style.")
  var styles: String?

  /// - Returns: The file's size in bytes.
  func write(
    _ asset: AssetID, invoices: InvoiceParser = InvoiceParser(),
    from read: () async throws -> LayoutSource
  ) async throws -> Int {
    let file = URL(filePath: out)
    guard let format = LayoutRenderer.Format(rawValue: file.pathExtension.lowercased()) else {
      throw Failure.usage("--out is '\(out)': end its name with .pdf or .ofd")
    }
    let source = try await read()
    let bytes: [UInt8]
    do {
      bytes = try LayoutRenderer(styles: styles, invoices: invoices).render(
        source.files, kind: asset.namespace, key: asset.key, status: source.status,
        published: source.style, documents: source.documents, as: format)
    } catch {
      throw Failure.refused(Words(finished: "\(error)"))
    }
    try Files.write(bytes, to: file, isSecret: true)
    return bytes.count
  }
}

struct WriteLayout<Kind: RecordDomain>: RecordCommand {
  static var configuration: CommandConfiguration { LayoutOptions.configuration }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var layout: LayoutOptions

  func run(in session: Session) async throws { try await layout.write(name.asset, in: session) }
}

struct WriteInvoiceLayout: SessionCommand {
  static let configuration: CommandConfiguration = LayoutOptions.configuration

  @OptionGroup var invoice: InvoiceName
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var dialects: DialectOptions
  @OptionGroup var layout: LayoutOptions

  func run(in session: Session) async throws {
    try await layout.write(invoice.asset, invoices: dialects.parser(), in: session)
  }
}

/// Prints a built-in style, as the start of one's own.
struct PrintStyle: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "style", abstract: "Prints the built-in style of layout files, to be edited.",
    discussion: """
      Publish the edited file as REGION:STYLE-KIND with --sort style: layout files of that \
      region's records then have it.
      """)

  @Argument(help: "The kind of record: invoice, settlement, archive or statement.")
  var kind: String

  func run() throws {
    let kind = try choice(kind, "KIND", of: ["invoice", "settlement", "archive", "statement"])
    Terminal.printLines(of: LayoutRenderer.builtInStyle(of: kind) ?? "")
  }
}

extension Publish {
  /// Refuses a style that would stop every layout file of its region.
  func checkStyle(_ sort: PublicationFacts.Sort, _ documents: [[UInt8]]) throws {
    guard sort == .style else { return }
    guard Publications.styledKind(of: name.record) != nil, let json = documents.first else {
      return Terminal.error(
        "layout files take a style from the first --file of REGION:STYLE-KIND, "
          + "where KIND is invoice, settlement, archive or statement")
    }
    do { try LayoutRenderer.check(published: (file[0], json)) } catch {
      throw Failure.refused(Words(finished: "\(error)"))
    }
  }
}

internal import BuiltinContracts
package import Cryptography
package import Documents
internal import LedgerModel
public import LightVerifier
public import Wire

/// The sealed files of a record, opened.
public struct OpenedRecord: Sendable {
  public struct File: Sendable {
    public let bytes: [UInt8]
    /// With it anybody can check `bytes` against a commitment in the value (C2). A part of a parcel
    /// has none, nor has what is still sealed as a packet's content.
    public let blinding: [UInt8]?
    /// The name in the record's list of documents.
    public var name: String?

    public init(_ bytes: [UInt8], blinding: [UInt8]? = nil) {
      self.bytes = bytes
      self.blinding = blinding
    }
  }

  /// A document of the record's list.
  package struct Document: Sendable {
    package let entry: DocumentList.Entry
    /// Its place in `files`; `nil` if the ledger does not hold it.
    package let file: Int?
  }

  /// The record when its main content was opened.
  public let value: ProvenValue
  /// The proof of `value`.
  public let bundle: WireProofBundle
  /// The main one first. Of a record with a list of documents, only those that the ledger holds.
  public private(set) var files: [File]
  /// The evidence from which a foreign chain's file was taken.
  public var foreign: ForeignProof?
  /// All documents in their order; `nil` for a record without a list.
  package private(set) var documents: [Document]?
  /// The values with which anybody can compare files with the record's commitments.
  package private(set) var disclosures: [Disclosure] = []

  init(value: ProvenValue, bundle: WireProofBundle, file: File, foreign: ForeignProof? = nil) {
    self.value = value
    self.bundle = bundle
    self.foreign = foreign
    files = [file]
  }

  /// Takes parcels apart, and puts the files in the order of the list.
  /// - Parameter contents: Each as it was sealed, the main one first.
  mutating func take(_ contents: [(sealed: RecordContent, file: File)]) {
    var list: DocumentList?
    files = []
    for (sealed, file) in contents {
      let isParcel = sealed.schema == Records.parcelSchema
      for part in PlainContent(schema: sealed.schema, file.bytes).parts {
        if part.schema == DocumentList.schema, !files.isEmpty,
          let found = DocumentList(json: part.bytes)
        {
          list = found
        } else {
          files.append(File(part.bytes, blinding: isParcel ? nil : file.blinding))
        }
      }
      guard !isParcel, let blinding = file.blinding else { continue }
      let isList = sealed.schema == DocumentList.schema
      disclosures.append(
        Disclosure(
          commitment: sealed.commitment.octets, blinding: blinding, list: isList ? file.bytes : nil)
      )
    }
    if let list { arrange(by: list) }
  }

  /// A document is held only if a file has its digest, whatever its sealer has claimed.
  private mutating func arrange(by list: DocumentList) {
    let rest = files.dropFirst()
    var spare: [String: [Int]] = [:]
    for place in rest.indices.reversed() {
      let digest = list.digest(of: files[place].bytes)
      spare[digest, default: []].append(place)
    }
    var arranged = Array(files.prefix(1))
    var held: [String: Int] = [:]
    documents = list.documents.map { entry in
      guard let digest = entry.digest else { return Document(entry: entry, file: nil) }
      if let place = spare[digest]?.popLast() {
        held[digest] = arranged.count
        arranged.append(files[place])
        arranged[arranged.count - 1].name = entry.name
      }
      return Document(entry: entry, file: held[digest])
    }
    files = arranged + spare.values.joined().sorted().map { files[$0] }
  }
}

/// The blinding of one content, with the content itself if that is a list of documents.
/// - Source: docs/spec/30-archives.md, rule F7.
package struct Disclosure: Hashable, Sendable {
  package let commitment: [UInt8]
  package let blinding: [UInt8]
  package let list: [UInt8]?

  package init(commitment: [UInt8], blinding: [UInt8], list: [UInt8]?) {
    self.commitment = commitment
    self.blinding = blinding
    self.list = list
  }

  /// Whether the bytes are the content that it discloses.
  package func opens(to bytes: [UInt8], schema: UInt32, suite: any CryptoSuite) -> Bool {
    SealedContent.commitment(bytes, schema: schema, blinding: blinding, suite: suite).bytes
      == commitment
  }
}

extension DocumentList {
  /// The algorithm of the lists that are made on a chain.
  package static func algorithm(of suite: any CryptoSuite) -> String {
    suite.id == .sm ? "SM3" : "SHA256"
  }

  /// The digest of bytes as this list writes it.
  package func digest(of bytes: [UInt8]) -> String {
    let suite: SuiteID = algorithm == "SM3" ? .sm : .intl
    return "\(algorithm):\(suite.suite.hash(bytes.span).hex)"
  }
}

import BuiltinContracts
import Cryptography
import Documents
import Foundation
import LedgerClient
import LedgerModel
import TestSupport
import Testing
import Wire

@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

@Suite struct ArchiveCheckTests {
  static let name = "460000:X097-2026-D30-12"

  let voucher: [UInt8]
  let package: [UInt8]

  init() throws {
    voucher = try Self.fixture("files/settlement-voucher.json")
    package = try Self.fixture("files/archive-package.xml")
  }

  @Test("Each named document must be there, with its checksum")
  func documents() throws {
    #expect(try problems(package, voucher) == [])
    #expect(try problems(package) == [.missingDocument])
    #expect(try problems(package, voucher + [0x20]) == [.otherChecksum])
    #expect(try problems() == [.missingDocument])
    let inside = "<编码数据>\(Data(voucher).base64EncodedString())</编码数据></文档数据>"
    let whole = String(decoding: package, as: UTF8.self).replacing("</文档数据>", with: inside)
    #expect(try problems(Array(whole.utf8)) == [])
  }

  @Test("The entry of one of several archives names its documents too")
  func entry() throws {
    guard case .archive(let read) = try FileReader().read(ByteSource(package)).content else {
      throw CancellationError()
    }
    let entry = Array(try JSONEncoder().encode(read.files[0].entry))
    #expect(try problems(entry, voucher) == [])
    #expect(try problems(entry) == [.missingDocument])
    #expect(try problems(entry, voucher + [0x20]) == [.otherChecksum])
    #expect(try problems(Array(#"{"code": "A-1", "title": "无文档"}"#.utf8)) == [.missingDocument])
  }

  @Test(
    "A cut file does not parse",
    arguments: [
      "inbox/2 its print.pdf", "inbox/5 same invoice.ofd", "files/settlement-voucher.json",
      "invoices/0011-blue-46060225-7766385917.xml",
    ])
  func usable(path: String) throws {
    let file = try Self.fixture(path)
    #expect(try problems(file) == [])
    #expect(try problems(Array(file.prefix(file.count / 3))) == [.unreadableFile])
  }

  @Test("A file that is named PDF must be one")
  func otherForm() throws {
    let entry = Array(#"{"code": "A-1", "documents": [{"name": "病历.pdf"}]}"#.utf8)
    #expect(try problems(entry, Array("no document".utf8)) == [.unreadableFile])
  }

  @Test("An archive without its document is not handed over until it has passed a check")
  func transfer() async throws {
    let chain = try MemoryChain()
    let session = chain["insurance"]
    func state() async throws -> ArchiveState {
      try await chain.ledger.existing(ArchiveState.self, Archives.asset(Self.name))
    }
    func cause() async throws -> String? {
      do {
        _ = try await session.transfer(
          archive: Self.name, to: "finance", statement: "460000:H", Decision())
        return nil
      } catch let objection as Objection { return objection.cause }
    }
    try await file(withDocument: false, on: chain)
    #expect(try await state().checks.map(\.problems) == [["missing-document"]])
    // The ledger refuses these files, so their check says nothing of its archive.
    try await file(withDocument: true, on: chain)
    #expect(try await state().checks.map(\.complete) == [false])
    try await session.submit(
      session.check(archive: Self.name, ArchiveCheck(at: .transfer), by: nil))
    #expect(
      try await state().checks.map { [$0.authentic, $0.complete, $0.usable, $0.secure] }.last == [
        true, false, true, true,
      ])
    #expect(try await cause() == "archive.check_failed")

    try await file(withDocument: true, updates: true, on: chain)
    #expect(try await cause() == nil)
    try await session.submit(
      session.check(archive: Self.name, ArchiveCheck(at: .transfer, lacking: ["secure"]), by: nil))
    #expect(try await cause() == "archive.check_failed")
  }

  @Test("A check of earlier files does not cover the present ones")
  func unchecked() async throws {
    let chain = try MemoryChain()
    func transfer() async throws {
      _ = try await chain["insurance"].transfer(
        archive: Self.name, to: "finance", statement: "460000:H", Decision())
    }
    try await file(withDocument: true, on: chain)
    try await transfer()
    try await file(withDocument: false, updates: true, checks: false, on: chain)
    let objection = await #expect(throws: Objection.self) { try await transfer() }
    #expect(objection?.cause == "archive.unchecked")
  }

  private func file(
    withDocument: Bool, updates: Bool = false, checks: Bool = true, on chain: MemoryChain
  ) async throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    try Data(package).write(to: folder.appending(path: "package.xml"))
    if withDocument {
      try Data(voucher).write(to: folder.appending(path: "settlement-voucher.json"))
    }
    var reading = Archives.Reading()
    (reading.place, reading.checked) = ("460000", checks)
    var records = RecordImport(
      try await RecordSubmitter<Archives>(
        chain.ledger, as: chain["insurance"].identity, owner: nil, person: "", updates: updates))
    _ = try await records.run(
      FileList([folder.appending(path: "package.xml").path]), reading: reading)
  }

  private func problems(_ files: [UInt8]...) throws -> [ArchiveInspection.Problem] {
    let documents = files.dropFirst().map { CaseFile(name: nil, $0, digest: FileList.digest) }
    return try ArchiveInspection(main: files.first, documents: documents, digest: FileList.digest)
      .problems.map(\.problem)
  }

  private static func fixture(_ path: String) throws -> [UInt8] {
    Array(try Data(contentsOf: Checkout.fixtures.appending(path: path)))
  }
}

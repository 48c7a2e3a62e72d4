import Foundation
import NetworkLayout
import Testing

@Suite("Secret files") struct FilesTests {
  @Test("Replacing a secret leaves its neighbours alone, and nothing that others could read")
  func replace() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    let (key, next) = (folder.appending(path: "a.key"), folder.appending(path: "a.key.new"))
    try Files.write([1], to: key)
    try Files.create(key: [2], at: next)

    try Files.write([3], to: key, isSecret: true)

    #expect(try [key, next].map { try Files.read($0) } == [[3], [2]])
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path).count == 2)
    let mode = try FileManager.default.attributesOfItem(atPath: key.path)[.posixPermissions]
    #expect(mode as? Int == 0o600)
  }
}

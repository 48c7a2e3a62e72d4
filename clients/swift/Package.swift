// swift-tools-version: 6.3
import PackageDescription

// In a package of your own, write the repository's URL and a tag or commit here.
let repository: String = Context.environment["YILIAN_GIT"] ?? "file:///srv/git/yilian"
let revision: String = Context.environment["YILIAN_REVISION"] ?? "main"

/// SwiftPM names a package after the end of its URL.
func products(_ names: String...) -> [Target.Dependency] {
  let package = String(repository.split(separator: "/").last ?? "").replacing(".git", with: "")
  return names.map { .product(name: $0, package: package) }
}

let package: Package = Package(
  name: "yilian-examples",
  dependencies: [.package(url: repository, revision: revision)],
  targets: [
    .executableTarget(
      name: "QuickStart",
      dependencies: products(
        "LedgerClient", "LightVerifier", "BuiltinContracts", "Documents", "LedgerModel", "Wire",
        "Cryptography")),
    .executableTarget(
      name: "VerifyOnly", dependencies: products("LightVerifier", "LedgerModel", "Wire")),
  ])

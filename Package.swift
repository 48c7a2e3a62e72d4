// swift-tools-version: 6.3
import PackageDescription

// One line per target, bottom layer first. A target may name only targets above it in this list. The
// folders of Sources are at the end.
let package = Package(
  name: "yilian",
  products: [
    .executable(name: "yilian-node", targets: ["yilian-node"]),
    .executable(name: "yilian-router", targets: ["yilian-router"]),
    .executable(name: "yilian-desk", targets: ["yilian-desk"]),
    .executable(name: "yilian", targets: ["yilian"]),
    .library(name: "LedgerClient", targets: ["LedgerClient"]),
    .library(name: "LightVerifier", targets: ["LightVerifier"]),
    .library(name: "GatewayKit", targets: ["GatewayKit"]),
    .library(name: "RESTGateway", targets: ["RESTGateway"]),
    .library(name: "Cryptography", targets: ["Cryptography"]),
    .library(name: "Documents", targets: ["Documents"]),
    .library(name: "LedgerModel", targets: ["LedgerModel"]),
    .library(name: "Merkle", targets: ["Merkle"]),
    // For the package in Fuzz/.
    .library(name: "FuzzEntries", targets: ["FuzzEntries"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-protobuf", from: "1.39.0"),
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
    .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.6"),
    .package(url: "https://github.com/apple/swift-nio-extras", from: "1.35.2"),
    .package(url: "https://github.com/apple/swift-http-types", from: "1.8.0"),
    .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
    .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.1"),
    .package(url: "https://github.com/swift-server/async-http-client", from: "1.37.0"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
  ],
  targets: [
    // 0. C libraries of the host
    .systemLibrary(
      name: "CRocksDB", pkgConfig: "rocksdb", providers: [.apt(["librocksdb-dev"])]),
    .systemLibrary(name: "COpenSSL", pkgConfig: "libcrypto", providers: [.apt(["libssl-dev"])]),
    .systemLibrary(
      name: "CGcrypt", pkgConfig: "libgcrypt", providers: [.apt(["libgcrypt20-dev"])]),
    .systemLibrary(name: "CSodium", pkgConfig: "libsodium", providers: [.apt(["libsodium-dev"])]),
    .systemLibrary(name: "CP11Kit", pkgConfig: "p11-kit-1", providers: [.apt(["libp11-kit-dev"])]),
    .systemLibrary(
      name: "CGFShare", pkgConfig: "libgfshare", providers: [.apt(["libgfshare-dev"])]),
    .systemLibrary(name: "CLibXML2", pkgConfig: "libxml-2.0", providers: [.apt(["libxml2-dev"])]),
    .systemLibrary(name: "CLibZip", pkgConfig: "libzip", providers: [.apt(["libzip-dev"])]),
    .systemLibrary(name: "CSQLite", pkgConfig: "sqlite3", providers: [.apt(["libsqlite3-dev"])]),
    .systemLibrary(name: "CPostgreSQL", pkgConfig: "libpq", providers: [.apt(["libpq-dev"])]),
    .systemLibrary(
      name: "CHarfBuzz", pkgConfig: "harfbuzz-subset", providers: [.apt(["libharfbuzz-dev"])]),
    .systemLibrary(
      name: "CQREncode", pkgConfig: "libqrencode", providers: [.apt(["libqrencode-dev"])]),
    .systemLibrary(name: "CMalloc"),
    // 1. Foundations
    .target(name: "Wording"),
    .target(name: "SM2Curve"),
    .target(name: "CSM3Lanes", cSettings: [.unsafeFlags(["-O2"], .when(configuration: .debug))]),
    .target(
      name: "Cryptography",
      dependencies: [
        "SM2Curve", "CSM3Lanes", "COpenSSL", "CGcrypt", "CSodium", "CP11Kit", "CGFShare",
      ]),
    .target(name: "Storage"),
    .target(name: "RocksStorage", dependencies: ["Storage", "CRocksDB"]),
    .target(
      name: "Wire", dependencies: [.product(name: "SwiftProtobuf", package: "swift-protobuf")],
      exclude: ["Schema"]),
    .target(name: "Documents", dependencies: ["CLibXML2", "CLibZip"]),
    // 2. Facts
    .target(
      name: "LedgerModel",
      dependencies: [
        "Wire", "Cryptography", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(name: "Merkle", dependencies: ["Cryptography"]),
    .target(
      name: "LedgerStore",
      dependencies: ["LedgerModel", "Merkle", "Storage", "Wire", "Cryptography"]),
    .target(
      name: "LightVerifier", dependencies: ["LedgerModel", "Merkle", "Wire", "Cryptography"]),
    // 3. Machines: no clock, socket, disk, thread, Foundation
    .target(
      name: "BuiltinContracts",
      dependencies: [
        "LightVerifier", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ],
      path: "contracts",
      exclude: [
        "accounts/README.md", "accounts/accounts.proto", "archives/README.md",
        "archives/archives.proto", "authorisations/README.md",
        "authorisations/authorisations.proto", "claims/README.md", "claims/claims.proto",
        "funds/README.md", "funds/funds.proto", "governance/README.md",
        "invoices/README.md", "invoices/invoice_messages.proto", "invoices/invoices.proto",
        "publications/README.md", "publications/publications.proto", "records/README.md",
        "records/records.proto", "registry/README.md", "relay/README.md", "relay/blame.proto",
        "relay/gateways.proto", "relay/identity.proto", "relay/messages.proto", "relay/relay.proto",
        "settlements/README.md", "settlements/settlement_messages.proto",
        "settlements/settlements.proto", "statements/README.md", "statements/statements.proto",
      ]),
    .target(
      name: "Execution", dependencies: ["BuiltinContracts", "LedgerModel", "Wire", "Cryptography"]),
    .target(name: "TransactionPool", dependencies: ["LedgerModel", "Cryptography"]),
    .target(name: "Consensus", dependencies: ["Cryptography", "LedgerModel"]),
    .target(
      name: "NodeCore",
      dependencies: [
        "Consensus", "Execution", "LedgerStore", "LightVerifier", "LedgerModel",
        "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(
      name: "RouterCore", dependencies: ["BuiltinContracts", "LedgerModel", "Wire", "Cryptography"]),
    // 4. Adapters
    .target(
      name: "Listening",
      dependencies: [
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
      ]),
    .target(name: "Telemetry", dependencies: ["Listening", "Cryptography"]),
    .target(
      name: "Transport",
      dependencies: [
        "Listening", "Cryptography",
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
      ]),
    .target(name: "NetworkLayout", dependencies: ["Cryptography"]),
    .target(
      name: "Console",
      dependencies: [
        "Wording", "LedgerModel", "Telemetry",
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "UnixSignals", package: "swift-service-lifecycle"),
      ]),
    .target(
      name: "NodeAPI",
      dependencies: [
        "Listening", "Telemetry", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "Hummingbird", package: "hummingbird"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "NIOSSL", package: "swift-nio-ssl"),
        .product(name: "NIOHTTPTypes", package: "swift-nio-extras"),
        .product(name: "HTTPTypes", package: "swift-http-types"),
      ]),
    .target(
      name: "LedgerClient",
      dependencies: [
        "LightVerifier", "LedgerModel", "BuiltinContracts", "Documents", "Wire", "Cryptography",
        "Telemetry",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "NIOSSL", package: "swift-nio-ssl"),
      ]),
    .target(
      name: "Importing",
      dependencies: [
        "LedgerClient", "LightVerifier", "LedgerModel", "BuiltinContracts", "Documents",
        "NetworkLayout", "Wording", "Wire", "Cryptography",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(
      name: "Audit",
      dependencies: [
        "LedgerClient", "LightVerifier", "LedgerModel", "Merkle", "BuiltinContracts", "Wire",
        "Cryptography", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ], exclude: ["audit.proto"]),
    .target(
      name: "GatewayKit",
      dependencies: [
        "LedgerModel", "Storage", "Wire",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ],
      exclude: ["gateway.proto"]),
    .target(
      name: "RESTGateway",
      dependencies: [
        "GatewayKit", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "NIOSSL", package: "swift-nio-ssl"),
      ]),
    .target(
      name: "YilianGateway",
      dependencies: [
        "GatewayKit", "LedgerClient", "LightVerifier", "LedgerModel", "BuiltinContracts", "Wire",
        "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ]),
    .target(
      name: "Backup",
      dependencies: [
        "NodeCore", "Execution", "BuiltinContracts", "LedgerStore", "LedgerModel", "Merkle",
        "RocksStorage", "Storage", "Listening", "NetworkLayout", "Wire", "Cryptography",
      ]),
    .target(name: "Projection", dependencies: ["CSQLite", "CPostgreSQL"]),
    .target(name: "Layout", dependencies: ["Documents", "CLibZip", "CHarfBuzz", "CQREncode"]),
    .target(name: "CWorkbench", exclude: ["files"]),
    // 5. Assembly
    .target(
      name: "Desk",
      dependencies: [
        "CWorkbench", "Projection", "Layout", "Importing", "LedgerClient", "NodeAPI",
        "LightVerifier", "LedgerModel", "BuiltinContracts", "Documents", "NetworkLayout", "Wording",
        "Wire", "Cryptography",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(
      name: "NodeAssembly",
      dependencies: [
        "CMalloc",
        "RocksStorage", "Storage", "LedgerStore", "BuiltinContracts",
        "Execution", "TransactionPool", "Consensus", "NodeCore", "Listening", "Transport",
        "NodeAPI", "LedgerModel", "NetworkLayout", "Telemetry", "Wire",
        "Cryptography",
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      ]),
    .target(
      name: "RouterAssembly",
      dependencies: [
        "RouterCore", "LedgerClient", "Listening", "Transport", "NodeAPI", "NetworkLayout",
        "LightVerifier",
        "LedgerModel", "BuiltinContracts", "Wire", "Cryptography", "GatewayKit", "RESTGateway",
        "YilianGateway", "RocksStorage", "Storage", "Telemetry",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      ]),
    // 6. Programs
    .executableTarget(
      name: "yilian-desk",
      dependencies: [
        "Desk", "Console", "Importing", "BuiltinContracts", "LedgerModel", "NetworkLayout",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "UnixSignals", package: "swift-service-lifecycle"),
      ]),
    .executableTarget(
      name: "yilian-router",
      dependencies: [
        "RouterAssembly", "Console",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "UnixSignals", package: "swift-service-lifecycle"),
      ]),
    .executableTarget(
      name: "yilian-node",
      dependencies: [
        "NodeAssembly", "Console",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "UnixSignals", package: "swift-service-lifecycle"),
      ]),
    .executableTarget(
      name: "yilian",
      dependencies: [
        "Console", "Importing", "LedgerClient", "RouterCore", "LightVerifier", "LedgerModel",
        "Documents", "Backup", "Audit", "Layout",
        "BuiltinContracts", "NetworkLayout", "Wording", "Wire", "Cryptography",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    // Tests
    .target(
      name: "TestLedger",
      dependencies: [
        "LedgerStore", "LedgerModel", "Execution", "BuiltinContracts", "Storage", "Wire",
        "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ], path: "Tests/TestLedger"),
    .target(
      name: "Simulator",
      dependencies: [
        "NodeCore", "Consensus", "Execution", "BuiltinContracts", "LedgerStore",
        "LedgerModel", "Storage", "TransactionPool", "Wire", "Cryptography", "TestLedger",
      ], path: "Tests/Simulator"),
    .executableTarget(
      name: "yilian-simulate", dependencies: ["Simulator", "NodeCore", "Consensus"],
      path: "Tests/yilian-simulate"),
    .target(
      name: "SM2Oracle", dependencies: ["SM2Curve", "Cryptography", "COpenSSL"],
      path: "Tests/SM2Oracle"),
    .executableTarget(name: "sm2-probe", dependencies: ["SM2Curve"], path: "Tests/sm2-probe"),
    .target(
      name: "FuzzEntries",
      dependencies: [
        "TestLedger", "NodeCore", "Consensus", "LightVerifier", "BuiltinContracts",
        "Execution", "Documents", "LedgerStore", "LedgerModel", "Wire",
        "Cryptography", "SM2Oracle",
      ], path: "Tests/FuzzEntries"),
    .testTarget(
      name: "CryptographyTests",
      dependencies: ["Cryptography", "SM2Curve", "SM2Oracle", "sm2-probe", "CGcrypt", "CSM3Lanes"]),
    .testTarget(name: "StorageTests", dependencies: ["Storage", "RocksStorage"]),
    .testTarget(name: "DocumentsTests", dependencies: ["Documents", "CLibZip"]),
    .testTarget(name: "MerkleTests", dependencies: ["Merkle", "Cryptography"]),
    .testTarget(
      name: "ConsensusTests", dependencies: ["Consensus", "LedgerModel", "Cryptography"]),
    .testTarget(
      name: "ExecutionTests",
      dependencies: [
        "Execution", "BuiltinContracts", "LedgerModel", "Wire", "Cryptography", "TestLedger",
        "LedgerStore",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "RelayTests",
      dependencies: [
        "TestLedger", "RouterCore", "BuiltinContracts", "Execution", "LightVerifier",
        "LedgerStore",
        "LedgerModel", "Storage", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "TransactionPoolTests",
      dependencies: ["TransactionPool", "LedgerModel", "Cryptography"]),
    .testTarget(
      name: "LedgerStoreTests",
      dependencies: [
        "TestLedger", "LedgerStore", "LightVerifier", "LedgerModel", "Merkle", "Storage",
        "RocksStorage", "Wire", "Cryptography",
      ]),
    .testTarget(
      name: "LightVerifierTests",
      dependencies: [
        "TestLedger", "LightVerifier", "LedgerStore", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "NodeCoreTests",
      dependencies: [
        "NodeCore", "FuzzEntries", "TestLedger", "BuiltinContracts", "Execution", "Consensus",
        "LedgerStore", "LightVerifier", "LedgerModel", "RocksStorage", "Storage", "Wire",
        "Cryptography", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "SimulatorTests",
      dependencies: [
        "Simulator", "TestLedger", "NodeCore", "Consensus", "LedgerStore", "LedgerModel",
        "Storage", "Cryptography",
      ]),
    .testTarget(
      name: "TransportTests",
      dependencies: [
        "Transport", "Cryptography",
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
      ]),
    .testTarget(
      name: "NodeAPITests",
      dependencies: [
        "NodeAPI", "Listening", "Cryptography", "Wire",
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      ]),
    .testTarget(
      name: "NodeAssemblyTests",
      dependencies: [
        "NodeAssembly", "NodeCore", "Cryptography", "LedgerStore", "TestLedger", "Transport",
        .product(name: "Logging", package: "swift-log"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ]),
    .testTarget(
      name: "LedgerClientTests",
      dependencies: [
        "LedgerClient", "BuiltinContracts", "NodeAPI", "Documents", "Cryptography", "Wire",
        .product(name: "Logging", package: "swift-log"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ]),
    .target(
      name: "GatewayConformance", dependencies: ["GatewayKit"], path: "Tests/GatewayConformance"),
    .target(
      name: "BureauServer",
      dependencies: [
        "GatewayConformance", "RESTGateway", "GatewayKit", "Wire", "Cryptography",
        .product(name: "Hummingbird", package: "hummingbird"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "HTTPTypes", package: "swift-http-types"),
        .product(name: "Logging", package: "swift-log"),
      ], path: "Tests/BureauServer"),
    .testTarget(
      name: "GatewayTests",
      dependencies: [
        "BureauServer", "GatewayConformance", "RESTGateway", "GatewayKit", "RocksStorage",
        "Storage", "LedgerModel", "Wire", "Cryptography", "TestLedger",
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "Hummingbird", package: "hummingbird"),
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "HTTPTypes", package: "swift-http-types"),
        .product(name: "Logging", package: "swift-log"),
      ]),
    .testTarget(name: "TelemetryTests", dependencies: ["Telemetry", "Cryptography"]),
    .testTarget(name: "NetworkLayoutTests", dependencies: ["NetworkLayout"]),
    .testTarget(
      name: "BackupTests",
      dependencies: [
        "Backup", "TestLedger", "NodeCore", "Execution", "BuiltinContracts", "LedgerStore",
        "LedgerModel", "RocksStorage", "Storage", "NetworkLayout", "Wire", "Cryptography",
      ]),
    .testTarget(
      name: "AuditTests",
      dependencies: [
        "Audit", "TestLedger", "LedgerStore", "Execution", "BuiltinContracts", "LedgerModel",
        "LightVerifier", "Storage", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(name: "TidyTests"),
    .testTarget(
      name: "WordingTests",
      dependencies: [
        "Console", "Wording",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ]),
    .testTarget(name: "LayoutTests", dependencies: ["Layout", "Documents"]),
    .testTarget(name: "ProjectionTests", dependencies: ["Projection"]),
    .testTarget(
      name: "DeskTests",
      dependencies: [
        "Desk", "BuiltinContracts", "NetworkLayout", "NodeAPI", "Wire", "Cryptography",
        "LedgerModel", "TestLedger", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "EndToEndTests",
      dependencies: [
        "yilian", "yilian-node", "yilian-router", "yilian-desk", "Importing", "LedgerClient",
        "LightVerifier", "LedgerModel",
        "NetworkLayout", "NodeAPI", "NodeCore", "Transport", "BuiltinContracts", "Documents",
        "Wire",
        "Cryptography", "YilianGateway", "GatewayKit", "GatewayConformance", "BureauServer",
        "RESTGateway", "TestLedger",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      ],
      exclude: ["Disk"]),
  ],
  swiftLanguageModes: [.v6]
)

// Each area uses only those before it; `contracts` stands between ledger and node.
let areas: KeyValuePairs = [
  "foundation": [
    "CRocksDB", "COpenSSL", "CGcrypt", "CSodium", "CLibXML2", "CLibZip", "Wording", "Cryptography",
    "Storage", "RocksStorage", "Wire", "Documents", "Listening", "Transport", "NetworkLayout",
    "SM2Curve", "CSM3Lanes", "CSQLite", "CHarfBuzz", "CQREncode", "CPostgreSQL", "Telemetry",
    "CP11Kit", "CGFShare", "CMalloc",
  ],
  "ledger": ["LedgerModel", "Merkle", "LedgerStore", "LightVerifier"],
  "node": [
    "Execution", "TransactionPool", "Consensus", "NodeCore", "NodeAPI", "Console", "NodeAssembly",
    "yilian-node", "Backup",
  ],
  "client": [
    "LedgerClient", "Importing", "Projection", "Layout", "CWorkbench", "Desk", "yilian-desk",
    "Audit",
  ],
  "relay": [
    "RouterCore", "GatewayKit", "RESTGateway", "YilianGateway", "RouterAssembly", "yilian-router",
  ],
]
for (area, names) in areas {
  for target in package.targets where names.contains(target.name) {
    target.path = "Sources/\(area)/\(target.name)"
  }
}

// The same strictness for all; pointers only where a C library has its owner, and in what protobuf
// generates.
let unsafeAllowed: Set = [
  "Cryptography", "RocksStorage", "Documents", "Wire", "BuiltinContracts", "GatewayKit",
  "SM2Oracle", "Projection", "Layout", "Audit",
]
for target in package.targets where [.regular, .executable, .test].contains(target.type) {
  target.swiftSettings = [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .treatAllWarnings(as: .error),
  ]
  if target.type == .regular, !unsafeAllowed.contains(target.name) {
    target.swiftSettings?.append(.strictMemorySafety())
  }
  // Unoptimised, this arithmetic is far slower than OpenSSL, and tests check many signatures.
  if target.name == "SM2Curve" {
    target.swiftSettings?.append(.unsafeFlags(["-O"], .when(configuration: .debug)))
  }
}

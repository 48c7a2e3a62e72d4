// swift-tools-version: 6.3
import PackageDescription

// Areas and their targets, bottom layer first. A target may name only targets that stand before it
// in this file: .ci/layers checks that.

// Cryptography, storage, the wire format and links, with their C libraries.
let foundation = area(
  "Sources/foundation",
  [
    .systemLibrary(
      name: "CRocksDB", pkgConfig: "rocksdb", providers: [.apt(["librocksdb-dev"])]),
    .systemLibrary(name: "COpenSSL", pkgConfig: "libcrypto", providers: [.apt(["libssl-dev"])]),
    .systemLibrary(
      name: "CGcrypt", pkgConfig: "libgcrypt", providers: [.apt(["libgcrypt20-dev"])]),
    .systemLibrary(name: "CSodium", pkgConfig: "libsodium", providers: [.apt(["libsodium-dev"])]),
    .systemLibrary(name: "CP11Kit", pkgConfig: "p11-kit-1", providers: [.apt(["libp11-kit-dev"])]),
    .systemLibrary(
      name: "CGFShare", pkgConfig: "libgfshare", providers: [.apt(["libgfshare-dev"])]),
    .systemLibrary(name: "CMalloc"),
    .systemLibrary(name: "CFileIdentity"),
    .target(name: "CSM2Lanes", cSettings: [.unsafeFlags(["-O2"], .when(configuration: .debug))]),
    .target(name: "SM2Curve", dependencies: ["CSM2Lanes"]),
    .target(name: "CSM3Lanes", cSettings: [.unsafeFlags(["-O2"], .when(configuration: .debug))]),
    .target(name: "Waiting"),
    .target(name: "Pacing"),
    .target(
      name: "Cryptography",
      dependencies: [
        "SM2Curve", "CSM3Lanes", "COpenSSL", "CGcrypt", "CSodium", "CP11Kit", "CGFShare", "Waiting",
      ]),
    .target(name: "CChecksum", linkerSettings: [.linkedLibrary("isal")]),
    .target(name: "Storage", dependencies: ["CChecksum"]),
    .target(name: "RocksStorage", dependencies: ["Storage", "CRocksDB", "CFileIdentity"]),
    .target(
      name: "Wire", dependencies: [.product(name: "SwiftProtobuf", package: "swift-protobuf")],
      exclude: ["Schema"]),
    .target(
      name: "Listening",
      dependencies: [
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
      ]),
    .target(name: "Telemetry", dependencies: ["Listening", "Cryptography", "Waiting"]),
    .target(
      name: "Transport",
      dependencies: [
        "Listening", "Cryptography",
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
      ]),
  ])

// Blocks, state and proofs.
let ledger = area(
  "Sources/ledger",
  [
    .target(
      name: "LedgerModel",
      dependencies: [
        "Wire", "Cryptography", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(name: "Merkle", dependencies: ["Cryptography"]),
    .target(name: "PagedIndex", dependencies: ["Storage", "Cryptography"]),
    .target(
      name: "LedgerStore",
      dependencies: ["LedgerModel", "Merkle", "PagedIndex", "Storage", "Wire", "Cryptography"]),
    .target(
      name: "LightVerifier", dependencies: ["LedgerModel", "Merkle", "Wire", "Cryptography"]),
  ])

// One folder for each contract.
let contracts = area(
  "Sources/contracts",
  [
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
        "invoices/phone_matches.proto",
        "publications/README.md", "publications/publications.proto", "records/README.md",
        "records/records.proto", "registry/README.md", "relay/README.md", "relay/blame.proto",
        "relay/gateways.proto", "relay/identity.proto", "relay/messages.proto", "relay/relay.proto",
        "settlements/README.md", "settlements/settlement_messages.proto",
        "settlements/settlements.proto", "statements/README.md", "statements/statements.proto",
      ])
  ])

// Shared by all programs: messages, configuration files, logs, the clock, and HTTP both ways.
let runtime = area(
  "Sources/runtime",
  [
    .target(name: "CTranslations", exclude: ["zh"]),
    .target(name: "Wording", dependencies: ["CTranslations"]),
    .target(name: "NetworkLayout", dependencies: ["Cryptography"]),
    .target(name: "Clocks"),
    .target(
      name: "HTTPServer",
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
      name: "OutboundHTTP",
      dependencies: [
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "NIOSSL", package: "swift-nio-ssl"),
      ]),
    .target(
      name: "Buckets",
      dependencies: [
        "OutboundHTTP", "Clocks", "NetworkLayout", "Storage", "Cryptography",
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "NIOSSL", package: "swift-nio-ssl"),
      ]),
    .target(
      name: "BackupStore",
      dependencies: [
        "Buckets", "Clocks", "NetworkLayout", "LedgerModel", "Storage", "Cryptography",
      ]),
    .plugin(name: "StampCommit", capability: .buildTool(), exclude: ["stamp"]),
    .target(
      name: "Console",
      dependencies: [
        "Wording", "LedgerModel", "Telemetry", "OutboundHTTP", "Cryptography",
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "UnixSignals", package: "swift-service-lifecycle"),
      ], plugins: ["StampCommit"]),
  ])

// Consensus, execution and the client API.
let node = area(
  "Sources/node",
  [
    .target(
      name: "Execution", dependencies: ["BuiltinContracts", "LedgerModel", "Wire", "Cryptography"]),
    .target(name: "TransactionPool", dependencies: ["LedgerModel", "Cryptography"]),
    .target(name: "Consensus", dependencies: ["Cryptography", "LedgerModel"]),
    .target(
      name: "NodeCore",
      dependencies: [
        "Consensus", "Execution", "LedgerStore", "LightVerifier", "LedgerModel",
        "Wire", "Cryptography", "Pacing",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(
      name: "NodeAPI",
      dependencies: [
        "HTTPServer", "Listening", "Telemetry", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "Hummingbird", package: "hummingbird"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "HTTPTypes", package: "swift-http-types"),
      ]),
    .target(
      name: "BucketArchives",
      dependencies: [
        "Buckets", "LedgerStore", "LedgerModel", "RocksStorage", "Storage", "Cryptography",
      ]),
    .target(
      name: "Backup",
      dependencies: [
        "BackupStore", "Buckets", "BucketArchives", "Clocks",
        "NodeCore", "Execution", "BuiltinContracts", "LedgerStore", "LedgerModel", "Merkle",
        "RocksStorage", "Storage", "Listening", "NetworkLayout", "Wire", "Cryptography",
      ]),
    .target(
      name: "Succession",
      dependencies: [
        "Backup", "BackupStore",
        "BuiltinContracts", "LedgerStore", "LightVerifier", "LedgerModel", "Merkle",
        "RocksStorage", "Storage", "NetworkLayout", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(
      name: "NodeAssembly",
      dependencies: [
        "Waiting", "Pacing",
        "Backup", "Buckets", "BucketArchives", "Clocks", "HTTPServer", "CMalloc",
        "RocksStorage", "Storage", "LedgerStore", "BuiltinContracts",
        "Execution", "TransactionPool", "Consensus", "NodeCore", "Listening", "Transport",
        "NodeAPI", "LedgerModel", "NetworkLayout", "Telemetry", "Wire",
        "Cryptography",
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      ]),
    .executableTarget(
      name: "yilian-node",
      dependencies: [
        "NodeAssembly", "NetworkLayout", "Console",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "UnixSignals", package: "swift-service-lifecycle"),
      ]),
  ])

// Readers and writers of invoices, tables, bank files and PDF.
let documents = area(
  "Sources/documents",
  [
    .systemLibrary(name: "CLibXML2", pkgConfig: "libxml-2.0", providers: [.apt(["libxml2-dev"])]),
    .systemLibrary(name: "CLibZip", pkgConfig: "libzip", providers: [.apt(["libzip-dev"])]),
    .systemLibrary(
      name: "CHarfBuzz", pkgConfig: "harfbuzz-subset", providers: [.apt(["libharfbuzz-dev"])]),
    .systemLibrary(
      name: "CQREncode", pkgConfig: "libqrencode", providers: [.apt(["libqrencode-dev"])]),
    .target(name: "Documents", dependencies: ["CLibXML2", "CLibZip"]),
    .target(name: "Layout", dependencies: ["Documents", "CLibZip", "CHarfBuzz", "CQREncode"]),
  ])

// The client library, and the operations that govern and link chains.
let client = area(
  "Sources/client",
  [
    .target(
      name: "ForeignChains",
      dependencies: [
        "Documents", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ], exclude: ["evidence.proto", "fabric.proto"]),
    .target(
      name: "LedgerClient",
      dependencies: [
        "LightVerifier", "LedgerModel", "BuiltinContracts", "Documents", "Wire", "Cryptography",
        "Telemetry", "OutboundHTTP", "ForeignChains", "Clocks", "NetworkLayout", "Merkle",
        "Pacing",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "NIOSSL", package: "swift-nio-ssl"),
      ]),
    .target(
      name: "Audit",
      dependencies: [
        "LedgerClient", "LightVerifier", "LedgerModel", "Merkle", "BuiltinContracts", "Wire",
        "Cryptography", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ], exclude: ["audit.proto"]),
    .target(
      name: "ChainWorkflows",
      dependencies: [
        "Clocks", "LedgerClient", "LightVerifier", "LedgerModel", "BuiltinContracts", "Documents",
        "NetworkLayout", "Wording", "ForeignChains", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
  ])

// Routers, and gateways to external systems.
let relay = area(
  "Sources/relay",
  [
    .target(
      name: "RouterCore",
      dependencies: ["BuiltinContracts", "LedgerModel", "Wire", "Cryptography", "Pacing"]),
    .target(
      name: "GatewayKit",
      dependencies: [
        "Clocks", "LedgerModel", "Storage", "Wire",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ],
      exclude: ["gateway.proto"]),
    .target(
      name: "RESTGateway",
      dependencies: [
        "GatewayKit", "OutboundHTTP", "NetworkLayout", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
      ]),
    .target(
      name: "ForeignGateway",
      dependencies: [
        "GatewayKit", "ForeignChains", "LedgerClient", "BuiltinContracts", "LedgerModel", "Storage",
        "Clocks", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ]),
    .target(
      name: "FabricGateway",
      dependencies: [
        "ForeignGateway", "GatewayKit", "ForeignChains", "LedgerModel", "Clocks", "Wire",
        "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "GRPCCore", package: "grpc-swift-2"),
        // On Linux this product is the transport's core alone. The Posix one would also build a
        // second BoringSSL and an X.509 library, an eighth of the whole build.
        .product(
          name: "GRPCNIOTransportHTTP2TransportServices", package: "grpc-swift-nio-transport"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "NIOTLS", package: "swift-nio"),
        .product(name: "NIOSSL", package: "swift-nio-ssl"),
      ]),
    .target(
      name: "FISCOGateway",
      dependencies: [
        "ForeignGateway", "GatewayKit", "ForeignChains", "OutboundHTTP", "LedgerModel", "Wire",
        "LedgerClient",
        "Clocks", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
      ]),
    .target(
      name: "Connector",
      dependencies: [
        "RESTGateway", "GatewayKit", "ForeignChains", "LedgerClient", "BuiltinContracts",
        "HTTPServer", "NetworkLayout", "Clocks", "RocksStorage", "Storage", "LedgerModel", "Wire",
        "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      ]),
    .target(
      name: "YilianGateway",
      dependencies: [
        "GatewayKit", "LedgerClient", "LightVerifier", "LedgerModel", "BuiltinContracts", "Wire",
        "Cryptography", "ForeignChains",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ]),
    .target(
      name: "RouterAssembly",
      dependencies: [
        "Clocks", "RouterCore", "LedgerClient", "Listening", "Transport", "HTTPServer",
        "NetworkLayout",
        "LightVerifier",
        "LedgerModel", "BuiltinContracts", "Wire", "Cryptography", "GatewayKit", "RESTGateway",
        "YilianGateway", "RocksStorage", "Storage", "Telemetry", "ForeignGateway", "FabricGateway",
        "FISCOGateway", "OutboundHTTP",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      ]),
    .executableTarget(
      name: "yilian-router",
      dependencies: [
        "RouterAssembly", "Connector", "RESTGateway", "GatewayKit", "NetworkLayout", "Clocks",
        "Cryptography", "Console",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "UnixSignals", package: "swift-service-lifecycle"),
      ]),
  ])

// An insurance bureau's application on the ledger: its operations, and its automatic work.
let bureau = area(
  "Sources/bureau",
  [
    .target(
      name: "RecordWorkflows",
      dependencies: [
        "ChainWorkflows", "Clocks", "LedgerClient", "LightVerifier", "LedgerModel",
        "BuiltinContracts", "Documents", "NetworkLayout", "Wording", "OutboundHTTP", "Wire",
        "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
      ]),
    .target(
      name: "ClaimWorkflows",
      dependencies: [
        "RecordWorkflows", "ChainWorkflows", "Clocks", "LedgerClient", "LightVerifier",
        "LedgerModel", "BuiltinContracts", "Documents", "NetworkLayout", "Wording", "Wire",
        "Cryptography", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(
      name: "PaymentWorkflows",
      dependencies: [
        "ClaimWorkflows", "RecordWorkflows", "ChainWorkflows", "Clocks", "LedgerClient",
        "LightVerifier", "LedgerModel", "BuiltinContracts", "Documents", "NetworkLayout", "Wording",
        "Wire", "Cryptography", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(
      name: "Workflows",
      dependencies: ["PaymentWorkflows", "ClaimWorkflows", "RecordWorkflows", "ChainWorkflows"]),
    .target(
      name: "Flows",
      dependencies: [
        "Workflows", "Clocks", "LedgerClient", "LightVerifier", "LedgerModel", "BuiltinContracts",
        "Documents", "NetworkLayout", "Wording", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "Logging", package: "swift-log"),
      ]),
  ])

// A member's API server and its workbench.
let desk = area(
  "Sources/desk",
  [
    .systemLibrary(name: "CSQLite", pkgConfig: "sqlite3", providers: [.apt(["libsqlite3-dev"])]),
    .systemLibrary(name: "CPostgreSQL", pkgConfig: "libpq", providers: [.apt(["libpq-dev"])]),
    .target(
      name: "Projection", dependencies: ["CSQLite", "CPostgreSQL", "NetworkLayout", "Waiting"]),
    .target(name: "CWorkbench", exclude: ["files"]),
    .target(
      name: "Desk",
      dependencies: [
        "Clocks", "CWorkbench", "Projection", "Layout", "Workflows", "LedgerClient", "HTTPServer",
        "LightVerifier", "LedgerModel", "BuiltinContracts", "Documents", "NetworkLayout", "Wording",
        "OutboundHTTP", "ForeignChains", "Wire", "Cryptography", "Telemetry", "Flows",
        "BackupStore", "CFileIdentity", "CMalloc",
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .executableTarget(
      name: "yilian-desk",
      dependencies: [
        "Clocks", "Desk", "Console", "Workflows", "BuiltinContracts", "LedgerModel",
        "NetworkLayout", "Wording", "Cryptography",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "UnixSignals", package: "swift-service-lifecycle"),
      ]),
  ])

// The command line.
let yilian = area(
  "Sources/yilian",
  [
    .executableTarget(
      name: "yilian",
      dependencies: [
        "Clocks", "Console", "Workflows", "LedgerClient", "RouterCore", "LightVerifier",
        "LedgerModel",
        "Documents", "Backup", "Succession", "Audit", "Layout", "ForeignChains", "Flows",
        "BuiltinContracts", "NetworkLayout", "Wording", "Wire", "Cryptography", "CMalloc",
        "OutboundHTTP", .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ], path: "Sources/yilian"),
    .target(
      name: "Programs", dependencies: ["yilian", "yilian-node", "yilian-router", "yilian-desk"],
      path: "packaging/Programs"),
  ])

// They have a package of their own too. Here the tests build them without a second checkout.
let examples = area(
  "clients/swift/Sources",
  [
    .executableTarget(
      name: "QuickStart",
      dependencies: [
        "LedgerClient", "LightVerifier", "BuiltinContracts", "Documents", "LedgerModel", "Wire",
        "Cryptography",
      ]),
    .executableTarget(name: "VerifyOnly", dependencies: ["LightVerifier", "LedgerModel", "Wire"]),
  ])

let testSupport = area(
  "Tests/support",
  [
    .target(name: "TestSupport"),
    .target(
      name: "TestLedger",
      dependencies: [
        "TestSupport",
        "LedgerStore", "LedgerModel", "Execution", "BuiltinContracts", "Storage", "Wire",
        "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(name: "SlowLines", dependencies: ["Transport"]),
    .target(
      name: "Simulator",
      dependencies: [
        "TestSupport", "SlowLines",
        "NodeCore", "Consensus", "Execution", "BuiltinContracts", "LedgerStore",
        "LedgerModel", "Storage", "TransactionPool", "Wire", "Cryptography", "TestLedger",
      ]),
    .executableTarget(
      name: "yilian-simulate", dependencies: ["Simulator", "NodeCore", "Consensus"]),
    .executableTarget(
      name: "yilian-replay",
      dependencies: [
        "TestLedger", "TestSupport", "NodeCore", "Execution", "BuiltinContracts", "LedgerStore",
        "LedgerModel", "RocksStorage", "Storage", "CMalloc", "Wire", "Cryptography",
      ]),
    .target(
      name: "SM2Oracle", dependencies: ["SM2Curve", "Cryptography", "COpenSSL"]),
    .executableTarget(name: "sm2-probe", dependencies: ["SM2Curve"]),
    .target(
      name: "FuzzEntries",
      dependencies: [
        "TestLedger", "NodeCore", "Consensus", "LightVerifier", "BuiltinContracts",
        "Execution", "Documents", "LedgerStore", "LedgerModel", "Wire",
        "Cryptography", "SM2Oracle",
      ]),
    // A test target, because it uses internal parts of the node and the router.
    .testTarget(
      name: "MemoryNation",
      dependencies: [
        "Flows", "Workflows", "PaymentWorkflows", "ClaimWorkflows", "RecordWorkflows",
        "ChainWorkflows", "LedgerClient", "RouterAssembly", "RouterCore", "NodeAssembly",
        "HTTPServer", "Execution", "BuiltinContracts", "Documents", "Clocks", "NetworkLayout",
        "LedgerStore", "LightVerifier", "LedgerModel", "Storage", "Wording", "Wire", "Cryptography",
        "TestLedger", "TestSupport", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "Logging", package: "swift-log"),
      ]),
    // Starting states and steps that the tests of several modules share.
    .testTarget(
      name: "BureauStories",
      dependencies: [
        "MemoryNation", "TestSupport", "Flows", "PaymentWorkflows", "ClaimWorkflows",
        "RecordWorkflows", "ChainWorkflows", "LedgerClient", "Documents", "Clocks", "NetworkLayout",
        "Wording", "BuiltinContracts", "LedgerStore", "LedgerModel", "Wire",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .target(
      name: "GatewayConformance", dependencies: ["GatewayKit"], path: "Tests/GatewayConformance"),
    .target(
      name: "ForeignNodes",
      dependencies: [
        "FabricGateway", "FISCOGateway", "ForeignChains", "GatewayConformance", "GatewayKit",
        "HTTPServer", "TestSupport", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "GRPCCore", package: "grpc-swift-2"),
        .product(
          name: "GRPCNIOTransportHTTP2TransportServices", package: "grpc-swift-nio-transport"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "NIOSSL", package: "swift-nio-ssl"),
        .product(name: "Logging", package: "swift-log"),
      ]),
    .target(
      name: "BureauServer",
      dependencies: [
        "GatewayConformance", "RESTGateway", "GatewayKit", "Wire", "Cryptography",
        .product(name: "Hummingbird", package: "hummingbird"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "HTTPTypes", package: "swift-http-types"),
        .product(name: "Logging", package: "swift-log"),
      ]),
  ])

let foundationTests = area(
  "Tests/foundation",
  [
    .testTarget(
      name: "CryptographyTests",
      dependencies: [
        "TestSupport", "Cryptography", "SM2Curve", "SM2Oracle", "sm2-probe", "CGcrypt", "CSM3Lanes",
      ]),
    .testTarget(name: "StorageTests", dependencies: ["TestSupport", "Storage", "RocksStorage"]),
    .testTarget(
      name: "TransportTests",
      dependencies: [
        "TestSupport",
        "Transport", "Cryptography",
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
      ]),
    .testTarget(name: "TelemetryTests", dependencies: ["Telemetry", "Cryptography"]),
  ])

let ledgerTests = area(
  "Tests/ledger",
  [
    .testTarget(name: "MerkleTests", dependencies: ["TestSupport", "Merkle", "Cryptography"]),
    .testTarget(
      name: "PagedIndexTests",
      dependencies: [
        "TestSupport", "PagedIndex", "Merkle", "Storage", "Cryptography",
      ]),
    .testTarget(
      name: "LedgerStoreTests",
      dependencies: [
        "TestSupport", "Simulator",
        "TestLedger", "LedgerStore", "LightVerifier", "LedgerModel", "Merkle", "Storage",
        "RocksStorage", "Wire", "Cryptography",
      ]),
    .testTarget(
      name: "LightVerifierTests",
      dependencies: [
        "TestSupport",
        "TestLedger", "LightVerifier", "LedgerStore", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
  ])

let contractTests = area(
  "Tests/contracts",
  [
    .testTarget(
      name: "ExecutionTests",
      dependencies: [
        "TestSupport",
        "Execution", "BuiltinContracts", "LedgerModel", "Wire", "Cryptography", "TestLedger",
        "LedgerStore",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ])
  ])

let runtimeTests = area(
  "Tests/runtime",
  [
    .testTarget(name: "NetworkLayoutTests", dependencies: ["TestSupport", "NetworkLayout"]),
    .testTarget(
      name: "WordingTests",
      dependencies: [
        "TestSupport",
        "Console", "Wording",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ]),
  ])

let nodeTests = area(
  "Tests/node",
  [
    .testTarget(
      name: "ConsensusTests",
      dependencies: ["TestSupport", "Consensus", "LedgerModel", "Cryptography"]),
    .testTarget(
      name: "TransactionPoolTests",
      dependencies: ["TestSupport", "TransactionPool", "LedgerModel", "Cryptography"]),
    .testTarget(
      name: "NodeCoreTests",
      dependencies: [
        "TestSupport", "Simulator",
        "NodeCore", "FuzzEntries", "TestLedger", "BuiltinContracts", "Execution", "Consensus",
        "LedgerStore", "LightVerifier", "LedgerModel", "RocksStorage", "Storage", "Wire",
        "Cryptography", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "SimulatorTests",
      dependencies: [
        "TestSupport",
        "Simulator", "TestLedger", "NodeCore", "Consensus", "LedgerStore", "LedgerModel",
        "Storage", "Cryptography",
      ]),
    .testTarget(
      name: "NodeAPITests",
      dependencies: [
        "HTTPServer", "TestSupport",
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
        "Waiting",
        "TestSupport",
        "NodeAssembly", "NodeCore", "Cryptography", "LedgerStore", "TestLedger", "Transport",
        "LedgerModel", "Wire",
        .product(name: "Logging", package: "swift-log"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ]),
    .testTarget(
      name: "BucketsTests",
      dependencies: [
        "Buckets", "BucketArchives",
        "TestLedger", "LedgerStore", "LedgerModel", "Storage", "Wire", "Cryptography",
      ]),
    .testTarget(
      name: "SuccessionTests",
      dependencies: [
        "Succession", "Backup", "Execution", "BuiltinContracts", "LedgerStore", "LedgerModel",
        "RocksStorage", "Storage", "NetworkLayout", "TestSupport", "Wire", "Cryptography",
      ]),
    .testTarget(
      name: "BackupTests",
      dependencies: [
        "Backup", "BackupStore",
        "TestLedger", "NodeCore", "Execution", "BuiltinContracts", "LedgerStore",
        "LedgerModel", "RocksStorage", "Storage", "NetworkLayout", "Wire", "Cryptography",
      ]),
  ])

let documentTests = area(
  "Tests/documents",
  [
    .testTarget(name: "DocumentsTests", dependencies: ["TestSupport", "Documents", "CLibZip"]),
    .testTarget(name: "LayoutTests", dependencies: ["TestSupport", "Layout", "Documents"]),
  ])

let clientTests = area(
  "Tests/client",
  [
    .testTarget(
      name: "LedgerClientTests",
      dependencies: [
        "HTTPServer", "TestSupport",
        "LedgerClient", "BuiltinContracts", "NodeAPI", "Documents", "Cryptography", "Wire",
        .product(name: "Logging", package: "swift-log"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ]),
    .testTarget(
      name: "ChainWorkflowsTests",
      dependencies: [
        "BureauStories", "MemoryNation", "TestLedger", "TestSupport", "Flows", "RecordWorkflows",
        "ChainWorkflows", "LedgerClient", "NodeAssembly", "Clocks", "NetworkLayout", "Wording",
        "BuiltinContracts", "LightVerifier", "LedgerStore", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "AuditTests",
      dependencies: [
        "Audit", "TestLedger", "LedgerStore", "Execution", "BuiltinContracts", "LedgerModel",
        "LedgerClient", "LightVerifier", "Storage", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
  ])

let relayTests = area(
  "Tests/relay",
  [
    .testTarget(
      name: "RelayTests",
      dependencies: [
        "TestSupport", "SlowLines",
        "TestLedger", "RouterCore", "BuiltinContracts", "Execution", "LightVerifier",
        "LedgerStore",
        "LedgerModel", "Storage", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "ForeignTests",
      dependencies: [
        "ForeignNodes", "ForeignGateway", "FabricGateway", "FISCOGateway", "ForeignChains",
        "Connector", "RESTGateway", "GatewayConformance", "GatewayKit", "LedgerClient", "Workflows",
        "BuiltinContracts", "LedgerModel", "Storage", "Clocks", "TestSupport", "Wire",
        "Cryptography", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "GatewayTests",
      dependencies: [
        "TestSupport",
        "BureauServer", "GatewayConformance", "RESTGateway", "GatewayKit", "RocksStorage",
        "Storage", "LedgerModel", "Wire", "Cryptography", "TestLedger",
        .product(name: "AsyncHTTPClient", package: "async-http-client"),
        .product(name: "Hummingbird", package: "hummingbird"),
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "HTTPTypes", package: "swift-http-types"),
        .product(name: "Logging", package: "swift-log"),
      ]),
  ])

let bureauTests = area(
  "Tests/bureau",
  [
    .testTarget(
      name: "RecordWorkflowsTests",
      dependencies: [
        "BureauStories", "MemoryNation", "TestSupport", "PaymentWorkflows", "ClaimWorkflows",
        "RecordWorkflows", "ChainWorkflows", "LedgerClient", "Documents", "Clocks", "NetworkLayout",
        "Wording", "BuiltinContracts", "LightVerifier", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "ClaimWorkflowsTests",
      dependencies: [
        "BureauStories", "MemoryNation", "TestSupport", "Flows", "PaymentWorkflows",
        "ClaimWorkflows", "RecordWorkflows", "ChainWorkflows", "LedgerClient", "Documents",
        "Clocks", "NetworkLayout", "Wording", "BuiltinContracts", "LightVerifier", "LedgerModel",
        "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    .testTarget(
      name: "PaymentWorkflowsTests",
      dependencies: [
        "BureauStories", "MemoryNation", "TestLedger", "TestSupport", "Flows", "PaymentWorkflows",
        "Desk", "ClaimWorkflows", "RecordWorkflows", "YilianGateway", "Connector", "GatewayKit",
        "ChainWorkflows", "LedgerClient", "Documents", "Clocks", "NetworkLayout", "Wording",
        "BuiltinContracts", "LightVerifier", "LedgerStore", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
    // The judge's coverage plays stories of the two targets above again.
    .testTarget(
      name: "FlowsTests",
      dependencies: [
        "PaymentWorkflowsTests", "ClaimWorkflowsTests", "BureauStories", "MemoryNation",
        "TestSupport", "Flows", "Workflows", "PaymentWorkflows", "ClaimWorkflows",
        "RecordWorkflows", "RouterCore", "ChainWorkflows", "LedgerClient", "Documents", "Clocks",
        "NetworkLayout", "Wording", "BuiltinContracts", "LedgerModel", "Wire", "Cryptography",
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
  ])

let deskTests = area(
  "Tests/desk",
  [
    .testTarget(name: "ProjectionTests", dependencies: ["Projection"]),
    .testTarget(
      name: "DeskTests",
      dependencies: [
        "Projection",
        "Desk", "BuiltinContracts", "NetworkLayout", "HTTPServer", "Wire", "Cryptography",
        "Flows", "Workflows", "LedgerClient", "Clocks", "TestSupport",
        "LedgerModel", "TestLedger", .product(name: "SwiftProtobuf", package: "swift-protobuf"),
      ]),
  ])

let systemTests = area(
  "Tests/system",
  [
    .testTarget(name: "TidyTests", dependencies: ["TestSupport"]),
    .testTarget(
      name: "EndToEndTests",
      dependencies: [
        "Clocks", "HTTPServer", "TestSupport",
        "yilian", "yilian-node", "yilian-router", "yilian-desk", "Workflows", "ChainWorkflows",
        "LedgerClient", "LightVerifier", "LedgerModel",
        "NetworkLayout", "NodeAPI", "NodeCore", "Transport", "BuiltinContracts", "Documents",
        "Wire",
        "Cryptography", "YilianGateway", "GatewayKit", "GatewayConformance", "BureauServer",
        "RESTGateway", "TestLedger", "ForeignNodes", "ForeignChains", "FabricGateway",
        "FISCOGateway", "ForeignGateway",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "SwiftProtobuf", package: "swift-protobuf"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "Logging", package: "swift-log"),
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      ],
      exclude: ["Disk"]),
  ])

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
    .library(name: "Wire", targets: ["Wire"]),
    .library(name: "BuiltinContracts", targets: ["BuiltinContracts"]),
    .library(name: "ForeignChains", targets: ["ForeignChains"]),
    .library(name: "Storage", targets: ["Storage"]),
    // For the package in Tests/Fuzz.
    .library(name: "FuzzEntries", targets: ["FuzzEntries"]),
  ],
  dependencies: [
    // SwiftPM 6.3 passes a package's traits in a random order, and compiles again when it changes.
    .package(url: "https://github.com/apple/swift-protobuf", from: "1.39.0", traits: []),
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
    .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
    .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.6"),
    .package(url: "https://github.com/apple/swift-nio-extras", from: "1.35.2"),
    .package(url: "https://github.com/apple/swift-http-types", from: "1.8.0"),
    .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
    .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.1", traits: []),
    .package(url: "https://github.com/swift-server/async-http-client", from: "1.37.0"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
    .package(url: "https://github.com/grpc/grpc-swift-2", from: "2.4.3"),
    .package(url: "https://github.com/grpc/grpc-swift-nio-transport", from: "2.9.2"),
  ],
  targets: Array(
    [
      foundation, ledger, contracts, runtime, node, documents, client, relay, bureau, desk, yilian,
      examples, testSupport, foundationTests, ledgerTests, contractTests, runtimeTests, nodeTests,
      documentTests, clientTests, relayTests, bureauTests, deskTests, systemTests,
    ].joined()),
  swiftLanguageModes: [.v6]
)

// The large model check needs an optimised test program, and the store's tests another RocksDB. Each
// builds only the targets that it uses.
let soleTests = ["YILIAN_MODEL": "ConsensusTests", "YILIAN_ROCKSDB": "StorageTests"]
if let tests = soleTests.first(where: { Context.environment[$0.key] != nil })?.value {
  var used: Set<String> = [tests]
  for target in package.targets.reversed() where used.contains(target.name) {
    for case .byNameItem(let name, _) in target.dependencies { used.insert(name) }
  }
  package.targets.removeAll { !used.contains($0.name) }
  package.products = []
}

/// Gives each target its folder, unless it names one, and the same strictness as all others.
func area(_ folder: String, _ targets: [Target]) -> [Target] {
  // Pointers are allowed only in the owner of a C library, and in code that protobuf generates.
  let unsafeAllowed: Set<String> = [
    "Cryptography", "RocksStorage", "Documents", "Wire", "BuiltinContracts", "GatewayKit",
    "SM2Oracle", "ForeignNodes", "Projection", "Layout", "Audit", "ForeignChains", "FabricGateway",
  ]
  for target in targets {
    target.path = target.path ?? "\(folder)/\(target.name)"
    guard target.type != .system, target.type != .plugin else { continue }
    target.swiftSettings = [
      .enableUpcomingFeature("ExistentialAny"),
      .enableUpcomingFeature("InternalImportsByDefault"),
      .enableUpcomingFeature("MemberImportVisibility"),
      .treatAllWarnings(as: .error),
    ]
    if target.type == .regular, !unsafeAllowed.contains(target.name) {
      target.swiftSettings?.append(.strictMemorySafety())
    }
    // Generated views borrow the bytes of their messages.
    if target.name == "BuiltinContracts" {
      target.swiftSettings?.append(.enableExperimentalFeature("Lifetimes"))
    }
    // Unoptimised, this arithmetic is far slower than OpenSSL, and tests check many signatures.
    if target.name == "SM2Curve" {
      target.swiftSettings?.append(.unsafeFlags(["-O"], .when(configuration: .debug)))
    }
  }
  return targets
}

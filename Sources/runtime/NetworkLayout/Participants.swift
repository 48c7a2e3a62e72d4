public import Foundation

/// Who takes part in a new chain: the form of `genesis/province.json`.
public struct Participants: Codable, Hashable, Sendable {
  public struct Organisation: Codable, Hashable, Sendable {
    public var id: String
    public var name: String
    /// Administrative division code, or empty for everywhere.
    public var region: String

    /// How codes of places within the region begin: 46 in 460000.
    fileprivate var regionPrefix: String {
      var digits = region[...]
      while digits.hasSuffix("00") { digits.removeLast(2) }
      return String(digits)
    }
  }

  public struct Member: Codable, Hashable, Sendable {
    public var id: String
    public var organisation: String
    public var roles: [String]
    public var region: String
    /// Whether the member may look persons up by identity number.
    public var indexKey: Bool
    /// The flows of its desk, and the parties that they report to.
    public var flows: [String]?
    public var partners: [String: DeskConfiguration.Recipient]?
    /// The member at whose desk this one is a post.
    public var desk: String?
    /// The name of its post for staff.
    public var title: String?
  }

  /// An organisation that records everything of a kind whose name begins alike.
  public struct Register: Codable, Hashable, Sendable {
    /// What others leave out.
    public static let usualKind = "invoice"

    public var kind: String?
    public var prefix: String
    public var organisation: String
    /// A place without a chain that must acknowledge each posting of these invoices.
    public var place: String?
  }

  /// An organisation's requirements for the release of its records.
  public struct Custodian: Codable, Hashable, Sendable {
    public var organisation: String
    /// The fewest approvals before its own consent; 1 without this.
    public var levels: UInt32?
    /// Other organisations whose registered consents it accepts.
    public var registrars: [String]?
  }

  public var organisations: [Organisation]
  public var members: [Member]
  /// Who records what. Of a kind that is not named here, one organisation records all; an empty
  /// list is of a chain on which nobody records anything.
  public var registers: [Register]?
  /// Means nothing: a new chain has all safeguards. A founder's signature covers the field.
  public var safeguards: [String]?
  public var custodians: [Custodian]?
  /// Whether the chain is a trial, on which a stand-in provider counts.
  public var trial: Bool?

  public init(organisations: [Organisation], members: [Member], custodians: [Custodian]? = nil) {
    self.organisations = organisations
    self.members = members
    self.custodians = custodians
  }

  /// Who records what from the start.
  /// - Parameter recorders: The role whose members record a kind. If no register names the kind,
  ///   the organisation of the first such member gets all invoices, and that of the first in each
  ///   region gets the other names there.
  public func registers(recorders: [(kind: String, role: String)]) -> [Register] {
    recorders.flatMap { kind, role -> [Register] in
      let named = (registers ?? []).filter { ($0.kind ?? Register.usualKind) == kind }
      guard named.isEmpty, registers?.isEmpty != true else { return named }
      var prefixes: Set<String> = []
      return members.filter { $0.roles.contains(role) }
        .compactMap { member in organisations.first { $0.id == member.organisation } }
        .map {
          Register(
            kind: kind, prefix: kind == Register.usualKind ? "" : $0.regionPrefix,
            organisation: $0.id)
        }.filter { prefixes.insert($0.prefix).inserted }
    }
  }

  /// Who may ask for most: an auditor, or a member that can look persons up.
  var asker: String? {
    (members.first { $0.roles.contains("auditor") } ?? members.first(where: \.indexKey)
      ?? members.first)?.id
  }

  public init(file: URL) throws(LayoutFault) {
    self = try Files.decode(Self.self, from: file)
    if let reason = obstacle { throw .malformed(path: file.path, reason: reason) }
  }

  /// What no network can be made of: each member's id names its key file.
  var obstacle: String? {
    let ids = members.map(\.id)
    if let id = ids.first(where: { !$0.isFolderName }) {
      return "member '\(id)' cannot have a key file of its name: use 1 to 64 letters, digits, '-', "
        + "'_' and '.', a letter or digit first"
    }
    return ids.first { id in ids.count { $0 == id } > 1 }.map { "member \($0) is described twice" }
  }

  /// The parties of one province, as the tour and the demo use them.
  public static let province = Participants(
    organisations: [
      Organisation(id: "finance-bureau", name: "财政厅", region: ""),
      Organisation(id: "insurance-bureau", name: "医疗保障局", region: ""),
      Organisation(id: "commercial-insurer", name: "商业保险公司", region: ""),
      Organisation(id: "audit-office", name: "审计厅", region: ""),
    ],
    members: [
      Member(
        id: "finance", organisation: "finance-bureau", roles: ["issuer"], region: "",
        indexKey: true),
      Member(
        id: "insurance", organisation: "insurance-bureau",
        roles: ["reimburser", "settler", "publisher", "registrar", "handler", "archivist"],
        region: "",
        indexKey: true),
      // What needs four eyes needs a second post.
      Member(
        id: "insurance-review", organisation: "insurance-bureau",
        roles: ["publisher", "handler", "reviewer", "archivist"],
        region: "", indexKey: true),
      Member(
        id: "insurer", organisation: "commercial-insurer", roles: ["reimburser"], region: "",
        indexKey: false),
      Member(
        id: "auditor", organisation: "audit-office", roles: ["auditor"], region: "",
        indexKey: false),
    ]
      + [
        ("finance", "finance-bureau"), ("insurance", "insurance-bureau"),
        ("insurer", "commercial-insurer"), ("audit", "audit-office"),
      ].map { name, organisation in
        // Apart from the keys of daily work: this one is kept by who decides.
        Member(
          id: "\(name)-governor", organisation: organisation, roles: ["governor"], region: "",
          indexKey: false)
      },
    // The insurance bureau registers the consents under which finance releases invoices.
    custodians: [
      Custodian(organisation: "finance-bureau", levels: 1, registrars: ["insurance-bureau"])
    ])
}

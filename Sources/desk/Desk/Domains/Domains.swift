internal import BuiltinContracts
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

// What no declaration says. A kind that is not named here has all its routes but the import.
extension Kind {
  /// Records that the methods of another kind make and change.
  static let further = [Payments.contract, Budgets.contract]

  /// Those who work with money. A claim's facts say why a person was treated.
  private static let money = [["clerk", "handler", "reviewer", "treasurer", "bank", "auditor"]]

  var withDomain: Kind {
    var kind = self
    switch name {
    case Accounts.name:
      (kind.importer, kind.roles) = (Importer(withTables: Accounts.self), .only(.keeper))
      kind.steps = steps.map(\.takingPhone.comparingEntry.sparingPayees)
      kind.version = Accounts.version
      kind.furtherRoutes += Desk.accountRoutes + Desk.entryRoutes + [Desk.standingPayeeRoute]
    case Archives.name:
      (kind.importer, kind.hasLayout) = (.archives, true)
      kind.steps = steps.map(\.ofArchive)
      kind.furtherRoutes += [Desk.transferRoute]
    case Publications.name:
      kind.importer = Importer(Publications.self)
      kind.steps = steps.map(\.withWarnings)
      kind.furtherRoutes = [
        Desk.publishingRoute, Desk.catalogueRoute, Desk.chargesRoute, Desk.policyTableRoute,
        Desk.publicationChangesRoute, Desk.publicationRowsRoute, Desk.valueRoute,
        Desk.figuresRoute,
      ]
    case Settlements.name:
      (kind.importer, kind.hasLayout) = (.settlements, true)
      // Imports and flows make these calls.
      kind.steps = steps.filter { !["supply", "route"].contains($0.method.name) }
        .map(\.revokingUpload)
      kind.furtherRoutes += [Desk.uploadRoute]
    case Claims.name:
      (kind.importer, kind.roles) = (Importer(withTables: Claims.self), Self.money)
      kind.steps = steps.filter { $0.method.name != "checkYear" }.map(\.ofClaim)
      kind.furtherRoutes = Desk.counterRoutes + Desk.correctionRoutes
    case Funds.name:
      (kind.importer, kind.roles) = (Importer(Funds.self), Self.money)
      kind.steps = steps.compactMap(\.ofBatch)
      kind.furtherRoutes = [Desk.payeesRoute] + Desk.batchFileRoutes
    case Statements.name:
      (kind.importer, kind.roles) = (.statements, Self.money)
      kind.steps = steps.map(\.withWarnings)
      kind.furtherRoutes = Desk.statementRoutes
    case Payments.name, Budgets.name: kind.roles = Self.money
    case InvoiceContract.name:
      (kind.importer, kind.hasLayout) = (.invoices, true)
      // These are about questions to a keeper, not about an invoice.
      // Only opening an invoice checks its evidence, so only that confirms it. The fund's share
      // comes from the sealed file, and is never typed.
      let withoutRoute = [
        "ask", "reply", "confirmEvidence", "supply", "stateFunds", "enterPaper", "putPaper",
      ]
      kind.steps = steps.filter { !withoutRoute.contains($0.method.name) }.map(\.crossing)
        .map(\.tellingGrants).map(\.comparingPayer)
      kind.furtherRoutes = [Desk.invoiceClaimsRoute]
    case AuthorisationContract.name:
      kind.steps = steps.compactMap(\.ofConsent)
      // Their purposes say something of persons.
      kind.roles = [["clerk", "opener", "keeper", "registrar", "reviewer"]]
    default: break
    }
    return kind
  }
}

extension Desk {
  static let domainRoutes =
    identityRoutes + [personRoute, codeRoute, fileRoute, aidRoute, debtsRoute, previewRoute]
    + [waitingRoute, staysRoute, fundReportRoute, aidListRoute] + monthRoutes
    + applicationRoutes + benefitRoutes + bankProfileRoutes

  /// The values that forms offer, by the name of their field.
  static let choices: JSON = [
    "relation": .texts(PayeeRelation.allCases.map(\.rawValue)),
    "care": .texts(RecordCare.stated.map(\.label)),
  ]

  /// Texts for examples, by the name of a field that means different things in the stories.
  static let examples: JSON = [
    "reason": "重新结算", "member": "insurer", "kinds": "invoice", "invoice": "46060225:7766385917",
  ]
}

extension Importer {
  static let archives: Importer = {
    var importer = archiveFiles
    importer.hasCatalogue = { $0.hasArchiveCatalogue }
    return importer
  }()

  private static let archiveFiles: Importer = Importer(
    Archives.self,
    [
      .init(
        name: "place",
        description: "The region code of the authority that gave the number (档号): six digits."
      ) { $0.place = $1 },
      .init(
        name: "category",
        description: "The category: insured, contribution, transfer, change or matter."
      ) { $0.category = $1 },
      .init(name: "channel", description: "By which channel the matter was handled (办理渠道).") {
        $0.channel = $1
      },
      .init(
        name: "noChannel", description: "Without `channel`, record none rather than 窗口.",
        isFlag: true
      ) { reading, _ in reading.channel = reading.channel ?? "" },
      .init(name: "about", description: "The person that the files are about: an identity number.")
      {
        $0.about = $1
      },
      .init(
        name: "checked",
        description: "Check them for filing (四性检测), and record the outcome.", isFlag: true
      ) { reading, _ in reading.checked = true },
      .init(
        name: "viewed",
        description: "You have opened the documents whose form no reader here examines.",
        isFlag: true
      ) { reading, _ in reading.viewed = true },
    ])

  static let settlements = Importer(
    Settlements.self,
    [
      .init(name: "carePlace", description: "The area of care (就医地), if the files do not say.") {
        $0.carePlace = $1
      },
      .init(
        name: "enrolmentPlace",
        description: "The area of the insurance (参保地), if the files do not say."
      ) { $0.enrolmentPlace = $1 },
      .init(
        name: "institution",
        description: "The institution's code (定点医药机构编号), if the files do not say."
      ) { $0.institution = $1 },
      .init(
        name: "institutionName",
        description: "The institution's name (定点医药机构名称), if the files do not say."
      ) { $0.institutionName = $1 },
      .init(name: "insurance", description: "The kind of insurance (险种), if the files do not say.")
      { $0.insurance = $1 },
      .init(
        name: "revoke",
        description: "Revoke the settlements that reversals (2103, 2208, 2305) name.", isFlag: true
      ) { reading, _ in reading.revokes = true },
    ])
}

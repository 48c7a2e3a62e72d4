internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension FlowContext {
  /// The namespaces that rules follow beside records and packets.
  package static let businessNamespaces: [String] = [
    AuthorisationContract.asset(ofUse: "").namespace, Arrival.documents, Arrival.notices,
    SettledShare.uploads, reservationStates, ClaimContract.debtors, SettlementContract.betweenLists,
    InvoiceContract.paperEntries,
    InvoiceContract.sharedNames, Payments.name, PublicationContract.received,
    ChainSettings.asset.namespace, Registers.asset.namespace, Channel.asset("").namespace,
  ]

  func businessFollowers(_ rules: Rules) -> [Follower] {
    [answeringUses, transferring] + (rules.linkLate ? [linkingLate] : [])
      + (rules.linkLate && ledger.mayHaveUnreserved ? [reserving] : [])
      + (rules.feedback == nil ? [] : [feedingBack])
      + (["postings", "releases"].contains(where: rules.runs) ? [followingPapers] : [])
  }
}

extension Rule {
  static let ofBusiness: [Rule] = [
    answerUses, linkLate, feedback, transfer, recordRed, askBank, reportPaper, tellPaper,
  ]
}

internal import LedgerModel
internal import Wire

// The relay's methods, with the wrappers that the hub's work and the business contracts add.
//
// Each line wraps all the lines above it. So a call begins at the last line and goes up to the bare
// method: the steps before that method run from bottom to top, and those after it from top to
// bottom. Assets are added from top to bottom. A version has only the lines that have begun by
// then, and their order is frozen with it: add a new wrapper at the end.

extension RelayContract {
  /// The contract as every chain runs it.
  public static let contract: Contract = Contract(
    name,
    methods: [
      update, wrappedSend, wrappedReceive, skip, wrappedAcknowledge, wrappedTimeOut, decide, lapse,
      blame, recognise, revoke, wrappedDeposit, wrappedSettle, giveUp, open, dispute,
    ], codes: codes + messageCodes,
    assets: assets.showingOrders,
    messages: [NoticeMessage.self, ConfirmedNotice.self] + identityTypes)

  /// Fails a packet that posts or reserves on an invoice that a comparison holds (FU19).
  static let comparisonCheck: ArrivalCheck = { (packet, scope) throws(Refusal) in
    try scope.checkCompared(packet)
  }

  private static let wrappedSend: Method = send
    .withGrounds.begins(in: 2)
    .askingDeciders.begins(in: 2)
    .passingDocuments.begins(in: 2)
    .uploadingShares.begins(in: 2)
    .sendingReservations.begins(in: 3)
    .sendingPapers.begins(in: 3)
    .keepingOwedShares.begins(in: 3)
    .keepingConditions.begins(in: 3)
    .sendingCompared.begins(in: 3)
    .postingWithKin(RelaySend.self, posts: { $0.packet.posts }).begins(in: 3)
    .sendingBills.begins(in: 4)
    .joiningBills.begins(in: 4)

  private static let wrappedReceive: Method = receive(checking: comparisonCheck)
    .reservingArrivals.begins(in: 2)
    .passingOn.begins(in: 2)
    .receivingReservations.begins(in: 3)
    .clearingCopies.begins(in: 3)
    .arrivingCompared({ (call: PacketArrival) in call.packets }).begins(in: 3)
    .postingWithKin(PacketArrival.self, posts: { $0.packets.flatMap(\.posts) }).begins(in: 3)
    .listingReversed.begins(in: 3)
    .reachingClaims.begins(in: 3)
    .holdingReversed({ (call: PacketArrival) in call.packets }).begins(in: 4)
    .notingProvinces.begins(in: 4)
    .receivingBills.begins(in: 4)
    .joiningBills.begins(in: 4)

  private static let wrappedAcknowledge: Method = acknowledge
    .holdingRefusedShares.begins(in: 2)
    .answeringHeld.begins(in: 2)
    .answeringReservations.begins(in: 3)
    .countingPostedShares.begins(in: 3)
    .answeringPapers.begins(in: 3)
    .reachingClaims.begins(in: 3)
    .answeringBills.begins(in: 4)
    .joiningBills.begins(in: 4)

  private static let wrappedTimeOut: Method = timeOut
    .failingHeld.begins(in: 2)

  private static let wrappedDeposit: Method = deposit(checking: comparisonCheck)
    .reservingDeposits.begins(in: 2)
    .postingWithKin(RelayDeposit.self, posts: { $0.packet.posts }).begins(in: 3)
    .listingReversed.begins(in: 3)
    .reachingClaims.begins(in: 3)
    .arrivingCompared({ (call: RelayDeposit) in [call.packet] }).begins(in: 3)
    .holdingReversed({ (call: RelayDeposit) in [call.packet] }).begins(in: 4)
    .joiningBills.begins(in: 4)

  private static let wrappedSettle: Method = settle
    .answeringUploads.begins(in: 3)
    .countingPostedShares.begins(in: 3)
    .reachingClaims.begins(in: 3)
}

extension Method {
  /// Shows the version in which the outermost wrapper begins, and traps if the wrapper declares
  /// another.
  fileprivate func begins(in version: UInt64) -> Method {
    precondition(rules == version, "\(name): \(rules) != \(version)")
    return self
  }
}

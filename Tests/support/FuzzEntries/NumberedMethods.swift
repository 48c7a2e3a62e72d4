internal import BuiltinContracts

/// The methods of all contracts, in the order of the numbers that inputs of `arguments` begin with.
///
/// Released inputs never change, so released methods keep their numbers and new methods follow.
enum NumberedMethods {
  static let all: [(name: String, method: Method)] = {
    let declared = BuiltinContracts.all.flatMap { contract in
      contract.methods.map { (name: "\(contract.name)-\($0.name)", method: $0) }
    }
    let numbered = released.split(whereSeparator: \.isWhitespace).map(String.init)
    return numbered.compactMap { name in declared.first { $0.name == name } }
      + declared.filter { !numbered.contains($0.name) }
  }()

  /// Each release appends its new methods.
  private static let released = """
    governance-propose governance-vote governance-withdraw governance-reportEquivocation
    relay-update relay-send relay-receive relay-skip relay-acknowledge relay-timeOut relay-decide
    relay-lapse relay-blame relay-recognise relay-revoke relay-deposit relay-settle relay-giveUp
    account-open account-addTag account-endTag account-checkIdentity account-setStanding
    account-confirmStanding account-endStanding account-moveEnrolment account-close account-annul
    authorisation-issueCode authorisation-request authorisation-approve authorisation-accept
    authorisation-grant authorisation-refuse authorisation-use authorisation-answer
    authorisation-revoke invoice-putBlue invoice-putRed invoice-putDetail invoice-print
    invoice-exchangePaper invoice-lock invoice-unlock invoice-post invoice-unpost invoice-annul
    invoice-ask invoice-reply invoice-reportPayment invoice-addReader invoice-removeReader
    invoice-attribute settlement-put settlement-confirm settlement-void settlement-revoke
    settlement-refund settlement-link settlement-annul settlement-adopt settlement-addReader
    settlement-removeReader settlement-attribute publication-put publication-approve
    publication-update publication-setItems publication-withdraw publication-adopt statement-issue
    statement-confirm statement-dispute statement-update statement-uphold statement-withdraw
    statement-annul statement-addReader statement-removeReader statement-attribute archive-put
    archive-update archive-check archive-transfer archive-revoke archive-annul archive-adopt
    archive-addReader archive-removeReader archive-attribute claim-submit claim-update claim-accept
    claim-assess claim-review claim-approve claim-return claim-refuse claim-withdraw
    claim-annulReview claim-annul claim-adopt claim-addReader claim-removeReader claim-attribute
    fund-generate fund-add fund-accept fund-review fund-recheck fund-approve fund-stop fund-order
    fund-report fund-correct fund-reconcile fund-return fund-revoke fund-release fund-setBudget
    fund-annul fund-addReader fund-removeReader
    relay-open relay-dispute account-openForRecord account-attach account-shareStanding
    account-recordCheck account-adoptFiling authorisation-hit invoice-matchPayer
    invoice-confirmPayer invoice-confirmEvidence invoice-supply settlement-reserve settlement-decide
    settlement-confirmDecision settlement-compareCopy settlement-attach claim-namePayee
    claim-confirmBasis claim-decide claim-complete fund-setTerms fund-override fund-write
    fund-receive
    invoice-enterPaper invoice-putPaper invoice-stateFunds settlement-supply settlement-route
    claim-checkDebt claim-writeOff claim-checkYear fund-hold fund-compare
    """
}

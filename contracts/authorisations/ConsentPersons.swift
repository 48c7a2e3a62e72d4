internal import LedgerModel
internal import Wire

// U10, J19. The request to a custodian, each approval and the consent are different persons'.

extension AuthorisationRequest: LateOperator {}
extension AuthorisationDecision: LateOperator {}
extension AuthorisationAccept: LateOperator {}

extension AuthorisationContract {
  static let requestByPerson: Method = request.withOperator(AuthorisationRequest.self) {
    (call, scope) throws(Refusal) in
    try scope.admit(call.operator, to: call.name, reviews: false)
  }

  static let approveByPerson: Method = approve.withOperator(AuthorisationDecision.self) {
    (call, scope) throws(Refusal) in
    try scope.admit(call.operator, to: call.name, reviews: true)
  }

  static let acceptByPerson: Method = accept.withOperator(AuthorisationAccept.self) {
    (call, scope) throws(Refusal) in
    try scope.admit(call.operator, to: call.name, reviews: true)
  }
}

extension CallScope {
  fileprivate mutating func admit(_ person: String, to name: String, reviews: Bool) throws(Refusal)
  {
    let state = try authorisation(name, in: [.requested, .granted])
    guard !state.facts.custodian.isEmpty else { return }
    var persons = state.persons
    if reviews { try checkSecond(person, after: persons) }
    add(person, to: &persons, for: RecordPerson.steps)
    try revise(AuthorisationContract.asset(name)) { (state: inout AuthorisationState) in
      state.persons = persons
    }
  }
}

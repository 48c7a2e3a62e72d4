internal import ArgumentParser
internal import BuiltinContracts
internal import Wording
internal import Workflows

/// Has a provider check who somebody is, or records a check at the counter.
struct CheckIdentity: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "check", abstract: "Checks a person's identity, and records the outcome (身份核验).",
    discussion: """
      With --name a provider checks the person, and the ledger keeps its signed outcome; a failed \
      check ends with 1. By sms, the first call has a code sent, and the second gives --challenge \
      and --sms-code. With --outcome and --provider it records your own word, as a check at the \
      counter. No consent of a person rests on that.
      """)

  @OptionGroup var account: AccountOptions
  @Option(
    help: """
      The method: face, carrier (the phone company's register), sms, idCard or insuranceCode.
      """)
  var means: String
  @Option(help: "At the counter, the result: failed, recognised or verified.")
  var outcome: String?
  @Option(help: "At the counter, the organisation that checked.")
  var provider: String?
  @Option(name: .customLong("for"), help: "The number of the consent (授权) that the check is for.")
  var purpose: String = ""
  @OptionGroup var service: ProviderOptions
  @Option(help: "For an application's code: the payee's name, which the SMS shows.")
  var holder: String?
  @Option(name: .customLong("account"), help: "With --holder: the payee's account.")
  var payeeAccount: String?

  func validate() throws {
    guard (holder == nil) == (payeeAccount == nil), holder == nil || means == "sms" else {
      throw ValidationError("Give --holder and --account together, with --means sms.")
    }
    let isTyped = outcome != nil || provider != nil
    guard isTyped ? outcome != nil && provider != nil && !service.isGiven : service.isGiven else {
      throw ValidationError(
        "Give either --name for a provider's check, or --outcome and --provider for a check at "
          + "the counter.")
    }
    guard isTyped || !account.options.rehearse else {
      throw ValidationError("A provider's check cannot be rehearsed: leave --rehearse out.")
    }
  }

  func run() async throws {
    guard let outcome, let provider else { return try await askProvider() }
    try await account.run(
      .checkIdentity(
        try choice(means, "--means", of: AccountIdentityCheck.Means.allCases),
        try choice(outcome, "--outcome", of: AccountIdentityCheck.Outcome.allCases),
        provider: provider, purpose: purpose),
      done: "recorded the check: \(outcome) at the counter")
  }

  private func askProvider() async throws {
    let evidence = try service.evidence(by: means, of: account.owner)
    try await account.connection.act(as: Accounts.recorder) { session in
      try await service.use(account.connection, session) { provider in
        if means == "sms", let phone = evidence.phone, evidence.challenge ?? evidence.code == nil {
          let payee = holder.map { ShownPayee(name: $0, account: payeeAccount ?? "") }
          return try show(
            await provider.sendCode(
              to: phone, number: evidence.number, name: evidence.name, showing: payee,
              for: session.shownConsent(purpose)))
        }
        let occasion: CheckOccasion = purpose.isEmpty ? .other(purpose: "") : .request(purpose)
        try show(await session.checkPerson(evidence, for: occasion, at: provider))
      }
    }
  }

  private func show(_ sent: SentCode) throws {
    guard !account.options.json else { return try Terminal.json(sent) }
    if let notice = sent.notice { Terminal.error("\(notice)") }
    guard holder == nil else {
      return Terminal.print(
        "sent a code: give it in 'verify', with the challenge \(sent.challenge)")
    }
    Terminal.print("sent a code: repeat this with --challenge \(sent.challenge) --sms-code CODE")
  }

  private func show(_ outcome: CheckOutcome) throws {
    if account.options.json {
      try Terminal.json(outcome)
    } else if outcome.isVerified {
      Terminal.print("recorded the check: verified \(outcome.signed.origin), proven")
    }
    try outcome.checkVerified()
  }
}

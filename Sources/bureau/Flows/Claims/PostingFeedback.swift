internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wire
internal import Workflows

extension Rule {
  /// Tells finance what the member has posted of an invoice (入账反馈). A document has all its
  /// postings in force, so a newer one makes up for any before it.
  static let feedback: Rule = Rule(
    name: "feedback", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { context, job in
      // The job ends with its last recipient, and not with a pause of its flow.
      let rules = context.rules
      if rules.feedback == nil, rules[.finance] != nil { try rules.checkRuns(job.rule) }
      return context.feedbackRecipient != nil
    },
    perform: { context, job in
      guard let recipient = context.feedbackRecipient else { return }
      for invoice in try await context.session.visible(job.assets).values {
        try await context.session.feedBack(
          postingsOf: invoice, over: recipient.channel, to: recipient.member)
      }
    })
}

extension FlowContext {
  /// The recipient of the rule, or the finance partner where the flow runs.
  fileprivate var feedbackRecipient: DeskConfiguration.Recipient? {
    let current = rules
    return current.feedback ?? (current.runs("feedback") ? current[.finance] : nil)
  }

  /// Follows the member's postings, and feedback that was not delivered.
  var feedingBack: Follower {
    let sent = PacketNamespace.sent
    return follower("feedback", of: [InvoiceContract.name, sent]) { events in
      let posted = events.filter {
        ["post", "unpost"].contains($0.event.operation) && $0.event.actor == identity.member
      }
      let ended = events.filter { $0.event.asset.namespace == sent && $0.event.sequence > 0 }
      let packets = try await session.visible(ended.assets).values
      let crossed = packets.compactMap { session.lostInvoice($0) ?? session.postedInvoice($0) }
      for invoice in posted.assets + crossed
      where invoice.namespace == InvoiceContract.name {
        try await follow(Job(.feedback, [invoice]))
      }
    }
  }
}

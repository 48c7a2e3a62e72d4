public import LedgerModel

extension GovernanceContract {
  /// Every code of this contract. A code is never reused with another meaning.
  public static let codes: [Refusal.Code] =
    Refusal.Code.registryChanges + [
      duplicateProposal, alreadyProposed, tooManyOpen, notFound, closed, expired, deadline,
      otherChanges, alreadyVoted, votedOtherwise, notProposer, alreadyWithdrawn, pendingFull,
      noContradiction, otherEpoch, voteNotSigned, alreadyReported,
    ]

  static let malformed = Refusal.Code.malformedChange
  static let duplicateProposal = Refusal.Code(
    "governance.duplicate_proposal",
    "another proposal has or had this id: look at it, and choose another id if yours differs")
  static let alreadyProposed = Refusal.Code(
    "governance.already_proposed", "nothing to do: your organisation proposed the same",
    isDoneAlready: true)
  static let tooManyOpen = Refusal.Code(
    "governance.too_many_open",
    "wait until one of your organisation's open proposals is decided, or withdraw one")
  static let notFound = Refusal.Code(
    "governance.not_found", "check the proposal's id")
  static let closed = Refusal.Code(
    "governance.closed", "the proposal was decided, rejected or withdrawn: make a new one")
  static let expired = Refusal.Code(
    "governance.expired", "the proposal's deadline has passed: make a new one")
  static let deadline = Refusal.Code(
    "governance.deadline", "choose a deadline after the block's time and within 366 days")
  static let otherChanges = Refusal.Code(
    "governance.other_changes", "repeat exactly the changes of the proposal that the vote is about")
  static let alreadyVoted = Refusal.Code(
    "governance.already_voted",
    "nothing to do: the named member cast this vote for the organisation",
    isDoneAlready: true)
  static let votedOtherwise = Refusal.Code(
    "governance.voted_otherwise",
    "an organisation votes once: the named member cast the opposite vote")
  static let notProposer = Refusal.Code(
    "governance.not_proposer", "only a governor of the proposing organisation withdraws")
  static let alreadyWithdrawn = Refusal.Code(
    "governance.already_withdrawn", "nothing to do: the proposal is withdrawn",
    isDoneAlready: true)
  static let pendingFull = Refusal.Code(
    "governance.pending_full", "vote again once the next epoch has begun: too much waits for it")
  static let noContradiction = Refusal.Code(
    "governance.no_contradiction",
    "an honest validator may sign both: report two votes of one signer that exclude each other")
  static let otherEpoch = Refusal.Code(
    "governance.other_epoch",
    "the ledger has the keys of the running epoch only: nothing is kept of votes of another")
  static let voteNotSigned = Refusal.Code(
    "governance.vote_not_signed",
    "both votes must carry the validator's signature for this chain: this proves nothing")
  static let alreadyReported = Refusal.Code(
    "governance.already_reported",
    "nothing to do: governance.evidence/current has evidence against this validator in this epoch",
    isDoneAlready: true)
}

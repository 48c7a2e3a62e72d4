internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import Wording

/// Who opens sealed content at a member.
struct OperatorOption: ParsableArguments {
  @Option(
    name: .customLong("operator"),
    help:
      """
        The user who opens it: a staff number or a counter, not a person's name. (default: the \
        member)
        """)
  var name: String?

  func reason(_ purpose: String, by identity: Identity) -> AuthorisationReason {
    AuthorisationReason(purpose, by: name ?? identity.member)
  }
}

/// Why sealed content is opened, and who does so.
struct OpeningOptions: ParsableArguments {
  @Option(
    help:
      "Why you open the encrypted content; the record's history keeps it. (default: the command)")
  var purpose: String?
  @OptionGroup var person: OperatorOption

  func reason(_ command: String, by identity: Identity) -> AuthorisationReason {
    person.reason(purpose ?? command, by: identity)
  }

  /// Names the outputs that were asked for although the content stays closed.
  func warn(unwritten paths: [String?]) {
    for case let path? in paths {
      Terminal.error("\(path) is not written: name a member with --as, and leave out --facts")
    }
  }
}

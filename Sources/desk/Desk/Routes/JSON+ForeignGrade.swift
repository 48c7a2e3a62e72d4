internal import ForeignChains
internal import Workflows

extension JSON {
  /// The schema of `provenBy`, which only a foreign chain's record has.
  static let foreignGrade: JSON = .shape([
    "chain": .string, "basis": .choice(["endorsed", "author", "nodes", "signature", "owner"]),
    "block": .whole, "signers": .array(.string), "author": .string,
  ])

  init(_ grade: ForeignGrade) {
    self = [
      "chain": .text(grade.chain), "basis": .text(grade.basis.rawValue),
      "block": .number(Int(clamping: grade.block)), "signers": .list(grade.signers.map(JSON.text)),
    ]
    self["author"] = grade.author.map(JSON.text)
  }
}

/// The organisations whose peers must endorse, in Fabric's own notation.
package indirect enum EndorsementPolicy: Sendable {
  case organisation(String)
  case atLeast(Int, [EndorsementPolicy])

  private static let depthMax: Int = 8

  /// Reads `AND`, `OR` and `OutOf` over `'ID.peer'`, or one of `ANY`, `MAJORITY` and `ALL`.
  init(_ text: String, of organisations: [String]) throws(ForeignFault) {
    let all = organisations.count
    if let count = ["ANY": 1, "MAJORITY": all / 2 + 1, "ALL": all][text] {
      self = .atLeast(count, organisations.map(Self.organisation))
      return
    }
    var rest = text.filter { $0 != " " }[...]
    guard let policy = Self(reading: &rest, depth: 0), rest.isEmpty else {
      throw ForeignFault(
        .trustRoot,
        "policy is \"\(text)\": write it as AND('A.peer', OR('B.peer', 'C.peer')), with no "
          + "organisation in two parts of one AND or OutOf")
    }
    for name in policy.named.sorted() {
      try require(organisations.contains(name), "policy names \(name), and organisations does not")
    }
    self = policy
  }

  private init?(reading rest: inout Substring, depth: Int) {
    if let match = rest.prefixMatch(of: /['"]([^'"]+)\.(?:peer|member)['"]/) {
      rest = rest[match.range.upperBound...]
      self = .organisation(String(match.1))
      return
    }
    guard depth < Self.depthMax,
      let match = rest.prefixMatch(of: /(?i)(and|or)\(|outof\(([0-9]{1,3}),/)
    else { return nil }
    rest = rest[match.range.upperBound...]
    var parts: [EndorsementPolicy] = []
    var mark: Character? = ","
    while mark == "," {
      guard let part = Self(reading: &rest, depth: depth + 1) else { return nil }
      parts.append(part)
      mark = rest.popFirst()
    }
    let count = match.2.flatMap { Int($0) } ?? (match.1?.count == 3 ? parts.count : 1)
    self = .atLeast(count, parts)
    // An organisation that satisfied two parts would count twice.
    let areDistinct = parts.reduce(0) { $0 + $1.named.count } == named.count
    guard mark == ")", 1...parts.count ~= count, count == 1 || areDistinct else { return nil }
  }

  private var named: Set<String> {
    switch self {
    case .organisation(let name): [name]
    case .atLeast(_, let parts): parts.reduce([]) { $0.union($1.named) }
    }
  }

  package func isSatisfied(by organisations: [String]) -> Bool {
    switch self {
    case .organisation(let name): organisations.contains(name)
    case .atLeast(let count, let parts): parts.count { $0.isSatisfied(by: organisations) } >= count
    }
  }

  /// Organisations that satisfy it, none of which can be left out.
  package func smallestSet(preferring preferred: [String]) -> [String] {
    var chosen = named.sorted()
    for name in named.subtracting(preferred).sorted() + preferred {
      let rest = chosen.filter { $0 != name }
      if isSatisfied(by: rest) { chosen = rest }
    }
    return chosen
  }
}

internal import LedgerModel
package import Wording

/// An organisation with so many validators that it can sign blocks and proofs without the others.
///
/// A quorum is more than half of the validators, so there is one such holder at most.
package struct QuorumHolder {
  enum Finding: Equatable {
    case nobody
    case organisation(String, count: Int)
    /// The validators of one folder, whatever organisations they are of.
    case folder(count: Int)
    /// The answer depends on who runs these validators.
    case unknown([String])
  }

  let finding: Finding
  private let total: Int
  private let quorum: Int

  /// The chain does not record who runs a validator. It is the organisation that `declared` names,
  /// or the chain's only one, or the one after which `found part` has named the validator.
  /// - Parameters:
  ///   - validators: The names of those who vote now.
  ///   - declared: Organisations by the names of their validators.
  ///   - local: The names of the nodes whose homes are in the folder that is checked.
  package init(
    validators: [String], organisations: [String], declared: [String: String], local: [String]
  ) {
    let needed: Int = Committee(count: validators.count)?.quorum ?? 1
    var counts: [String: Int] = [:]
    var unknown: [String] = []
    for name in validators {
      if let owner = declared[name] ?? Self.owner(of: name, among: organisations) {
        counts[owner, default: 0] += 1
      } else {
        unknown.append(name)
      }
    }
    let localCount: Int = validators.count { local.contains($0) }
    let most: Int = counts.values.max() ?? 0
    total = validators.count
    quorum = needed
    if let holder = counts.first(where: { $0.value >= needed }) {
      finding = .organisation(holder.key, count: holder.value)
    } else if localCount >= needed {
      finding = .folder(count: localCount)
    } else if most + unknown.count >= needed {
      finding = .unknown(unknown)
    } else {
      finding = .nobody
    }
  }

  /// The finding, with its remedy.
  package var words: Words {
    switch finding {
    case .nobody:
      return "no organisation holds a quorum alone: it takes \(quorum) of \(total) validators"
    case .organisation(let id, let count):
      return "warning: \(id) holds a quorum alone, with \(count) of \(total) validators, and can "
        + "sign proofs without the others: add validators of other organisations"
    case .folder(let count):
      return "warning: this machine holds a quorum alone, with \(count) of \(total) validators, "
        + "and can sign proofs without the others: add validators of other organisations"
    case .unknown(let names):
      let list: String = names.joined(separator: ", ")
      return "warning: an organisation may hold a quorum alone, as it is not known who runs "
        + "\(list): name their organisations under 'validators' in desk.json"
    }
  }

  private static func owner(of validator: String, among organisations: [String]) -> String? {
    guard organisations.count > 1 else { return organisations.first }
    return organisations.first { id in
      validator.hasPrefix("\(id)-") && UInt(validator.dropFirst(id.count + 1)) != nil
    }
  }
}

package import LedgerModel
package import Wording

/// A safeguard that is off on a chain, with what it leaves open and the decision that turns it on.
package struct SafeguardGap: Sendable {
  package let safeguard: Safeguard
  private let rulesVersion: UInt64

  package static func all(in settings: ChainSettings) -> [SafeguardGap] {
    Safeguard.allCases.filter { !settings.safeguards.contains($0) }.map {
      SafeguardGap(safeguard: $0, rulesVersion: settings.rulesVersion)
    }
  }

  package var words: Words { "safeguard \(safeguard.rawValue) is off: \(risk). \(remedy)" }

  private var risk: Words {
    switch safeguard {
    case .payees: "one member can choose the account to which a claim is paid"
    case .custodians: "one member can consent for a whole organisation, without naming records"
    case .registrars: "any registrar can record a person's consent, also for its own organisation"
    case .grounds: "a record can go to another chain without a sharing rule or a consent"
    case .listing: "a member who may look up one record can also list them all"
    case .patients: "an application or a consent can be made without the patient taking part"
    case .staff: "one person with the keys of two members can take both steps of a review"
    case .enrolments: "a claim can be paid for a person whose enrolment the ledger does not know"
    case .authors:
      "one person can change a policy or catalogue, or confirm the payee of their own claim, and "
        + "reviewers are only warned of an unconfirmed entry, another payer's invoice, a month's "
        + "difference, or a clearing that gives recovered money back"
    }
  }

  private var remedy: Words {
    let command = "yilian governance propose NAME --set \(safeguard.rawValue)=on"
    guard rulesVersion < safeguard.since else { return "Turn it on with '\(command)'" }
    return "Move to protocol version \(safeguard.since), and then run '\(command)'"
  }
}

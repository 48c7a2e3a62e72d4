package import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import Wire

// The JSON of docs/provider-openapi.yaml.

/// A request for an SMS with a code.
package struct CodeRequest: Codable, Sendable {
  package var number: String
  package var name: String
  package var phone: String
  package var payee: ShownPayee?
  package var consent: ShownConsent?
}

/// The holder and account that an SMS shows beside its code. The provider says so in the purpose of
/// its outcome, so a clerk cannot use the patient's code for another account.
package struct ShownPayee: Codable, Sendable {
  /// Only the provider writes a purpose that begins so.
  package static let purposePrefix: String = "payee:"

  let name: String
  let account: String

  package init(name: String, account: String) {
    self.name = name
    self.account = account
  }

  /// The SHA-256 of `NAME:ACCOUNT`, in hexadecimal.
  package var digest: String { AccountSignedCheck.person(account, salt: name) }

  /// The purpose for a payee's digest. Without the check's salt nobody can try accounts.
  package static func purpose(of digest: String, salt: String) -> String {
    purposePrefix + AccountSignedCheck.person(digest, salt: salt)
  }
}

/// The provider has sent the code.
package struct SentCode: Codable, Sendable {
  /// The provider's challenge, which a check sends back with the code.
  package var challenge: String
  package var standIn: Bool
  /// A stand-in says here that it checks nobody.
  package var notice: String?

  package init(challenge: String, standIn: Bool, notice: String?) {
    self.challenge = challenge
    self.standIn = standIn
    self.notice = notice
  }
}

/// The terms that a provider copies from the request into its outcome.
package struct CheckTerms: Codable, Hashable, Sendable {
  package var id: String
  package var chain: String
  package var account: String = ""
  package var grantee: String = ""
  package var purpose: String = ""
  package var authorisation: String = ""
  package var application: String = ""
}

/// A request for a check.
package struct CheckRequest: Codable, Sendable {
  package var terms: CheckTerms
  package var salt: String
  package var evidence: CheckEvidence

  /// The outcome that answers it, without its signature.
  package func outcome(
    _ result: AccountIdentityCheck.Outcome, by provider: String, standIn: Bool, atMs time: UInt64
  ) -> AccountSignedCheck {
    var check = AccountSignedCheck()
    check.provider = provider
    check.standIn = standIn
    check.terms = terms
    check.means = evidence.knownMeans ?? .insuranceCode
    check.outcome = result
    check.timeMs = time
    check.person = AccountSignedCheck.person(evidence.number, salt: salt)
    return check
  }
}

/// A provider's signed outcome as JSON: in its answer, and in an application.
package struct CheckOutcome: Codable, Hashable, Sendable {
  package var provider: String
  package var standIn: Bool
  package var terms: CheckTerms
  package var means: String
  package var outcome: String
  package var timeMs: UInt64
  package var person: String
  /// The provider's signature, in hexadecimal.
  package var signature: String
  /// Why a check failed, or that a stand-in checks nobody. It is neither signed nor recorded.
  package var notice: String?

  package init(_ check: AccountSignedCheck, notice: String? = nil) {
    provider = check.provider
    standIn = check.standIn
    terms = check.terms
    means = check.meansName
    outcome = check.outcomeName
    timeMs = check.timeMs
    person = check.person
    signature = check.signature.octets.hex
    self.notice = notice
  }

  package var isVerified: Bool { signed.outcome == .verified }

  /// The outcome as the ledger keeps it. An unknown word becomes a value that `checkForm` refuses.
  package var signed: AccountSignedCheck {
    var check = AccountSignedCheck()
    check.provider = provider
    check.standIn = standIn
    check.terms = terms
    check.means =
      AccountSignedCheck.meansNames.first { $0.key == means }?.value ?? .UNRECOGNIZED(-1)
    check.outcome =
      AccountSignedCheck.outcomeNames.first { $0.key == outcome }?.value ?? .UNRECOGNIZED(-1)
    check.timeMs = timeMs
    check.person = person
    check.signature = Data([UInt8](hex: signature.lowercased()) ?? [])
    return check
  }
}

extension AccountSignedCheck {
  fileprivate var terms: CheckTerms {
    get {
      CheckTerms(
        id: id, chain: chain, account: account, grantee: grantee, purpose: purpose,
        authorisation: authorisation, application: application)
    }
    set {
      id = newValue.id
      chain = newValue.chain
      account = newValue.account
      grantee = newValue.grantee
      purpose = newValue.purpose
      authorisation = newValue.authorisation
      application = newValue.application
    }
  }
}

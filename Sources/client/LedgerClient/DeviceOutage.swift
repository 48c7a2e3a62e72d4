package import Cryptography
internal import LightVerifier

// A key device that fails travels as a node that cannot be reached. So all code that waits for a
// node also waits for a device, and none can take the failure for a verdict on a record.

extension ClientFault {
  /// The `url` of `unreachable` if the member's key device failed.
  public static let keyDevice: String = "key-device:"

  init(device fault: CryptographyFault) {
    self = .unreachable(url: Self.keyDevice, reason: "\(fault)")
  }
}

extension LedgerClientFault {
  /// The fault of signing or unwrapping with a private key.
  /// - Parameter verdict: The meaning of the fault, unless it is the device's.
  package init(ofKey fault: CryptographyFault, else verdict: SealingFault? = nil) {
    self =
      fault.isOfDevice
      ? .node(ClientFault(device: fault)) : verdict.map { .sealing($0) } ?? .cryptography(fault)
  }

  /// The cause, if the member's key device failed.
  package var deviceFailure: String? {
    if case .node(.unreachable(ClientFault.keyDevice, let reason)) = self { reason } else { nil }
  }
}

extension Error {
  /// Whether a node or a key device is away. That says nothing about the data: the work must wait.
  package var isOutage: Bool {
    switch self as? LedgerClientFault {
    case .node(let fault)?: fault.isTransient
    case .notProven(.tooOld)?, .outdated?: true
    default: false
    }
  }
}

/// Gives `nil` if no node has the history that the work reads.
package func unlessLost<Value>(_ work: () async throws -> Value?) async throws -> Value? {
  do {
    return try await work()
  } catch LedgerClientFault.node(.refused(let report)) where report.code == "ledger.not_held" {
    return nil
  }
}

/// As `try?`, but an outage is thrown. Use it wherever `nil` leads to a decision.
package func unlessRefused<Value>(_ work: () async throws -> Value?)
  async throws(LedgerClientFault) -> Value?
{
  do { return try await work() } catch {
    if let fault = error as? LedgerClientFault, fault.isOutage { throw fault }
    return nil
  }
}

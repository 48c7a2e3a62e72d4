internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Why a command did not do what was asked.
typealias Failure = Objection

extension Failure {
  static func refused(_ reason: Words) -> Failure { Failure(reason) }

  var exitCode: Int32 {
    switch kind {
    case .refused: 1
    case .usage: 2
    case .unreachable: 3
    }
  }

  /// Gives any error of the libraries its exit code.
  init(_ error: any Error) {
    switch error {
    case let failure as Failure: self = failure
    case let fault as LedgerClientFault: self.init(fault)
    case let fault as ClientFault: self.init(LedgerClientFault.node(fault))
    case LayoutFault.tooLarge: self = .refused("\(error)")
    case let fault as LayoutFault: self = .usage("\(fault)")
    case let fault as ModelFault: self = .refused("\(fault)")
    case let fault as CryptographyFault: self = .refused("\(fault)")
    case let fault as DocumentFault: self = .refused(FileFault(fault).reason)
    case let fault as ProviderFault:
      self.init(fault.reason, kind: [.away, .slow].contains(fault.kind) ? .unreachable : .refused)
    case let fault as RecordFault: self = .usage(fault.reason)
    default: self = .refused("\(error)")
    }
  }

  init(_ fault: LedgerClientFault) {
    switch fault {
    case .node(.unreachable), .node(.timedOut): self = .unreachable("\(fault)")
    case .node(.refused(let report)) where !report.value.isEmpty:
      self = .refused(.refusal(report.code, report.field, report.value, report.remedy))
    case .node(.refused(let report)):
      let remedy = Words(remedy: report.remedy, of: report.code)
      self = .refused("\(report.code): \(report.field): \(remedy)")
    case .refused(let code, let field, let value, let remedy):
      self = .refused(.refusal(code, field, value, remedy))
    default: self = .refused("\(fault)")
    }
  }
}

package import ChainWorkflows
internal import Foundation
internal import LedgerClient
package import NetworkLayout
package import RecordWorkflows

/// An application as its sender hands it in: with its check, or with the evidence for one.
package struct ApplicationOrder: Sendable {
  /// The fields of `verify`.
  private static let evidenceFields: [String] = ["challenge", "code", "means", "phone", "picture"]

  package let application: Application
  /// The evidence for a check. It names the applicant, so the provider checks nobody else.
  package let evidence: CheckEvidence?

  /// - Throws: `application.malformed` with the first field that is wrong.
  package init(json: [UInt8]) throws {
    guard var fields = try? JSONSerialization.jsonObject(with: Data(json)) as? [String: Any],
      let verify = fields.removeValue(forKey: "verify"), !(verify is NSNull)
    else {
      application = try Application(json: json)
      evidence = nil
      return
    }
    application = try Application(json: Array(JSONSerialization.data(withJSONObject: fields)))
    guard var parts = verify as? [String: String], application.check == nil else {
      throw LedgerClientFault.malformed(
        "verify", "", remedy: "give an object of texts, and no 'check' beside it")
    }
    if let other = parts.keys.sorted().first(where: { !Self.evidenceFields.contains($0) }) {
      throw LedgerClientFault.malformed(
        "verify.\(other.shortened)", "",
        remedy: "known here: \(Self.evidenceFields.joined(separator: ", "))")
    }
    parts["number"] = application.applicant.identityNumber
    parts["name"] = application.applicant.name
    guard let read = try? JSONDecoder().decode(CheckEvidence.self, from: Data(parts.sortedJSON()))
    else {
      throw LedgerClientFault.malformed(
        "verify", "", remedy: "give 'means', and a picture in Base64")
    }
    try read.check()
    evidence = read
  }
}

extension DeskConfiguration.Rules {
  /// Partners whose names begin with this are neighbouring chains, of which a hub has many.
  package static let linkPrefix: String = "link-"

  /// The ways on which applications and their invoices reach other chains.
  package var neighbours: [Crossing] {
    let links = (partners ?? [:]).keys.filter { $0.hasPrefix(Self.linkPrefix) }.sorted()
    return (links + ["finance", "national"]).compactMap { name in
      partners?[name].map { Crossing(over: $0.channel, to: $0.member) }
    }
  }
}

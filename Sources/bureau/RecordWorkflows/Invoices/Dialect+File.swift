internal import ChainWorkflows
package import Documents
package import Foundation
internal import NetworkLayout
internal import Wording

extension Dialect {
  /// Reads how a province writes e-invoices from a file of JSON.
  package init(file: URL) throws {
    let text = String(decoding: try Files.read(file), as: UTF8.self)
    do { self = try Dialect.load(json: text) } catch {
      throw Objection(
        "\(file.relativePath) is not a dialect: \(error) \(Words(finished: error.remedy))")
    }
  }
}

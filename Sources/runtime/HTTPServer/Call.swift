package import Cryptography
internal import Foundation
internal import HTTPTypes
package import HummingbirdCore
package import Listening
package import NIOCore
internal import NIOPosix
package import SwiftProtobuf
internal import Wire

/// A request that has found its route.
package struct Call: Sendable {
  package let request: Request
  package let connection: any Channel
  package let caller: Caller
  /// Of the path's placeholders, still percent-encoded, in their order.
  let values: [Substring]
  package let query: Query
  /// The form of the answer.
  package let form: Form

  /// A placeholder's value as text.
  package func text(_ index: Int, _ name: String) throws(Problem) -> String {
    let value = String(values[index])
    guard value.utf8.contains(UInt8(ascii: "%")) else { return value }
    guard let text = value.removingPercentEncoding else {
      throw .invalidParameter(name, value, remedy: "percent-encode it as UTF-8")
    }
    return text
  }

  /// A placeholder's value as a whole number.
  package func number(_ index: Int, _ name: String) throws(Problem) -> UInt64 {
    try Query.number(name, String(values[index]))
  }

  /// A placeholder's value as a digest.
  package func digest(_ index: Int, _ name: String) throws(Problem) -> Digest {
    let value = String(values[index])
    guard let digest = Digest(hex: value) else {
      throw .invalidParameter(name, value, remedy: "give 64 hexadecimal digits")
    }
    return digest
  }

  /// Reads a message's canonical encoding out of the body.
  ///
  /// Binary bytes are handed on as they came; JSON is encoded anew, and has at most `json` bytes.
  /// The bytes count against `memory` until `use` has returned.
  /// - Throws: `Problem`, or what ended the connection.
  package func withBody<M: Message>(
    _ type: M.Type, limit: Int, json: Int, memory: Quota,
    use: ([UInt8]) async throws -> Response
  ) async throws -> Response {
    let sent = request.headers[.contentType] ?? ""
    guard let sentForm = Form(contentType: sent) else { throw Problem.unsupportedMediaType(sent) }
    var body = BodyReader(
      limit: sentForm == .json ? min(limit, json) : limit, memory: memory, caller: caller)
    defer { withExtendedLifetime(body) {} }
    let bytes = try await body.read(request)
    switch sentForm {
    case .protobuf: return try await use(bytes)
    case .json:
      // On a thread for blocking work: the cooperative ones answer everybody else.
      let result = try await NIOThreadPool.singleton.runIfActive {
        Result { () throws(Problem) in try Self.recode(type, bytes) }
      }
      return try await use(try result.get())
    }
  }

  private static func recode<M: Message>(
    _ type: M.Type, _ json: [UInt8]
  ) throws(Problem) -> [UInt8] {
    let name = M.protoMessageName.split(separator: ".").last.map { String($0) } ?? ""
    var options = JSONDecodingOptions()
    options.messageDepthLimit = 16
    do {
      return try M(jsonUTF8Bytes: json, options: options).encoded
    } catch JSONDecodingError.unknownField(let field) {
      throw .unknownField(field, in: name)
    } catch let error as JSONDecodingError {
      throw .malformedBody(name, reason: "JSON: \(error)")
    } catch {
      throw .malformedBody(name, reason: "not JSON")
    }
  }
}

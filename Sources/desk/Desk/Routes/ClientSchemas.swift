internal import BuiltinContracts
internal import SwiftProtobuf
internal import Workflows

extension Desk {
  /// The schemas by which the client libraries read records and events. They depend on no home.
  package static var clientSchemas: [UInt8] { ClientSchemas.document.encoded }
}

/// The tables of `EventDetails`, and the fields of every message that they and the records use.
enum ClientSchemas {
  fileprivate static var document: JSON {
    let kinds = Kind.all.map { kind -> (String, JSON) in
      let namespace = kind.assets.namespace
      let declaration: JSON = [
        "namespace": .text(namespace), "value": .text(kind.message),
        "details": names(of: EventDetails.forms[namespace] ?? [:]),
      ]
      return (kind.name, declaration)
    }
    let forms = EventDetails.forms.values.flatMap(\.values) + EventDetails.bodies.values
    let roots =
      Kind.all.map(\.message) + (forms + [EventDetails.otherwise, RelayStep.self]).map(name)
    return [
      "kinds": JSON(kinds), "bodies": names(of: EventDetails.bodies),
      "messageTypes": .texts(EventDetails.messageTypes.sorted()),
      "otherwise": .text(name(of: EventDetails.otherwise)),
      "packet": .text(RelayStep.protoMessageName),
      "schemas": JSON(OpenAPI.messages(reachedFrom: roots).map { ($0, fields(of: $0)) }),
    ]
  }

  private static func name(of form: EventDetails.Form) -> String { form.protoMessageName }

  private static func names(of forms: [String: EventDetails.Form]) -> JSON {
    .object(forms.mapValues { .text(name(of: $0)) })
  }

  /// Each field as its number, name and type, and whether it repeats.
  private static func fields(of message: String) -> JSON {
    .list(
      Schema.fields(of: message).sorted { $0.number < $1.number }.map { field in
        .list([
          .number(field.number), .text(field.name), .text(field.type), .flag(field.isRepeated),
        ])
      })
  }
}

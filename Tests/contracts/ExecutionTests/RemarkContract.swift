import LedgerModel
import SwiftProtobuf
import Wire

@testable import BuiltinContracts

/// Remarks (备注): what members want everybody to know. Each replaces the one before.
enum RemarkContract {
  static let newest = AssetID(namespace: "public.remark", key: "newest")
  static let tooLong = Refusal.Code("remark.too_long", "say it in at most 100 bytes")

  static let put = Method(
    "put", roles: ["writer"], arguments: Google_Protobuf_StringValue.self,
    touches: { _ in [newest] },
    perform: { (remark, scope) throws(Refusal) in
      guard remark.value.utf8.count <= 100 else {
        throw Refusal(tooLong, field: "value", value: "\(remark.value.utf8.count) bytes")
      }
      try scope.append(to: newest, "put", value: remark, details: remark)
    }
  ).since(5)

  static let contract = Contract("remark", methods: [put], codes: [tooLong])
}

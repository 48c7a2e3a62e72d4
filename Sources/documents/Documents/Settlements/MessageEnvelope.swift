/// What is around the content of a message of the national interface (两定接口).
public struct MessageEnvelope: Hashable, Sendable {
  /// The call (交易编号), such as 4101; replies leave it out.
  public internal(set) var call: String?
  /// The message (报文ID).
  public internal(set) var message: String?
  /// When it was sent (交易时间).
  public internal(set) var sent: WrittenDate?
  /// The area of care (就医地医保区划).
  public internal(set) var carePlace: String?
  /// The area of the insurance (参保地医保区划).
  public internal(set) var enrolmentPlace: String?
  /// The code of the institution (定点医药机构编号).
  public internal(set) var institution: String?
  /// The name of the institution (定点医药机构名称).
  public internal(set) var institutionName: String?
  /// The status of a reply (交易状态码): 0 is success.
  public internal(set) var status: Int?
  /// What went wrong (错误信息).
  public internal(set) var error: String?

  init() {}

  var isOfReversalCall: Bool { ["2103", "2208", "2305"].contains(call) }
}

extension MessageEnvelope: Tabular {
  static let fields = FieldTable<MessageEnvelope>([
    .code(\.call, "call", "交易编号", "infno"),
    .code(\.message, "message", "报文ID", "msgid", "inf_refmsgid"),
    Field(\.sent, "sent", "交易时间", "inf_time", "respond_time"),
    .code(\.carePlace, "carePlace", "就医地", "mdtrtarea_admvs", "mdtrtarea_admdvs"),
    .code(\.enrolmentPlace, "enrolmentPlace", "参保地", "insuplc_admdvs"),
    .code(\.institution, "institution", "定点医药机构编号", "fixmedins_code"),
    Field(\.institutionName, "institutionName", "定点医药机构名称", "fixmedins_name"),
    Field(\.status, "status", "交易状态码", "infcode"),
    Field(\.error, "error", "错误信息", "err_msg"),
  ])
}

/// A package of archived files (电子文件封装包) by DA/T 48.
public struct ArchivePackage: Hashable, Sendable {
  /// The version of the standard (版本), such as 2009.
  public internal(set) var version: String?
  /// The kind of package (封装包类型).
  public internal(set) var kind: String?
  /// When it was made (封装包创建时间).
  public internal(set) var created: WrittenDate?
  /// Who made it (封装包创建单位).
  public internal(set) var creator: String?
  /// The archived files (文件实体).
  public internal(set) var files: [ArchivedFile] = []
  /// The signatures (电子签名); they are not checked here.
  public internal(set) var signatures: [ArchiveSignature] = []

  init() {}
}

/// A file that is archived: a matter with its documents (文件实体), or a line of a catalogue.
public struct ArchivedFile: Hashable, Sendable {
  /// The number of the file as a whole (档号), where it is one text.
  public internal(set) var code: String?
  /// The fonds (全宗号).
  public internal(set) var fonds: String?
  /// The catalogue within the fonds (目录号).
  public internal(set) var catalogue: String?
  /// The year (年度).
  public internal(set) var year: Int?
  /// How long it is kept (保管期限).
  public internal(set) var retention: Retention?
  /// The office or matter (机构或问题).
  public internal(set) var office: String?
  /// The class (类别号, 分类号).
  public internal(set) var category: String?
  /// The volume (案卷号).
  public internal(set) var volume: String?
  /// The number of the piece (件号).
  public internal(set) var piece: String?
  /// Its place in the catalogue (顺序号), where that is not its number as a piece.
  public internal(set) var position: String?
  /// The number of the electronic file (电子文件号).
  public internal(set) var number: String?
  /// The title (题名).
  public internal(set) var title: String?
  /// Who is responsible for it (责任者).
  public internal(set) var author: String?
  /// Its day (日期).
  public internal(set) var date: WrittenDate?
  /// The number that its author gave it (文件编号).
  public internal(set) var reference: String?
  /// The secrecy (密级).
  public internal(set) var secrecy: String?
  /// Whom it is about (人名).
  public internal(set) var person: String?
  /// The organisation whose archive it is (立档单位名称).
  public internal(set) var organisation: String?
  /// How many pages it has (页数).
  public internal(set) var pages: Int?
  /// The remark (备注).
  public internal(set) var remark: String?
  /// Its documents (文档).
  public internal(set) var documents: [ArchivedDocument] = []
  /// The texts that no field took.
  package internal(set) var further: [UnreadText] = []
  /// The identity number of its person, from a table's column.
  package internal(set) var personNumber: String?

  init() {}
}

/// A document of an archived file.
public struct ArchivedDocument: Hashable, Sendable {
  /// The title (题名).
  public internal(set) var title: String?
  /// Main document or attachment (文档主从声明).
  public internal(set) var role: String?
  /// The format (格式名称).
  public internal(set) var format: String?
  /// The name of the computer file (计算机文件名).
  public internal(set) var name: String?
  /// Its bytes (计算机文件大小).
  public internal(set) var size: Int?
  /// Its digest (校验码).
  public internal(set) var digest: FileDigest?
  /// When it was made (创建时间).
  public internal(set) var created: WrittenDate?
  /// The file itself in Base64 (编码数据).
  package internal(set) var data: String?
  /// Whether its entry only names it, without an element 文档.
  var isOnlyNamed: Bool = false

  init() {}
}

/// A signature of a package.
public struct ArchiveSignature: Hashable, Sendable {
  /// Who signed (签名人).
  public internal(set) var signer: String?
  /// When (签名时间).
  public internal(set) var time: WrittenDate?
  /// How (签名算法标识).
  public internal(set) var algorithm: String?

  init() {}
}

/// How long a file is kept: `30年` or `D30`, `永久` or `Y`.
public struct Retention: Hashable, Sendable {
  /// 0 is for ever.
  public let years: Int
}

/// A digest as archives write it, such as `SHA-256:934f…`.
public struct FileDigest: Hashable, Sendable {
  /// The algorithm in capitals without marks, such as `SHA256`; `nil` where it is not named.
  public let algorithm: String?
  /// Hexadecimal digits in lower case.
  public let digits: String
}

/// Puts side by side what several files say of one settlement or invoice.
///
/// Hospitals, platforms, bureaus and patients hold different files of the same treatment. Where
/// these disagree, one of them is wrong.
public struct FileComparison: Sendable {
  /// What files can say something about.
  public enum Subject: Hashable, Sendable {
    /// A settlement, or a reversal, which may have the number of its settlement.
    case settlement(id: String, isReversal: Bool)
    /// An invoice.
    case invoice(InvoiceReference)
  }

  /// What several files say of one subject.
  public struct Finding: Hashable, Sendable {
    /// The settlement or invoice.
    public let subject: Subject
    /// What more than one file says of it.
    public let values: [Value]

    /// Whether all files agree.
    public var agrees: Bool { values.allSatisfy(\.agrees) }
  }

  /// A value, and which file says what.
  public struct Value: Hashable, Sendable {
    /// The name on forms, such as 医疗费总额.
    public let label: String
    /// The files, and what each says.
    public internal(set) var said: [Said]

    /// Whether more than one file has it.
    public var isCompared: Bool { said.count > 1 }
    /// Whether all say the same.
    public var agrees: Bool { Set(said.map(\.value)).count == 1 }
  }

  /// What one file says.
  public struct Said: Hashable, Sendable {
    /// The file.
    public let file: String
    /// The value as this project writes it.
    public let value: String
  }

  /// The subjects of more than one file, with what was compared, in the order of the files.
  public var findings: [Finding] {
    subjects.compactMap { subject in
      let compared = (values[subject] ?? []).filter(\.isCompared)
      return compared.isEmpty ? nil : Finding(subject: subject, values: compared)
    }
  }

  /// Stated sums, each with the settlements that it was compared with.
  public private(set) var reconciliations: [ReconciliationCheck] = []

  private var subjects: [Subject] = []
  private var values: [Subject: [Value]] = [:]
  /// Insurances by the numbers of settlements.
  var insurances: [String: String] = [:]
  var stated: [(file: String, Reconciliation)] = []
  var tables: [(file: String, SettlementTable)] = []

  /// Takes nothing yet.
  public init() {}

  /// Reads the files of settlements, which can have millions of lines, once all others are known.
  public mutating func finish() throws(DocumentFault) {
    for (file, table) in tables {
      try add(file, lines: table)
      for (other, sums) in stated where sums.total != nil {
        reconciliations.append(
          try ReconciliationCheck((other, sums), (file, table), insurances: insurances))
      }
    }
  }

  /// Whether a settlement was named before.
  func knows(_ subject: Subject) -> Bool { values[subject] != nil }

  /// Takes what a file says of a subject; what it leaves out is `nil`.
  mutating func add(_ file: String, _ subject: Subject, _ said: KeyValuePairs<String, String?>) {
    if values[subject] == nil { subjects.append(subject) }
    var known = values[subject] ?? []
    for (label, value) in said {
      guard let value else { continue }
      let place = known.firstIndex { $0.label == label } ?? known.count
      if place == known.count { known.append(Value(label: label, said: [])) }
      known[place].said.append(Said(file: file, value: value))
    }
    values[subject] = known
  }
}

// A payment that is taken for failed is ordered a second time, so a guess never says failed.
extension Payment {
  /// Sets the status from the bank's code and words together.
  /// - Parameter ordered: The payee's name in the order, if that is known.
  /// - Throws: If the words contradict each other or a known code.
  mutating func judge(ordered: String? = nil) throws(DocumentFault) {
    var cells = remarks
    var others = asides
    var code = stated
    if let ordered, name != ordered {
      // The columns were told apart by their values, and the name was taken for something else.
      if let place = cells.firstIndex(of: ordered) { cells[place] = name ?? "" }
      if let place = others.firstIndex(of: ordered) { others[place] = name ?? "" }
      if result == ordered { code = .pending }
    }
    let names = [name, ordered].compactMap(\.self)
    let words = BankWords(cells, quoting: names)
    let written = code.map { result ?? $0.rawValue }
    let paid = words.success ?? (code == .paid ? written : nil)
    let failed = words.failure ?? (code == .refused || code == .returned ? written : nil)
    if let paid, let failed {
      throw .contradictoryResult(of: number ?? "", paid: paid, failed: failed)
    }
    reason = reason ?? words.failure ?? words.doubt
    // Zeros in a text may mean that the bank has taken the line; XML defines its codes.
    let isOnlyTaken = words.step != nil && words.success == nil && statusCode == nil
    let aside = BankWords(others, quoting: names)
    let notPaid = [objection, words.trouble, isOnlyTaken ? words.step : nil, aside.failure]
    let isFailedByCode = code == .refused || code == .returned
    let against =
      paid != nil
      ? notPaid + [aside.trouble, aside.doubt, unclearSuccess(cells, names)]
      : [
        aside.success, aside.doubt, againstFailure,
        failed.flatMap { unclearFailure($0, cells, isFailedByCode, names) },
      ]
    let hesitation = (paid ?? failed) == nil ? nil : against.compactMap(\.self).first
    let isUnsure = hesitation != nil
    reason = reason ?? hesitation
    let isOpen = [paid, aside.success, aside.doubt, againstFailure].contains { $0 != nil }
    unknownReason =
      failed == nil || isOpen || code == .pending
      ? nil : unknownWords(cells, isFailedByCode, names)
    if words.doubt != nil || code == .pending || isUnsure {
      status = .pending
    } else if let code {
      status = code
    } else if paid != nil || failed != nil {
      status = paid == nil ? .refused : .paid
    } else {
      status = status == nil ? nil : .pending
    }
  }

  /// A status that says more than that the payment was made. XML has its own codes for that.
  private func unclearSuccess(_ cells: [String], _ names: [String]) -> String? {
    (statusCode == nil ? statuses ?? cells : []).first { cell in
      BankWords([cell], quoting: names).success != nil
        && !FinalWords.isWholeSuccess(cell, quoting: names)
    }
  }

  /// The cell that keeps a failure from being final; `nil` if all was understood.
  private func unclearFailure(
    _ failed: String, _ cells: [String], _ isByCode: Bool, _ names: [String]
  ) -> String? {
    let said = { FinalWords($0, quoting: names) }
    if let unclear = (cells + messages).first(where: { said($0) == .unclear }) { return unclear }
    return statesFailure(cells, isByCode, said) ? nil : statuses?.first ?? failed
  }

  /// The cells that are not understood, if the status is a failure and no word speaks against it.
  /// They are given without the payee, so that the lines with one reason have one text.
  private func unknownWords(_ cells: [String], _ isByCode: Bool, _ names: [String]) -> String? {
    let said = { FinalWords($0, quoting: names) }
    // A reason may follow the status in its cell, as in 失败：已清户.
    let first = { (cell: String) in
      max(said(cell), said(String(cell.prefix { $0.isLetter || $0.isNumber })))
    }
    let unknown = (cells + messages).filter { said($0) == .unclear }
    let words = BankWords(cells + messages, quoting: names)
    guard !unknown.isEmpty, (words.success ?? words.doubt ?? words.step) == nil,
      (statuses ?? []).allSatisfy({ first($0) != .unclear }), statesFailure(cells, isByCode, first)
    else { return nil }
    let own = (names + [account ?? ""]).filter { $0.count > 1 }
    let text = own.reduce(unknown.joined(separator: " ")) { $0.replacing($1, with: "*") }
    // A list of reasons has semicolons between them.
    return text.split { $0.isWhitespace || $0 == ";" }.joined(separator: " ")
  }

  private func statesFailure(_ cells: [String], _ isByCode: Bool, _ said: (String) -> FinalWords)
    -> Bool
  {
    if let statuses, !(statuses.isEmpty && isByCode) {
      // A status in a code is none that is known.
      let isKnown = statuses.allSatisfy {
        said($0) > .nothing || !$0.utf8.contains(where: \.isDigit)
      }
      return isKnown && statuses.contains { said($0) == .final }
    }
    return isByCode || cells.contains { said($0) == .final }
  }
}

extension DocumentFault {
  fileprivate static func contradictoryResult(
    of number: String, paid: String, failed: String
  ) -> DocumentFault {
    DocumentFault(
      code: "document.contradictory", place: "payment \(number)", value: failed,
      description: "Payment \(clipped(number)) is both paid (“\(clipped(paid))”) and failed "
        + "(“\(clipped(failed))”).",
      remedy: "Ask the bank what it paid; nothing of this file was taken.")
  }
}

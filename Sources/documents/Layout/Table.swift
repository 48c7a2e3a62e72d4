internal import Documents

/// A block of a style, filled with a record's values but not yet measured.
struct Table {
  /// A cell with its content.
  struct Cell {
    let style: Style.Cell
    /// Fixed words at even positions, values at odd ones.
    let pieces: [String]
  }

  /// Heads of columns, repeated on each page; may be empty.
  private(set) var head: [Cell] = []
  private(set) var rows: [[Cell]] = []

  /// Has no rows if the record lacks what the block shows.
  init(_ block: Style.Block, of data: Outline) {
    if let path = block.when, data.value(at: path) == nil { return }
    guard let path = block.fields ?? block.each else {
      rows = [block.cells.map { Cell($0, of: data) }]
      return
    }
    switch (data.value(at: path), block.each) {
    case (.group(let group), nil): fill(group, across: block.across)
    case (.list(let list), nil): fill(list, columns: Self.columns(of: list), across: block.across)
    case (.list(let list), _): fill(list, columns: block.cells, across: block.across)
    default: break
    }
  }

  private mutating func fill(_ group: Outline, across: Int) {
    let pairs = group.entries.compactMap { entry in
      entry.value.printed.map { value in
        [
          Cell(style: Style.Cell(width: 1), pieces: [entry.label]),
          Cell(style: Style.Cell(width: 6 / Double(across) - 1), pieces: ["", value]),
        ]
      }
    }
    arrange(pairs, across: across)
  }

  private mutating func fill(_ list: [Outline], columns: [Style.Cell], across: Int) {
    if columns.contains(where: { !$0.head.isEmpty }) {
      head = repeatElement(columns, count: across).joined().map { column in
        Cell(style: Style.Cell(width: column.width, align: column.align), pieces: [column.head])
      }
    }
    arrange(list.map { element in columns.map { Cell($0, of: element) } }, across: across)
  }

  /// Puts elements side by side, and completes the last row with empty cells.
  private mutating func arrange(_ elements: [[Cell]], across: Int) {
    let blank = (elements.first ?? []).map { Cell(style: $0.style, pieces: []) }
    rows = stride(from: 0, to: elements.count, by: across).map { start in
      (start..<start + across).flatMap { $0 < elements.count ? elements[$0] : blank }
    }
  }

  /// A column for each key that any element has; amounts stand on the right.
  private static func columns(of list: [Outline]) -> [Style.Cell] {
    var seen: Set<String> = []
    return list.flatMap(\.entries).compactMap { entry in
      guard let text = entry.value.printed, seen.insert(entry.key).inserted else { return nil }
      let isAmount = Fen(yuan: text)?.description == text
      return Style.Cell(text: "{\(entry.key)}", head: entry.label, align: isAmount ? .right : .left)
    }
  }
}

extension Table.Cell {
  /// Replaces the paths in a cell's text. Braces inside values mean nothing.
  init(_ style: Style.Cell, of data: Outline) {
    let parts = style.text.split(omittingEmptySubsequences: false) { $0 == "{" || $0 == "}" }
    self.style = style
    pieces = parts.map(String.init).enumerated().map { index, part in
      index.isMultiple(of: 2) ? part : data.value(at: part)?.printed ?? ""
    }
  }
}

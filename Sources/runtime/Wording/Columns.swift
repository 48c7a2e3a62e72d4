extension String {
  /// Columns that the text takes on a terminal: East Asian wide characters take two.
  public var columns: Int { unicodeScalars.reduce(0) { $0 + ($1.isWide ? 2 : 1) } }

  /// The text in lines of at most `width` columns, as far as its words allow. Chinese may break
  /// between any two characters, but not before a closing mark or after an opening one.
  public func wrapped(to width: Int) -> [String] {
    var lines = [""]
    for piece in pieces {
      let line = lines[lines.count - 1]
      if (line + piece).columns - (piece.hasSuffix(" ") ? 1 : 0) > width, !line.isEmpty {
        lines.append(piece)
      } else {
        lines[lines.count - 1] = line + piece
      }
    }
    return lines.map { $0.hasSuffix(" ") ? String($0.dropLast()) : $0 }
  }

  /// Parts that stay on one line, each with the blank behind it.
  private var pieces: [String] {
    reduce(into: [String]()) { pieces, character in
      let isJoined = pieces.last?.last.map { !$0.allowsBreak(before: character) } ?? false
      if isJoined {
        pieces[pieces.count - 1].append(character)
      } else {
        pieces.append("\(character)")
      }
    }
  }
}

extension Character {
  private static let closing: Set<Character> = ["，", "。", "；", "：", "、", "）", "”", "？", "！", "…"]
  private static let opening: Set<Character> = ["（", "“"]

  fileprivate func allowsBreak(before next: Character) -> Bool {
    if next == " " || Self.closing.contains(next) || Self.opening.contains(self) { return false }
    return self == " " || isWide || next.isWide
  }

  private var isWide: Bool { unicodeScalars.first?.isWide ?? false }
}

extension Unicode.Scalar {
  /// CJK, fullwidth forms and the like (Unicode Standard Annex 11, W and F, main blocks).
  fileprivate var isWide: Bool {
    switch value {
    case 0x1100...0x115F, 0x2E80...0x303E, 0x3041...0xA4CF, 0xAC00...0xD7A3, 0xF900...0xFAFF,
      0xFE30...0xFE6F, 0xFF00...0xFF60, 0xFFE0...0xFFE6, 0x1F300...0x1F64F, 0x20000...0x3FFFD:
      true
    default: false
    }
  }
}

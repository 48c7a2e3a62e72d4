/// The container of old office files (MS-CFB): streams in chains of sectors.
struct CompoundFile {
  static let signature: [UInt8] = [0xD0, 0xCF, 0x11, 0xE0]

  private struct Entry {
    let name: String
    let firstSector: Int
    let bytesCount: Int
    /// The entries before and after it in its folder's tree.
    let siblings: [Int]
    /// The top of a folder's tree.
    let child: Int
  }

  /// Sector numbers from here on are marks, such as the end of a chain.
  private static let firstMark: Int = 0xFFFF_FFFA
  private static let headerBytes: Int = 512
  private static let entryBytes: Int = 128
  /// Shorter streams lie in small sectors, inside the root's stream.
  private static let smallStreamBytes: Int = 4_096
  private static let smallSectorBytes: Int = 64

  /// All that follows the header.
  private let sectors: ArraySlice<UInt8>
  private let sectorBytes: Int
  private let firstSmallTableSector: Int
  /// For each sector, the one that follows it.
  private var table: [Int] = []
  private var entries: [Entry] = []

  init(_ bytes: [UInt8]) throws(DocumentFault) {
    guard bytes.count >= Self.headerBytes, [9, 12].contains(bytes[...].number(at: 30, bytes: 2))
    else { throw .damagedWorkbook("its header is not complete") }
    let header = bytes.prefix(Self.headerBytes)
    sectorBytes = 1 << header.number(at: 30, bytes: 2)
    sectors = bytes.dropFirst(sectorBytes)
    firstSmallTableSector = header.number(at: 60, bytes: 4)
    for number in try tableSectors(header) { table += try sector(number).numbers }
    let directory = try chain(from: header.number(at: 48, bytes: 4))
    entries = stride(from: 0, to: directory.count, by: Self.entryBytes).map { start in
      let entry = directory[start...].prefix(Self.entryBytes)
      let units = (0..<32).map { UInt16(entry.number(at: 2 * $0, bytes: 2)) }.prefix { $0 != 0 }
      return Entry(
        name: String(decoding: units, as: UTF16.self).lowercased(),
        firstSector: entry.number(at: 116, bytes: 4), bytesCount: entry.number(at: 120, bytes: 4),
        siblings: [68, 72].map { entry.number(at: $0, bytes: 4) },
        child: entry.number(at: 76, bytes: 4))
    }
    entries = topEntries
  }

  /// The root and the entries directly in it: a folder may hold another, embedded workbook.
  private var topEntries: [Entry] {
    var found: Set<Int> = [0]
    var open = entries.first.map { [$0.child] } ?? []
    while let place = open.popLast() {
      if entries.indices.contains(place), found.insert(place).inserted {
        open += entries[place].siblings
      }
    }
    // Some writers leave the tree empty.
    return found.count > 1 ? found.sorted().map { entries[$0] } : entries
  }

  /// - Parameter name: In lower case.
  func has(_ name: String) -> Bool { entries.contains { $0.name == name } }

  /// - Returns: `nil` if there is no such stream.
  func stream(_ name: String) throws(DocumentFault) -> ArraySlice<UInt8>? {
    let found = entries.filter { $0.name == name }
    guard let entry = found.first, let root = entries.first else { return nil }
    guard found.count == 1 else { throw .otherWorkbook("a file with workbooks inside each other") }
    let bytes =
      entry.bytesCount >= Self.smallStreamBytes
      ? try chain(from: entry.firstSector)
      : try Self.chain(
        from: entry.firstSector, in: chain(from: root.firstSector)[...],
        of: Self.smallSectorBytes, table: chain(from: firstSmallTableSector)[...].numbers)
    guard bytes.count >= entry.bytesCount else { throw .damagedWorkbook("its end is missing") }
    return bytes.prefix(entry.bytesCount)
  }

  /// The header lists the first sectors of the table; further lists each name the next.
  private func tableSectors(_ header: ArraySlice<UInt8>) throws(DocumentFault) -> [Int] {
    let count = header.number(at: 44, bytes: 4)
    guard count <= sectors.count / sectorBytes + 1 else {
      throw .damagedWorkbook("its end is missing")
    }
    var numbers = header.dropFirst(76).numbers
    var next = header.number(at: 68, bytes: 4)
    while numbers.count < count {
      numbers += try sector(next).numbers
      next = numbers.removeLast()
    }
    return Array(numbers.prefix(count))
  }

  private func sector(_ number: Int) throws(DocumentFault) -> ArraySlice<UInt8> {
    let sector = sectors.dropFirst(number * sectorBytes).prefix(sectorBytes)
    guard sector.count == sectorBytes else { throw .damagedWorkbook("its end is missing") }
    return sector
  }

  private func chain(from first: Int) throws(DocumentFault) -> [UInt8] {
    try Self.chain(from: first, in: sectors, of: sectorBytes, table: table)
  }

  private static func chain(
    from first: Int, in sectors: ArraySlice<UInt8>, of size: Int, table: [Int]
  ) throws(DocumentFault) -> [UInt8] {
    var bytes: [UInt8] = []
    var number = first
    while number < firstMark {
      let sector = sectors.dropFirst(number * size).prefix(size)
      guard number < table.count, !sector.isEmpty else {
        throw .damagedWorkbook("its end is missing")
      }
      bytes += sector
      guard bytes.count <= sectors.count else { throw .damagedWorkbook("its sectors form a ring") }
      number = table[number]
    }
    return bytes
  }
}

extension ArraySlice<UInt8> {
  /// The little-endian number of at most four bytes at an offset; bytes past the end count as 0.
  func number(at offset: Int, bytes: Int) -> Int {
    dropFirst(offset).prefix(bytes).reversed().reduce(0) { $0 << 8 | Int($1) }
  }

  /// All numbers of four bytes.
  fileprivate var numbers: [Int] { (0..<(count / 4)).map { number(at: 4 * $0, bytes: 4) } }
}

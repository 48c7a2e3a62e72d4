internal import Foundation
internal import Projection

/// A number in `desk.db` that only grows, and that the name of an empty file beside it repeats. An
/// older home that is copied over this one lowers the number, but leaves the newer name.
struct Generation {
  private static let prefix: String = DeskState.fileName + "-at-"

  let home: URL

  /// Whether the home has had a newer file than this one.
  func isBehind(_ rows: StateRows) throws -> Bool { try named().max() ?? 0 > stored(in: rows) }

  /// The name follows the commit, so no crash leaves it ahead. Blocks.
  func advance(in file: StateStore) throws {
    let next = try file.write { rows in
      let next = try max(stored(in: rows), named().max() ?? 0) + 1
      try rows.set(.own, "generation", to: "\(next)")
      return next
    }
    try Data().write(to: name(next))
    for older in named() where older < next { try? FileManager.default.removeItem(at: name(older)) }
  }

  private func stored(in rows: StateRows) throws -> Int {
    try rows.row(.own, "generation").flatMap { Int($0.value) } ?? 0
  }

  private func name(_ number: Int) -> URL { home.appending(path: "\(Self.prefix)\(number)") }

  private func named() -> [Int] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: home.path)) ?? []
    return names.filter { $0.hasPrefix(Self.prefix) }
      .compactMap { UInt32($0.dropFirst(Self.prefix.count)).map(Int.init) }
  }
}

/// Hands out the numbers of nodes or pages, and takes each back once no held version has it.
///
/// A slot that was replaced waits with the newest held version that has it. When that version goes,
/// the slot is free if it was born after the held version before, and waits with that one if not.
/// So a version that is held for hours keeps only its own slots.
struct Slots {
  private struct Held {
    let version: UInt64
    var holders: Int = 1
    var replaced: [UInt32] = []
  }

  /// The version that first had each slot.
  private var births: [UInt64] = []
  private var free: [UInt32] = []
  /// Oldest first.
  private var held: [Held] = [Held(version: 0)]
  private(set) var newest: UInt64 = 0

  /// Begins with version 0, held once.
  /// - Parameter used: The slots of that version.
  init(used: [UInt32] = []) {
    var isFree = [Bool](repeating: true, count: used.max().map { Int($0) + 1 } ?? 0)
    for slot in used { isFree[Int(slot)] = false }
    births = isFree.map { _ in 0 }
    free = isFree.indices.reversed().filter { isFree[$0] }.map { UInt32($0) }
  }

  /// Free slots included.
  var count: Int { births.count }
  var usedCount: Int { births.count - free.count }

  func birth(of slot: UInt32) -> UInt64 { births[Int(slot)] }

  /// Begins the next version, held once.
  /// - Parameter replaced: The slots of the newest version that the next one lacks.
  mutating func beginVersion(replacing replaced: [UInt32]) {
    precondition(held.last?.version == newest, "a version follows one that is held")
    held[held.count - 1].replaced += replaced
    newest += 1
    held.append(Held(version: newest))
  }

  /// A slot for the newest version.
  mutating func take() -> UInt32 {
    guard let slot = free.popLast() else {
      births.append(newest)
      return UInt32(births.count - 1)
    }
    births[Int(slot)] = newest
    return slot
  }

  /// Holds a held version once more.
  mutating func hold(_ version: UInt64) { held[position(of: version)].holders += 1 }

  mutating func release(_ version: UInt64) {
    let position = position(of: version)
    held[position].holders -= 1
    guard held[position].holders == 0 else { return }
    for slot in held.remove(at: position).replaced {
      if position > 0, births[Int(slot)] <= held[position - 1].version {
        held[position - 1].replaced.append(slot)
      } else {
        free.append(slot)
      }
    }
  }

  private func position(of version: UInt64) -> Int {
    guard let position = held.firstIndex(where: { $0.version == version }) else {
      preconditionFailure("version \(version) is held")
    }
    return position
  }
}

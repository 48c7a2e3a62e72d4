/// An array that lies in chunks, so that growing never moves many elements.
struct Chunks<Element: Sendable> {
  private static var chunkCount: UInt32 { 16_384 }

  private var chunks: [[Element]] = []

  subscript(number: UInt32) -> Element {
    chunks[Int(number / Self.chunkCount)][Int(number % Self.chunkCount)]
  }

  /// - Parameter number: One that was put before, or the lowest that never was.
  mutating func put(_ element: Element, at number: UInt32) {
    let (chunk, offset) = (Int(number / Self.chunkCount), Int(number % Self.chunkCount))
    if chunk == chunks.count { chunks.append([]) }
    if offset == chunks[chunk].count {
      chunks[chunk].append(element)
    } else {
      chunks[chunk][offset] = element
    }
  }
}

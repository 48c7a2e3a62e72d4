internal import Foundation

/// The ICC profile (version 2.1) of sRGB, which PDF/A needs to give colours a meaning.
enum ColourProfile {
  static let name: String = "sRGB IEC61966-2.1"

  /// The profile as a file.
  static let bytes: [UInt8] = {
    let start = headerBytes + 4 + 12 * tags.count
    var table = words([tags.count])
    var data: [UInt8] = []
    for (signature, value) in tags {
      table += signature.utf8 + words([start + data.count, value.count])
      data += value + zeros(-value.count & 3)
    }
    return header(size: start + data.count) + table + data
  }()

  private static let headerBytes: Int = 128
  /// The white of profiles, D50, in 65,536ths.
  private static let white: [Int] = [0xF6D6, 0x1_0000, 0xD32D]

  /// The primaries are adapted to D50, and add up to it.
  private static let tags: [(signature: String, value: [UInt8])] = [
    ("desc", value("desc", words([name.utf8.count + 1]) + name.utf8 + zeros(1 + 78))),
    ("cprt", value("text", "No copyright".utf8 + zeros(1))),
    ("wtpt", value("XYZ ", words(white))),
    ("rXYZ", value("XYZ ", words([0x6FA0, 0x38F5, 0x0390]))),
    ("gXYZ", value("XYZ ", words([0x6297, 0xB787, 0x18DA]))),
    ("bXYZ", value("XYZ ", words([0x249F, 0x0F84, 0xB6C3]))),
    ("rTRC", curve), ("gTRC", curve), ("bTRC", curve),
  ]

  /// The light that each of 256 levels stands for.
  private static var curve: [UInt8] {
    let points = (0...255).flatMap { step -> [UInt8] in
      let level = Double(step) / 255
      let light = level <= 0.04045 ? level / 12.92 : pow((level + 0.055) / 1.055, 2.4)
      return words([Int((light * 65_535).rounded())]).suffix(2)
    }
    return value("curv", words([256]) + points)
  }

  private static func header(size: Int) -> [UInt8] {
    var header = words([size, 0, 0x0210_0000])
    header += "mntrRGB XYZ ".utf8
    // 1 January 2000: a clock would change the bytes.
    header += words([2_000 << 16 | 1, 1 << 16, 0])
    header += "acsp".utf8
    header += zeros(28) + words(white)
    return header + zeros(headerBytes - header.count)
  }

  private static func value(_ type: String, _ content: [UInt8]) -> [UInt8] {
    Array(type.utf8) + zeros(4) + content
  }

  private static func words(_ numbers: [Int]) -> [UInt8] {
    numbers.flatMap { number in [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: number >> $0) } }
  }

  private static func zeros(_ count: Int) -> [UInt8] { Array(repeating: 0, count: count) }
}

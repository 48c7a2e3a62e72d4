internal import Foundation

/// The font of a style that names none.
enum StandardFont {
  private static let folder: String = "/usr/share/fonts"
  private static let name: String = "LXGWWenKai-Regular.ttf"

  /// Each distribution has its own layout below the folder of fonts. Debian's is tried first.
  static var path: String {
    let debian = "\(folder)/truetype/lxgw-wenkai/\(name)"
    guard !FileManager.default.fileExists(atPath: debian) else { return debian }
    let all = (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
    return all.filter { $0.hasSuffix(name) }.min().map { "\(folder)/\($0)" } ?? debian
  }
}

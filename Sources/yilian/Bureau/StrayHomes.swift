internal import Flows
internal import Foundation
internal import NetworkLayout
internal import Wording

/// The homes in a chain's folder that `yilian.target` does not start.
struct StrayHomes {
  let folder: NetworkFolder
  /// These run inside their desks, and listen nowhere.
  let posts: [URL]

  /// An unmet condition for each home that was moved aside, or has the address of another.
  func conditions() throws -> [Condition] {
    var faults: [Words] = []
    var names: [String: String] = [:]
    for name in try FileManager.default.contentsOfDirectory(atPath: folder.url.path).sorted() {
      let home = folder.home(of: name).absoluteURL.standardizedFileURL
      guard let address = Self.address(of: home), !posts.contains(where: { $0.path == home.path })
      else { continue }
      if let former = HomeName(home: home).former {
        faults.append(
          "\(name) was moved or copied from \(former): keep it outside \(folder.url.path)")
      } else if let other = names.updateValue(name, forKey: address) {
        faults.append(
          "\(other) and \(name) both listen at \(address): keep the older outside "
            + "\(folder.url.path)")
      }
    }
    return faults.map { Condition(false, "", else: $0) }
  }

  private static func address(of home: URL) -> String? {
    (try? NodeConfiguration(home: home))?.apiURL
      ?? (try? RouterConfiguration(home: home))?.statusURL
      ?? (try? DeskConfiguration(home: home))?.url
  }
}

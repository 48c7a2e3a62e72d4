package import BuiltinContracts
internal import Documents
internal import SwiftProtobuf
package import Wording

// The outcome of a check, in the words in which each reader sees it.
extension ArchiveCheck {
  /// The code by which a person says that they have opened what no reader here can examine.
  package static let viewed: String = "viewed"

  /// A check that has all of `Archives.qualities` but those that a person denies.
  package init(at stage: Stage, lacking: [String] = [], problems: [String] = []) {
    self.init()
    self.stage = stage
    self.problems = problems
    authentic = !lacking.contains("authentic")
    complete = !lacking.contains("complete")
    usable = !lacking.contains("usable")
    secure = !lacking.contains("secure")
  }

  package var hasPassed: Bool { authentic && complete && usable && secure }

  /// The outcome in words, such as `failed: incomplete`.
  package var outcome: Words {
    let faults: [(holds: Bool, lack: Words)] = [
      (authentic, "not authentic"), (complete, "incomplete"), (usable, "not usable"),
      (secure, "not secure"),
    ]
    let lacks = faults.filter { !$0.holds }.map { "\($0.lack)" }
    return lacks.isEmpty ? "passed" : "failed: \(Words(finished: lacks.joined(separator: ", ")))"
  }

  /// Takes away the quality that a problem denies.
  /// - Returns: The reason, which may name a file and so is not recorded; `nil` if a person's word
  ///   answers the problem.
  mutating func apply(_ problem: ArchiveInspection.Problem, at place: String, of name: String)
    -> Words?
  {
    if problem == .unexaminedFile, problems.contains(Self.viewed) { return nil }
    if !problems.contains(problem.rawValue) { problems.append(problem.rawValue) }
    switch problem {
    case .otherChecksum, .unknownChecksum: authentic = false
    case .missingDocument, .missingPages: complete = false
    case .unreadableFile, .unexaminedFile: usable = false
    }
    return problem.words(at: place, of: name)
  }
}

extension ArchiveInspection.Problem {
  fileprivate func words(at place: String, of name: String) -> Words {
    switch self {
    case .otherChecksum:
      return "\(name) is not authentic: '\(place)' has another checksum or size than was filed"
    case .unknownChecksum:
      return "\(name) is not shown to be authentic: the checksum of '\(place)' has an unknown "
        + "algorithm. State one of MD5, SHA-1, SHA-2, SHA-3 or SM3"
    case .missingDocument: return "\(name) is not complete: it lacks the document '\(place)'"
    case .missingPages:
      let counts = place.split(separator: "/").map(String.init)
      return "\(name) is not complete: it has \(counts[0]) pages, and its \("页数") says \(counts[1])"
    case .unreadableFile:
      return "\(name) is not usable: the file '\(place)' is damaged, or not of its form"
    case .unexaminedFile:
      return "\(name) is not shown to be usable: no reader here examines '\(place)'. Open it "
        + "yourself, and then check again with --viewed"
    }
  }
}

extension ArchiveState {
  /// Whether its newest check is of its present files. A hand-over and a revocation count as
  /// versions too, and change no file. The one who hands an archive over is no longer its owner.
  var isChecked: Bool {
    let wasHandedOver = !custodian.isEmpty && head.hands.last != head.owner
    let wasStep = status != .filed || wasHandedOver
    return checks.last.map { $0.version + (wasStep ? 1 : 0) >= head.version } ?? false
  }

  /// The failure of its newest check, which is shown before all else.
  var failure: Words? {
    guard let check = checks.last, !check.hasPassed else { return nil }
    guard !isChecked else { return "its newest check \(check.outcome)" }
    return "its newest check, of version \(check.version), \(check.outcome)"
  }

  /// Notes on a missing or outdated check. Without them a reader would assume that all is well.
  package var notices: [Words] {
    guard !head.hasOrigin else {
      return ["checks are not forwarded: ask its origin whether this archive has passed"]
    }
    guard let check = checks.last else { return ["nobody has checked this archive (\("四性检测"))"] }
    guard check.hasPassed, !isChecked else { return [] }
    return [
      "its newest check is of version \(check.version), and it is now version \(head.version)"
    ]
  }
}

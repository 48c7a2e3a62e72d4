import Testing

/// Ends a test with the judge's verdict on each nation that it has founded.
struct Judged: SuiteTrait, TestTrait {
  var isRecursive: Bool { true }
}

extension Trait where Self == Judged {
  static var judged: Judged { Judged() }
}

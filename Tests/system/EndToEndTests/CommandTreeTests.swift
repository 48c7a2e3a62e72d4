import Testing

@testable import ArgumentParser
@testable import yilian
@testable import yilian_desk
@testable import yilian_node
@testable import yilian_router

/// ArgumentParser's own checks, which only its debug build makes, and only of a command that runs.
@Suite struct CommandTreeTests {
  @Test("No command of any program has two options of one name, or arguments in a wrong order")
  func wellDefined() {
    let roots: [any ParsableCommand.Type] = [
      Yilian.self, YilianDesk.self, YilianNode.self, YilianRouter.self,
    ]
    for command in roots.flatMap(Self.tree) {
      #expect(throws: Never.self, "\(command)") { try command._validate(parent: nil) }
    }
  }

  @Test("The check finds two options of one name")
  func twice() {
    struct Twice: ParsableCommand {
      @Option var name: String
      @Option(name: .customLong("name")) var other: String
    }
    #expect(throws: (any Error).self) { try Twice._validate(parent: nil) }
  }

  @Test("The parser gets only the command that the first word names, or else all")
  func branches() {
    func names(for word: String?) -> [String] {
      CommandGroups.root(for: word).configuration.subcommands.map { $0._commandName }
    }
    let all = Yilian.configuration.subcommands.map { $0._commandName }
    for name in all where name != "connecting" { #expect(names(for: name) == [name]) }
    for word in [nil, "help", "--version", "clam"] { #expect(names(for: word) == all) }
  }

  /// The parser would search all conformances of the program to derive a name.
  @Test("Every command states its name")
  func named() {
    let unnamed = Self.tree(of: Yilian.self).filter { $0.configuration.commandName == nil }
    #expect(unnamed.map { $0._commandName } == [])
  }

  private static func tree(of command: any ParsableCommand.Type) -> [any ParsableCommand.Type] {
    [command] + command.configuration.subcommands.flatMap(tree)
  }
}

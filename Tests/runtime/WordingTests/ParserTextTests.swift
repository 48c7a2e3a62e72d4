import ArgumentParser
import Console
import Testing
import Wording

/// What the parser says about a command.
@Suite("Parser in Chinese") struct ParserTextTests {
  struct Lock: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "lock", abstract: "Locks an invoice for reimbursement until an expiry.")
    @Argument(help: "The invoice's code (票据代码).") var code: String
    @Option(help: "Minutes until the lock expires, by the chain's clock.") var minutes = 60
    @Option(help: "Port for links of other nodes.") var linkPort = 1
    @Option(
      help: """
        Why you open the encrypted content; the record's history keeps it. (default: the command)
        """
    )
    var purpose: String?
  }

  private func text(_ arguments: [String], _ language: Language) throws -> String {
    let error = try #require(throws: (any Error).self) {
      var command = try Lock.parseAsRoot(arguments)
      try command.run()
    }
    return Language.$current.withValue(language) { Lock.text(for: error) }
  }

  @Test("Help is translated, with names of commands and options as they are")
  func help() throws {
    let help = try text(["--help"], .chinese)
    #expect(help.hasPrefix("概述：锁定一张票据用于报销，到期自动解除\n\n用法：lock <code>"), "\(help)")
    #expect(help.contains("\n  --minutes <minutes>     锁定多少分钟后失效，以链上时间为准（默认：60）\n"), "\(help)")
    // A name that fills its column, and a text in the table of its area.
    #expect(help.contains("\n  --link-port <link-port> 接受其他节点连接的端口（默认：1）\n"), "\(help)")
    #expect(help.contains("\n  --purpose <purpose>     打开加密内容的用途"), "\(help)")
    #expect(try text(["--help"], .english).hasPrefix("OVERVIEW: Locks"))
  }

  @Test("Wrong usage is translated, also with what the argument is for")
  func wrongUsage() throws {
    #expect(
      try text(["--minutes", "2"], .chinese).hasPrefix("错误：缺少参数“<code>”\n说明：  <code>  票据代码\n"))
    #expect(
      try text(["1", "--minute", "2"], .chinese).hasPrefix("错误：未知选项“--minute”。是否要用“--minutes”？"))
  }
}

/// The examples in the help of the daily commands.
enum CommandExamples {
  static let start: String = "yilian network trial"

  private static let all: [String] = [
    start,
    "yilian invoice import Tests/Fixtures/invoices",
    "yilian invoice show 46060225:7766385917 --as insurance",
    "yilian invoice trail 46060225:7766385917 --bundle proof.bundle",
    "yilian settlement import Tests/Fixtures/settlements",
    "yilian settlement list --person 460107202101105065 --year 2025",
    "yilian application send application.json",
    "yilian application show YD-1",
    "yilian claim list --agency bureau --insurance 310 --from 20251009 --status assessed",
    "yilian claim show 460000:LX-1 --as review-1",
    "yilian claim payee 460000:LX-1 --name 周伟 --account 9900000000000201 --as review-1",
    "yilian claim review 460000:LX-1 --as review-1 --operator staff:R1",
    "yilian claim return 460000:LX-1 --as review-1 --reason 请补费用清单",
    "yilian claim decide 460000:LX-1 --as review-2 --operator staff:R2",
    "yilian fund pick 460000:B1 LX-1 --bank bank --account 9900000000000009",
    "yilian fund review 460000:B1 --as review-1 --operator staff:R1",
    "yilian fund order 460000:B1 --account 9900000000000009 --out order.txt",
    "yilian fund report 460000:B1 answer.txt",
    "yilian publication approve 460000:DY --as review-1 --operator staff:R1",
    "yilian month show 202509",
    "yilian month claim 202509 --place 460000",
    "yilian month review 202509 --total 1758.55 --as review-1 --operator staff:R1",
    "yilian verify proof.bundle --genesis genesis.json",
  ]

  /// Those of a command, or of all commands of a group.
  static func of(_ names: [String]) -> [String] {
    all.filter { $0.hasPrefix((["yilian"] + names + [""]).joined(separator: " ")) }
  }
}

internal import ArgumentParser
internal import Workflows

struct ArchiveCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "archive", abstract: "Files, checks, shows and reads archives (电子档案).",
    subcommands: Archives.commands + [
      CheckArchive.self, OfferArchives.self, TransferArchive.self, WriteLayout<Archives>.self,
    ],
    defaultSubcommand: StepRecord<Archives>.self)
}

extension Archives: ImportedDomain {
  static var showCommand: any ParsableCommand.Type { ShowArchive.self }

  /// The value of `--channel`, which knows whether it was given.
  struct Channel: ExpressibleByArgument {
    let name: String?

    init() { name = nil }

    init?(argument: String) { name = argument }

    var defaultValueDescription: String { name ?? defaultChannel }
  }

  struct Options: ImportOptions {
    @Option(help: "The region code of the authority that gave the number (档号): six digits.")
    var place = ""
    @Option(help: "The category: insured, contribution, transfer, change or matter.")
    var category = "matter"
    @Option(help: "By which channel the matter was handled (办理渠道).")
    var channel: Channel = Channel()
    @Option(help: "The person that the files are about: an identity number.")
    var about: String?
    @Flag(help: "Check them for filing (四性检测), and record the outcome.")
    var checked = false
    @Flag(help: "You have checked by hand the files that Yilian cannot read, such as recordings.")
    var viewed: Bool = false

    var reading: Reading {
      var reading = Reading()
      reading.place = place
      reading.category = category
      reading.channel = channel.name
      reading.about = about
      reading.checked = checked
      reading.viewed = viewed
      return reading
    }
  }
}

internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

extension ChainHomes {
  /// Has a hub's routers carry a new channel, and its desk pass applications on over it.
  func serve(_ channel: String, to card: ChainCard) throws {
    for (home, before) in routers
    where before.mechanism == ChainsManifest.mechanism && !before.channels.isEmpty {
      var router = before
      if !router.channels.contains(channel) { router.channels.append(channel) }
      let known = Set(router.peers.map(\.name))
      router.peers += card.routers.filter { !known.contains($0.name) }.map(\.peer)
      if router.shares?.contains(where: { $0.channel == channel }) == false,
        var shares = router.shares?.first(where: { $0.member == Profile.speaker })
      {
        (shares.channel, shares.subscription) = (channel, nil)
        router.shares?.append(shares)
      }
      if router != before { try router.write(home: home) }
      tell(.router, at: home, changed: RouterConfiguration.fileName, of: channel)
    }
    for desk in desks {
      for home in [desk.home] + desk.posts {
        var configuration = try DeskConfiguration(home: home)
        guard configuration.rules.flows?.contains("passing") == true else { continue }
        configuration.rules.partners = (configuration.rules.partners ?? [:])
          .merging(["link-\(card.name)": .init(speakerOver: channel)]) { kept, _ in kept }
        try configuration.write(home: home)
        Files.giveToFolderOwner(home.appending(path: DeskConfiguration.fileName))
        tell(.desk, at: desk.home, changed: DeskConfiguration.fileName, of: channel)
      }
    }
  }

  private func tell(_ program: HomeProgram, at home: URL, changed file: String, of channel: String)
  {
    Files.giveToFolderOwner(home.appending(path: file))
    if let pid = HomeProcess(home: home, program: program).recorded { kill(pid, SIGHUP) }
    Terminal.print("\(home.path) serves channel \(channel)")
  }
}

internal import NetworkLayout
internal import RouterCore

extension StatusServer {
  /// All that waits at this router: whole channels first, then single records.
  func waiting() async -> [WaitingWork] {
    var all = watch.overview.compactMap { channel -> WaitingWork? in
      let count = channel.unsettled ?? 0
      guard !watch.stalled.contains(channel.channel) else {
        return WaitingWork(.stalled, on: channel.channel, count: count, cause: channel.why)
      }
      return count > 0 ? WaitingWork(.unsettled, on: channel.channel, count: count) : nil
    }
    all += heard
    for bridge in bridges { all += await bridge.waiting() }
    for driver in forwarding { all += await driver.waiting }
    return all
  }

  var heard: [WaitingWork] {
    let now = RouterClock.now().steadyMs
    return watch.overview.flatMap { channel in
      watch.neighbours.heard(on: channel.channel, atMs: now).map { news in
        var news = news
        if news.kind == .closedThere { news.count = channel.unsettled ?? 0 }
        return news
      }
    }
  }
}

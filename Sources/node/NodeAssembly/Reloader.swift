internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import Logging
internal import NetworkLayout
internal import Transport

/// Applies a changed `node.json` to the running node: all that can be reloaded, or nothing.
struct Reloader: Sendable {
  let home: URL
  let suite: any CryptoSuite
  /// What the node started with.
  let started: NodeConfiguration
  let api: APIServer
  let admission: Admission
  let allowed: AllowedPeers
  let links: PeerLinks
  let watch: NodeWatch
  let setLogLevel: @Sendable (Logger.Level?) -> Void
  let logger: Logger

  /// Reads files, so it blocks.
  func reload() {
    let new: Reloadable
    do {
      new = try Reloadable(home: home, suite: suite)
      // What waits for the next start must not make that fail.
      if !new.configuration.fieldsNeedingRestart(since: started).isEmpty {
        _ = try NodeParts.read(home)
      }
    } catch {
      watch.configuration.isValid = false
      return logger.error("configuration not reloaded", metadata: ["reason": "\(error)"])
    }
    admission.setPoolBytes(new.configuration.poolBytes)
    api.reload(
      certificate: new.certificate,
      eventStreams: new.configuration.eventStreams ?? APILimits().eventStreams)
    allowed.replace(configured: new.peers)
    links.setPeers(allowed.addresses)
    links.recheck()
    setLogLevel(new.configuration.level)
    let waiting = new.configuration.fieldsNeedingRestart(since: started)
    watch.configuration = NodeWatch.Configuration(
      needsRestart: !waiting.isEmpty, certificateExpiry: api.certificateExpiry,
      backup: BackupMark(home: home))
    logger.notice("configuration reloaded")
    guard !waiting.isEmpty else { return }
    logger.warning(
      "changed fields need a restart", metadata: ["fields": "\(waiting.joined(separator: ", "))"])
  }
}

/// What a reload takes from a home, read and checked.
struct Reloadable {
  let configuration: NodeConfiguration
  let peers: [PeerAddress]
  let certificate: ServedCertificate?

  init(home: URL, suite: any CryptoSuite) throws(NodeFault) {
    do throws(LayoutFault) {
      configuration = try NodeConfiguration(home: home)
      peers = try NodeParts.peers(configuration, home: home, suite: suite)
    } catch {
      throw .layout(error)
    }
    do throws(APIFault) {
      certificate = try NodeParts.tlsFiles(configuration, home: home).map(ServedCertificate.init)
    } catch {
      throw .api("\(error)")
    }
  }
}

extension NodeConfiguration {
  var level: Logger.Level? { logLevel.flatMap { Logger.Level(rawValue: $0) } }
}

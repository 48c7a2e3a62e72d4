internal import Cryptography
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

/// A member's key file in a network's folder, and its copies in the homes of routers and desks.
/// Each step may be repeated.
struct KeyCopies {
  private let member: String
  private let folder: NetworkFolder
  private let homes: ChainHomes
  private let copies: [ChainHomes.KeyUse]
  private let own: MemberKeyFiles

  init(of member: String, in folder: NetworkFolder) throws {
    let file = folder.key(of: member).absoluteURL.standardizedFileURL
    (self.member, self.folder, own) = (member, folder, MemberKeyFiles(file))
    homes = try ChainHomes(folder)
    copies = try homes.keyUses().filter {
      try $0.key.path != file.path && PublicIdentity(file: $0.key).name == member
    }
  }

  var next: URL { own.next }

  /// Gives the folder's newer keys to each home that still has a former one, as after a restore.
  /// - Returns: Whether there was such a home.
  func catchUp() throws -> Bool {
    let late = try copies.compactMap { copy -> (ChainHomes.KeyUse, Int)? in
      let held = try PublicIdentity(file: copy.key).sealing
      // The folder's file gets its former name just before the next one takes its place.
      guard try PublicIdentity(file: own.current).sealing != held else { return nil }
      return own.formers.lastIndex { (try? PublicIdentity(file: $0))?.sealing == held }
        .map { (copy, $0) }
    }
    for (copy, place) in late {
      for newer in own.formers[(place + 1)...] + [own.current] {
        try give(newer, to: copy)
        try Self.promote(MemberKeyFiles(copy.key))
      }
      Terminal.print("\(copy.key.path) had a former key, and has the present one now")
    }
    return !late.isEmpty
  }

  /// Makes the new key, unless one waits.
  func createNext(suite: SuiteID, device: String?) throws {
    guard !FileManager.default.fileExists(atPath: next.path) else { return }
    let bureau = folder.hasBureau ? try folder.bureau() : nil
    let first = bureau.map { folder.home(of: $0.slots[0].node).path }
    guard first.map(FileManager.default.fileExists(atPath:)) ?? true else {
      throw Failure.usage(
        "this is the second machine: run the command on the first, and copy its new key to "
          + "\(next.path)")
    }
    let passphrase = try SecretBytes(passphraseFile: folder.passphrase.path)
    let old = try KeyFile(opening: own.current, passphrase: folder.passphrase)
    if let device {
      try create(in: device, suite: suite, pin: passphrase, replacing: old)
    } else {
      guard old.signing.device == nil else {
        throw Failure.usage("the key of \(member) is in a device: name the new one's with --device")
      }
      let keys = (try suite.suite.generateSigningKey(), try suite.suite.generateSealingKey())
      let text = try KeyFile.encode(
        name: member, suite: suite, signing: keys.0, sealing: keys.1, passphrase: passphrase)
      try Files.replace(key: Array(text.utf8), at: next)
    }
    Files.giveToFolderOwner(next)
    guard bureau?.hosts.count == 2 else { return }
    Terminal.print(
      "copy \(next.path) to the same place on the second machine, and run this command there too")
  }

  /// Puts the new key beside each copy, under that home's passphrase.
  func distribute() throws {
    let keys = try KeyFile(opening: next, passphrase: folder.passphrase)
    guard keys.identity.name == member else {
      throw Failure.refused("\(next.path) has the keys of \(keys.identity.name), not of \(member)")
    }
    for copy in copies {
      let file = MemberKeyFiles(copy.key).next
      guard ![copy.key, file].contains(where: { Self.has(keys.identity, $0) }) else { continue }
      try give(next, to: copy)
      Terminal.print("created \(file.path)")
    }
  }

  /// Makes the old key a former one everywhere, and last in the folder.
  func promote() throws {
    try keepEnvelopeKeys()
    for files in copies.map({ MemberKeyFiles($0.key) }) + [own]
    where FileManager.default.fileExists(atPath: files.next.path) {
      try Self.promote(files)
    }
  }

  /// Writes a key of the folder as a home's next one, and has the desks backed up with it.
  private func give(_ key: URL, to copy: ChainHomes.KeyUse) throws {
    let (keys, file) = (
      try KeyFile(opening: key, passphrase: folder.passphrase), MemberKeyFiles(copy.key).next
    )
    let bytes =
      try keys.signing.device == nil
      ? keys.encoded(passphrase: SecretBytes(passphraseFile: copy.passphrase.path))
      : Files.read(key)
    try Files.replace(key: bytes, at: file)
    Files.giveToFolderOwner(file)
    for desk in homes.desks { RightsMark(home: desk.home).touch() }
  }

  private static func promote(_ files: MemberKeyFiles) throws {
    let former = former(of: files)
    try Files.replace(key: Files.read(files.current), at: former)
    Files.giveToFolderOwner(former)
    guard rename(files.next.path, files.current.path) == 0 else {
      throw LayoutFault.unwritable(
        path: files.current.path, reason: String(cString: strerror(errno)))
    }
  }

  /// An external system knows a gateway's public key from elsewhere, and cannot follow the chain.
  private func keepEnvelopeKeys() throws {
    for (home, before) in homes.routers {
      var router = before
      for (place, gateway) in (before.gateways ?? []).enumerated()
      where gateway.member == member && gateway.systemKey != nil && gateway.envelopeKey == nil {
        let former = Self.former(of: MemberKeyFiles(home.resolving(gateway.memberKey)))
        try Files.replace(key: Files.read(home.resolving(gateway.memberKey)), at: former)
        router.gateways?[place].envelopeKey = former.path(fromHome: home)
        Terminal.print(
          "the system of \(gateway.channel) knows the old key: give it the new public key, remove "
            + "envelopeKey from \(home.path)/router.json, and reload the router")
      }
      guard router != before else { continue }
      try router.write(home: home)
      Files.giveToFolderOwner(home.appending(path: RouterConfiguration.fileName))
    }
  }

  private func create(in address: String, suite: SuiteID, pin: SecretBytes, replacing old: KeyFile)
    throws
  {
    for copy in copies where try SecretBytes(passphraseFile: copy.passphrase.path) != pin {
      throw Failure.usage(
        "\(copy.passphrase.path) is not the device's PIN: use 'key change-passphrase' there first")
    }
    let text = try KeyFile.generate(
      name: member, suite: suite, in: KeyDevices.open(address, pin: pin))
    guard try KeyFile.readPublic(text).signing != old.identity.signing else {
      throw Failure.usage("\(address) has the present key: name another index")
    }
    try Files.replace(key: Array(text.utf8), at: next)
  }

  /// The name for the present key as a former one. An interrupted run may have given it one.
  private static func former(of files: MemberKeyFiles) -> URL {
    let bytes = try? Files.read(files.current)
    return files.formers.last { (try? Files.read($0)) == bytes } ?? files.retired
  }

  private static func has(_ keys: PublicIdentity, _ file: URL) -> Bool {
    (try? PublicIdentity(file: file))?.signing == keys.signing
  }
}

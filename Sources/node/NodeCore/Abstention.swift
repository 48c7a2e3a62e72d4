internal import Consensus
internal import Cryptography
internal import LedgerModel
internal import LedgerStore

/// What a node must learn before it votes, if it cannot know what it voted for (N8).
///
/// Its data directory was emptied, cut, or put back from a copy, and may have had more votes in it
/// before: those of its *former life*. It must not vote in a view in which that may have voted. Let
/// the epoch have `n` validators with quorum `Q`, of which `f` may lie or forget.
///
/// The former life voted in view `v > 1` only with a certificate of `v - 1`, so of `Q` validators,
/// `Q - 1 - f` are honest others, which were in `v - 1` before it ended and do not forget. Of any
/// `n - Q + f + 1` others one is among them. So, where `w` is the highest view of this epoch that
/// so many others tell after the start, 0 if they are in earlier epochs, `v <= w + 1`.
///
/// And it voted in no later epoch, if a block of this one whose view is above `w` becomes final:
/// else the epoch's last block was final before, by votes of a quorum in views that are told, so no
/// block of the epoch has a view above `w`. Once such a block is executed here, the node votes only
/// above its view (P1), which is above `w`, and need not know the bound any more.
struct Abstention {
  /// Where each peer stood when it was first heard of, which is after this node forgot.
  private var told: [PeerID: Position] = [:]
  private static let toldKept = 128

  struct Position: Comparable {
    let epoch: UInt64
    let view: UInt64

    static func < (one: Position, other: Position) -> Bool {
      (one.epoch, one.view) < (other.epoch, other.view)
    }
  }

  /// A node in view 0 does not vote: it is an observer, or has itself forgotten.
  mutating func hear(_ status: PeerStatus, from peer: PeerID) {
    guard status.view > 0, told[peer] == nil, told.count < Self.toldKept else { return }
    told[peer] = Position(epoch: status.epoch, view: status.view)
  }

  /// How many validators of an epoch must tell, this node not counted.
  static func needed(in epoch: Epoch) -> Int {
    let validators = epoch.validators
    return validators.validators.count - validators.quorum + validators.maxFaulty + 1
  }

  /// The others that told, lowest first.
  private func positions(in epoch: Epoch, without me: PeerID) -> [Position] {
    epoch.peers.filter { $0 != me }.compactMap { told[$0] }.sorted()
  }

  /// The view of an epoch above which a block must become final; `nil` if too few have told, or
  /// some are in a later epoch. Of more than are needed the lowest count: any will do.
  func highestView(in epoch: Epoch, without me: PeerID) -> UInt64? {
    let positions = positions(in: epoch, without: me)
    let needed = Self.needed(in: epoch)
    guard positions.count >= needed else { return nil }
    let highest = positions[needed - 1]
    guard highest.epoch <= epoch.number else { return nil }
    return highest.epoch == epoch.number ? highest.view : 0
  }

  /// Why the node does not vote yet, in words.
  /// - Parameter others: Other validators that do not vote either.
  func words(in epoch: Epoch, without me: PeerID, _ others: [PeerID]) -> String {
    let needed = Self.needed(in: epoch)
    let count = positions(in: epoch, without: me).count
    let wait =
      if let resort = lastResort(in: epoch, [me] + others) {
        resort
      } else if let view = highestView(in: epoch, without: me) {
        "a final block above view \(view) of epoch \(epoch.number)"
      } else if count < needed {
        "\(needed - count) more validators to report their view"
      } else {
        "the epoch that the others are in"
      }
    return "does not vote, as its data may be older than its last vote: waits for \(wait)"
  }

  /// What people can do where those who remember are no quorum, so that waiting leads nowhere;
  /// `nil` if they are one.
  ///
  /// As few take part again as make a quorum with those who remember: each of these then has a part
  /// in every certificate, and contradicts none that it had a part in before.
  private func lastResort(in epoch: Epoch, _ forgetful: [PeerID]) -> String? {
    let validators = epoch.validators.validators
    let names = validators.filter { forgetful.contains(PeerID(key: $0.publicKey.encoded)) }
      .map(\.name)
    let missing = epoch.validators.quorum - (validators.count - names.count)
    guard missing > 0 else { return nil }
    // Somebody who remembers had a part in every certificate.
    let isRemembered = names.count < epoch.validators.quorum
    let homes = names.prefix(missing).joined(separator: ", ")
    return "a file never-voted in the home of \(homes) and of no other, and a restart there, as no "
      + "quorum remembers its votes. Do that only if "
      + (isRemembered
        ? "all other validators have all their data"
        : "no newer data of a validator is left anywhere: anything that only the lost data "
          + "held is then gone. After a restore, write the file with 'yilian node resume'")
  }
}

extension NodeCore {
  /// Whether the machine may vote.
  var mayVote: Bool {
    abstention == nil || settings.sabotage == .forgetVotes
  }

  /// N8. Votes from now on, if nothing of it can contradict what this node has forgotten.
  mutating func endAbstention() throws(NodeCoreFault) {
    guard let abstention, let tip = ledger.tip?.header, tip.epoch == epoch.number,
      let view = abstention.highestView(in: epoch, without: identity.id), tip.view > view
    else { return }
    do { try ledger.endForgetting() } catch { throw .ledger(error) }
    self.abstention = nil
    actions.append(.note(.votesAgain(aboveView: tip.view)))
    // The machine of the next epoch begins with that epoch.
    guard me != nil, replica == nil, finalised?.endsEpoch == false else { return }
    replica = makeReplica(journal: [])
    try tell(.start)
  }

  /// Other validators of the epoch that say that they do not vote.
  var forgetful: [PeerID] {
    validatorPeers.filter { links[$0]?.status?.view == 0 }
  }

  /// N8. A certificate with a vote of this node's own, in a view of which its journal knows
  /// nothing, proves that the journal is older than that vote. Then the node does not vote.
  mutating func recall(_ certificate: Certificate) throws(NodeCoreFault) {
    let subject = certificate.subject
    guard let me, replica != nil, remembersVotes, certificate.signers.contains(me),
      subject.epoch == epoch.number, subject.view > viewsSettled,
      !journalViews.contains(where: { $0.epoch == subject.epoch && $0.view == subject.view })
    else { return }
    do { try ledger.beginForgetting() } catch { throw .ledger(error) }
    var abstention = Abstention()
    for (peer, link) in links { link.status.map { abstention.hear($0, from: peer) } }
    self.abstention = abstention
    replica = nil
    request = nil
    checks = [:]
    timers = [:]
    actions.append(.note(.forgotten(view: subject.view)))
  }

  /// Views up to this one are settled: records about them may be gone.
  private var viewsSettled: UInt64 {
    finalised.map { $0.epoch == epoch.number ? $0.view : 0 } ?? 0
  }
}

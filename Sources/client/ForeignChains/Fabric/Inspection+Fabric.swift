internal import Cryptography
internal import Foundation
internal import SwiftProtobuf
internal import Wire

extension Inspection {
  /// The members of a channel, as its newest configuration so far has them.
  private struct Members {
    var organisations: [FabricConfiguration.Organisation] = []
    var consenters: [FabricConfiguration.Consenter] = []

    mutating func add(_ group: FabricConfiguration.Group) throws(ForeignFault) {
      for named in group.values {
        let bytes = named.value.value.octets
        if named.name == "MSP" {
          organisations.append(try FabricConfiguration.Provider(foreign: bytes).organisation)
        } else if named.name == "Orderers" {
          consenters += try FabricConfiguration.Consenters(foreign: bytes).consenters
        }
      }
      for named in group.groups { try add(named.group) }
    }

    func signer(_ identity: FabricIdentity, _ signature: Data, of data: [UInt8]) -> Signer {
      let certificate = MemberCertificate(identity.certificate.octets)
      var signer = Signer(
        name: certificate?.name ?? "unknown", organisation: identity.organisation,
        valid: certificate?.isSignature(signature.octets, of: data) == true)
      guard let certificate, !organisations.isEmpty else { return signer }
      // A block has no time of its own, and an old file's certificates have expired since.
      signer.certified = organisations.contains { member in
        let roots = member.roots.compactMap { MemberCertificate($0.octets) }
        let others = member.intermediates.compactMap { MemberCertificate($0.octets) }
        let time = (roots + others).map(\.validFrom).reduce(certificate.validFrom, max)
        return member.name == identity.organisation
          && certificate.isIssued(by: roots, through: others, at: time)
      }
      return signer
    }
  }

  /// Checks consecutive blocks of Fabric.
  package init(fabric all: [FabricBlock]) {
    self.init(chain: "fabric", cryptography: "ecdsa")
    var members = Members()
    var before: (number: UInt64, hash: [UInt8])?
    for block in all {
      let (head, hash) = (block.head, sha256(block.encodedHead))
      let number = head.number
      var shown = Block(number: number, hash: hash.hex)
      expect(block.isWhole, in: number, else: "its data hash is not that of its transactions")
      expect(
        before.map { $0 == (number &- 1, head.previousHash.octets) }
          ?? (head.previousHash.count == (number == 0 ? 0 : Digest.byteCount)),
        in: number, else: "it does not follow the block before it")
      before = (number, hash)
      do throws(ForeignFault) {
        shown.signers = try orderers(of: block, members)
        for index in block.envelopes.parts.indices {
          shown.transactions.append(try transaction(index, of: block, &members))
        }
      } catch {
        note(error, in: number)
      }
      blocks.append(shown)
    }
  }

  private mutating func orderers(of block: FabricBlock, _ members: Members) throws(ForeignFault)
    -> [Signer]
  {
    let number = block.head.number
    let all = try FabricBlock.Signatures(foreign: block.metadata.parts.first?.octets ?? [])
    var signers: [Signer] = []
    for one in all.signers {
      var identity = FabricIdentity()
      if one.signatureHeader.isEmpty {
        let id = try FabricNumber(foreign: one.identifierHeader.octets).number
        guard let consenter = members.consenters.first(where: { $0.number == id }) else {
          throw ForeignFault(.unknownSigner, "no configuration in the file names orderer \(id)")
        }
        identity.organisation = consenter.organisation
        identity.certificate = consenter.certificate
      } else {
        identity = try FabricIdentity(
          foreign: FabricSignatureHeader(foreign: one.signatureHeader.octets).creator.octets)
      }
      let header = one.signatureHeader.isEmpty ? one.identifierHeader : one.signatureHeader
      let signed = all.value.octets + header.octets + block.encodedHead
      signers.append(members.signer(identity, one.signature, of: signed))
    }
    if signers.isEmpty, number > 0 { note(ForeignFault(.tooFewSigners, "no orderer"), in: number) }
    judge(signers, of: "the header", in: number)
    return signers
  }

  private mutating func transaction(_ index: Int, of block: FabricBlock, _ members: inout Members)
    throws(ForeignFault) -> Transaction
  {
    let number = block.head.number
    let envelope = try FabricSigned(foreign: block.envelopes.parts[index].octets)
    let read = try FabricTransaction(payload: envelope.payload.octets)
    var shown = Transaction(id: read.header.transaction)
    shown.markedValid = block.verdict(on: index).map { $0 == 0 }
    let name = "transaction \(index)"
    // The tool that makes a channel's first block signs nothing.
    if number > 0 || !envelope.signature.isEmpty {
      shown.creator = members.signer(
        try FabricIdentity(foreign: read.creator.creator.octets), envelope.signature,
        of: envelope.payload.octets)
    }
    if read.header.type == FabricTransaction.configurationType {
      members = Members()
      try members.add(FabricConfiguration(foreign: read.data).channel.root)
    } else if read.header.type == FabricTransaction.callType {
      let (action, endorsed) = (read.response.action, read.action.endorsed)
      shown.chaincode = action.chaincode.name
      shown.function = read.arguments.first.map { String(decoding: $0.prefix(80), as: UTF8.self) }
      shown.event = action.hasEvent ? action.event.name : nil
      expect(
        shown.id == FabricTransaction.id(of: read.creator) && read.answersProposal, in: number,
        else: "the id or the proposal hash of \(name) is wrong")
      shown.endorsers = try endorsed.endorsements.map { (one) throws(ForeignFault) in
        members.signer(
          try FabricIdentity(foreign: one.endorser.octets), one.signature,
          of: endorsed.response.octets + one.endorser.octets)
      }
    }
    judge([shown.creator].compactMap(\.self) + (shown.endorsers ?? []), of: name, in: number)
    return shown
  }

  private mutating func judge(_ signers: [Signer], of part: String, in block: UInt64) {
    for signer in signers {
      expect(signer.valid, in: block, else: "\(signer.name) did not sign \(part)")
      guard signer.certified == false else { continue }
      note(ForeignFault(.unknownSigner, "no root certifies \(signer.name) of \(part)"), in: block)
    }
  }
}

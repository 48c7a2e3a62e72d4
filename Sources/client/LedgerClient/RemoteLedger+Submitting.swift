internal import Cryptography
public import LedgerModel
internal import LightVerifier
internal import Telemetry
internal import Wire

extension RemoteLedger {
  /// Signs calls as one transaction, submits it, and returns its proven receipts.
  ///
  /// If the connection breaks, the same bytes are submitted again: they are executed at most once.
  /// - Parameter height: One that the chain has reached just now; the node is asked if it is not
  ///   given.
  public func submit(
    _ calls: [Transaction.Call], attachments: [[UInt8]] = [], allOrNothing: Bool = false,
    at height: UInt64? = nil, by identity: Identity
  ) async throws(LedgerClientFault) -> [Receipt] {
    // The height is the node's word.
    let newest = if let height { height } else { try await recentHeight() }
    let (last, overflow) = newest.addingReportingOverflow(Self.validBlocks)
    let transaction = try sign(
      calls, attachments: attachments, allOrNothing: allOrNothing,
      validUntil: overflow ? .max : last, by: identity)
    return try await submit(transaction, of: identity)
  }

  /// Submits a signed transaction, which may have been submitted before, and returns its proven
  /// receipts: it is executed at most once.
  public func submit(_ transaction: Transaction) async throws(LedgerClientFault) -> [Receipt] {
    try await submit(transaction, of: nil)
  }

  /// - Parameter signer: Signs it again if the registry names another of the member's keys. Without
  ///   one the member who asks does.
  package func submit(_ transaction: Transaction, of signer: Identity?)
    async throws(LedgerClientFault) -> [Receipt]
  {
    guard let tracer = Tracer.shared else { return try await submitAndProve(transaction, signer) }
    let startNs = tracer.nowNs()
    var failure: String? = "no proven outcome"
    defer {
      tracer.record(
        TraceSpan(
          "submit and prove", .client, of: transaction.id, startNs: startNs,
          attributes: ["yilian.calls": "\(transaction.calls.count)"], failure: failure))
    }
    let receipts = try await submitAndProve(transaction, signer)
    failure = nil
    return receipts
  }

  private func submitAndProve(
    _ transaction: Transaction, _ signer: Identity?
  ) async throws(LedgerClientFault) -> [Receipt] {
    try await submitting(transaction) { () async throws(LedgerClientFault) in
      do throws(LedgerClientFault) {
        return try await receipts(of: transaction, after: submitUnderRightKey(transaction, signer))
      } catch {
        // It may have had effect although no receipt shows the state after it.
        lookAgain()
        throw error
      }
    }
  }

  private func receipts(of transaction: Transaction, after response: WireSubmitResponse)
    async throws(LedgerClientFault) -> [Receipt]
  {
    guard response.transactionID.octets == transaction.id.bytes else {
      throw .notProven(
        .otherAnswer(
          expected: "transaction \(transaction.id)", found: response.transactionID.octets.hex))
    }
    do throws(LedgerClientFault) {
      return try await receipts(of: transaction)
    } catch .node(.refused(let report)) where report.code == "ledger.not_available" {
      // It is executed, but by none of those that can be asked now.
      throw .notProven(.tooOld(wanted: response.height, proven: seenState.height))
    }
  }

  /// Signs calls as one transaction under a fresh idempotency key.
  /// - Parameter validUntil: The last height at which it may be executed.
  public func sign(
    _ calls: [Transaction.Call], attachments: [[UInt8]] = [], allOrNothing: Bool = false,
    validUntil: UInt64, by identity: Identity
  ) throws(LedgerClientFault) -> Transaction {
    try sign(
      calls, attachments: attachments, allOrNothing: allOrNothing, validUntil: validUntil,
      under: nil, by: identity)
  }

  package func sign(
    _ calls: [Transaction.Call], attachments: [[UInt8]], allOrNothing: Bool, validUntil: UInt64,
    under key: [UInt8]?, by identity: Identity
  ) throws(LedgerClientFault) -> Transaction {
    do {
      return try Transaction(
        chainID: genesis.chainID, member: identity.member, idempotencyKey: key ?? randomBytes(16),
        validUntil: validUntil, allOrNothing: allOrNothing, calls: calls,
        attachments: attachments, key: identity.signing, suite: suite)
    } catch {
      throw LedgerClientFault(ofKey: error)
    }
  }

  /// Blocks for which a transaction stays valid.
  public static let validBlocks: UInt64 = 10_000
  /// Times a transaction is submitted before the client gives up; if it knows many nodes, once more
  /// than those.
  private static let attempts: Int = 3

  private func submitUnderRightKey(_ transaction: Transaction, _ signer: Identity?)
    async throws(LedgerClientFault) -> WireSubmitResponse
  {
    var (transaction, refused): (Transaction, [PublicKey]) = (transaction, [])
    while true {
      do throws(LedgerClientFault) {
        return try await submitInTurn(transaction)
      } catch {
        guard case .node(let fault) = error, fault.refusesKey,
          let identity = signer ?? connection.identity, identity.member == transaction.member
        else { throw error }
        let id = transaction.id.bytes
        refused += identity.keys.all.map(\.signing.publicKey).filter {
          suite.isValid(transaction.signature, of: id.span, by: $0)
        }
        let hasTurned: Bool
        do throws(ClientFault) { hasTurned = try await identity.keys.turn(from: refused) } catch {
          throw .node(error)
        }
        guard hasTurned else { throw error }
        do throws(CryptographyFault) {
          transaction = transaction.with(signature: try suite.sign(id.span, with: identity.signing))
        } catch {
          throw LedgerClientFault(ofKey: error)
        }
      }
    }
  }

  /// Submits until a node has it executed: to each in turn, and then again after a pause.
  private func submitInTurn(
    _ transaction: Transaction
  ) async throws(LedgerClientFault) -> WireSubmitResponse {
    var asked = 0
    var refusedByProxies = 0
    var proxyFault: ClientFault?
    while true {
      let node = connection
      do throws(ClientFault) {
        return try await node.submitOnce(transaction)
      } catch {
        asked += 1
        if error.isOfProxy {
          refusedByProxies += 1
          proxyFault = error
        }
        guard error.isTransient else { throw .node(error) }
        // A proxy's refusal does not pass with time, and it says more than a node that is away.
        guard asked < max(Self.attempts, nodes.count + 1), refusedByProxies < nodes.count,
          !Task.isCancelled
        else { throw .node(proxyFault ?? error) }
        nodes.moveOn(from: node)
        guard asked.isMultiple(of: nodes.count) else { continue }
        try? await Task.sleep(for: .seconds(error.retryAfter ?? 1 + asked / nodes.count))
      }
    }
  }
}

import BuiltinContracts
import Cryptography
import Documents
import Foundation
import FoundationNetworking
import LedgerClient
import LedgerModel
import Testing
import Wire

extension EndToEnd {
  /// Who is told what of an invoice.
  @Suite("Who may ask", .network(suite: "intl"))
  struct Asking {
    let network: TestNetwork
    private let invoice: AssetID

    init() throws {
      network = try #require(TestNetwork.shared)
      let sample = try Samples.invoice("0010")
      invoice = InvoiceContract.asset(code: sample.code, number: sample.number)
    }

    private func ledger(of member: String?) throws -> RemoteLedger {
      let identity = try member.map { try network.identity($0) }
      return RemoteLedger(
        connection: try NodeConnection(url: network.url), genesis: network.genesis
      ).asked(by: Asker(nowMs: { UInt64(Date().timeIntervalSince1970 * 1_000) }) { identity })
    }

    private func refusal(of member: String?) async throws -> String? {
      let ledger = try ledger(of: member)
      var codes: Set<String?> = []
      for question in 0..<3 {
        do throws(LedgerClientFault) {
          switch question {
          case 0: _ = try await ledger.value(of: invoice)
          case 1: _ = try await ledger.values(of: [invoice])
          default: _ = try await ledger.trail(of: invoice)
          }
          codes.insert(nil)
        } catch {
          guard case .node(.refused(let report)) = error else { throw error }
          codes.insert(report.code)
        }
      }
      await ledger.connection.close()
      #expect(codes.count == 1, "\(codes)")
      return codes.first ?? nil
    }

    @Test("An invoice is shown to whom it concerns, who reimburses and who audits, and nobody else")
    func members() async throws {
      #expect(try await refusal(of: nil) == "query.not_signed")
      #expect(try await refusal(of: "audit-governor") == "query.not_permitted")
      for member in ["finance", "insurance", "insurer", "auditor"] {
        #expect(try await refusal(of: member) == nil, "\(member)")
      }
    }

    @Test("Where a folder's first key cannot ask, the next one does")
    func nextKey() async throws {
      let auditor = try network.identity("auditor")
      for (askers, isAnswered) in [([nil, auditor], true), ([nil], false)] {
        let ledger = RemoteLedger(
          connection: try NodeConnection(url: network.url), genesis: network.genesis
        ).asked(
          by: Asker(
            nowMs: { UInt64(Date().timeIntervalSince1970 * 1_000) },
            firstOf: askers.map { identity in { identity } }))
        do throws(LedgerClientFault) {
          _ = try await ledger.value(of: invoice)
          #expect(isAnswered)
        } catch {
          #expect(!isAnswered, "\(error)")
        }
        await ledger.connection.close()
      }
    }

    @Test("Whom an invoice concerns is shown to who can tell anyway")
    func closedParts() async throws {
      for (member, isShown) in [("insurance", true), ("auditor", true), ("insurer", false)] {
        let ledger = try ledger(of: member)
        let value = try #require(try await ledger.value(of: invoice).fact)
        #expect((value.subjects != nil) == isShown, "\(member)")
        await ledger.connection.close()
      }
    }

    @Test("A stranger who follows the log sees who takes part, and how long the log is")
    func feed() async throws {
      let ledger = try ledger(of: nil)
      let size = try await ledger.connection.status().logSize
      var (namespaces, last): (Set<String>, UInt64) = ([], 0)
      for try await item in try await ledger.connection.events(from: 0) {
        last = item.position
        if item.kind == .event {
          namespaces.insert(try AssetEvent(decoding: item.record.octets).asset.namespace)
        } else {
          #expect(item.kind == .unspecified && item.record.isEmpty)
        }
        if item.position + 1 >= size { break }
      }
      #expect(last + 1 == size)
      #expect(namespaces.contains("registry.member"))
      #expect(namespaces.allSatisfy { $0.hasPrefix("registry.") || $0.hasPrefix("governance.") })
      await ledger.connection.close()
    }

    @Test("A signed question that somebody overheard is good for no other question")
    func overheard() async throws {
      let suite = network.genesis.suite
      let keys = try network.keys(of: "auditor")
      func status(signed path: String, asked: String) async throws -> Int {
        var question = WireQueryBody()
        question.chainID = network.genesis.chainID.bytes.data
        question.member = "auditor"
        question.timeMs = UInt64(Date().timeIntervalSince1970 * 1_000)
        question.target = "GET \(path)"
        var signed = WireSignedQuery()
        signed.body = question.encoded.data
        signed.signature = try suite.sign(
          suite.hash(.query, question.encoded).bytes.span, with: keys.signing
        ).bytes.data
        var request = URLRequest(url: try #require(URL(string: network.url + asked)))
        request.setValue(
          "Yilian " + signed.encoded.data.base64EncodedString(),
          forHTTPHeaderField: "Authorization")
        let response = try await URLSession.shared.data(for: request).1
        return (response as? HTTPURLResponse)?.statusCode ?? 0
      }
      #expect(try await status(signed: "/v1/log/0", asked: "/v1/log/0") == 200)
      #expect(try await status(signed: "/v1/log/0", asked: "/v1/log/1") == 401)
    }
  }
}

import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BuiltinContracts

/// Version 1 of the rules answers as a program does that knows no other.
struct FirstRulesTests {
  @Test("A proposal or vote that names a safeguard is malformed")
  func safeguards() throws {
    var chain = try TestChain(rules: 1)
    for request in [chain.propose("p", [.payees]), chain.vote("p", [.payees])] {
      #expect(try chain.refusal("g-fund", request) == Refusal.Code.malformedArguments.name)
    }
  }

  @Test("It has the 123 methods of the release, and none of those that came later")
  func methods() {
    let contracts = BuiltinContracts.rules.contracts(ofVersion: 1)
    #expect(contracts.values.map(\.methods.count).reduce(0, +) == 123)
    #expect(contracts["fund"]?.method("receive") == nil)
  }

  @Test("Another chain's call declares the assets of version 1, and later ones only from 3 on")
  func calledAbroad() throws {
    let arguments = InvoiceUnlock.with { ($0.code, $0.number) = ("a", "b") }.encoded
    for contract in BuiltinContracts.all {
      for method in contract.methods where method.isOpenAbroad {
        let forms = BuiltinContracts.rules.methods(method.name, of: contract.name)
        var call = RelayMemberCall()
        (call.contract, call.method, call.arguments) = (contract.name, method.name, arguments.data)
        call.id = "1"
        var packet = RelayPacket()
        (packet.messageType, packet.body) = (MemberCallMessage.name, call.encoded.data)
        let first = MemberCallMessage.besides(packet, .received)
        for form in forms {
          let touches = try form.prepare(arguments).touches
          let declared = form.rules < 3 ? first : first + packet.laterTouches
          #expect(touches == declared, "\(contract.name).\(method.name)")
        }
      }
    }
  }
}

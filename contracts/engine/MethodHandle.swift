package import Wire

/// A method with the type of its arguments, so that the compiler checks a call.
package struct MethodHandle<Arguments: WireMessage>: Sendable {
  package let contract: String
  package let name: String

  package init(_ contract: Contract, _ name: String) {
    precondition(contract.method(name)?.arguments == Arguments.self, "\(name) takes another type")
    self.contract = contract.name
    self.name = name
  }
}

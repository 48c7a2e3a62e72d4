import BuiltinContracts
import Testing
import Workflows

@testable import Desk

@Suite("Exports") struct ExportTests {
  @Test("Every value of every enumeration in an export has a Chinese name")
  func valueLabels() {
    for value in Kind.all.flatMap(\.columns).flatMap(\.field.parts) {
      #expect(!value.label.isEmpty || Kind.valueLabels[value.name] != nil, "\(value.name)")
    }
  }

  @Test("No filter has the name of a parameter that chooses the form")
  func parameters() {
    let filters = Set(Kind.all.flatMap(\.columns).map(\.name))
    #expect(filters.isDisjoint(with: ExportForm.parameters.fields.keys))
  }
}

import BuiltinContracts
import TestSupport

/// A visit, and the course that its people take with it.
final class Matter {
  /// The moments at which a hospital reverses its invoice.
  enum Reversal: CaseIterable { case atOnce, afterAssessment, afterApproval }

  let visit: Visit
  /// The patient applies in each; the first is the province of the insurance.
  var provinces = ["beijing"]
  var isRefused = false
  /// Whether the bank's first payment fails.
  var failsOnce = false
  /// The hospital never hands in the invoice.
  var lacksInvoice = false
  var reversal: Reversal?
  /// Whether Hainan's bank reads the invoice, with the patient's consent.
  var hasConsent = false
  /// Whether the bureau asks a part of the paid amount back.
  var isRecovered = false

  /// The names of its claims, by province.
  var claims: [String: String] = [:]
  /// Whether finance refused the red invoice before any money had left.
  var isRedRefused = false
  var wasRead = false

  init(_ visit: Visit) { self.visit = visit }

  convenience init(_ number: Int, drawnBy random: inout SeededGenerator) {
    self.init(Visit(number, isSettled: random.chance(30)))
    provinces = ["beijing", "hainan"].shuffled(using: &random)
    if visit.isSettled || random.chance(70) { provinces.removeLast() }
    failsOnce = random.chance(25)
    switch random.number(0..<10) {
    case 0: isRefused = true
    case 1: lacksInvoice = true
    case 2, 3: reversal = Reversal.allCases.randomElement(using: &random)
    case 4, 5: hasConsent = true
    case 6: isRecovered = true
    default: break
    }
  }

  var shareFen: Int64 { visit.isSettled ? Visit.shareFen : 0 }
  var dueFen: Int64 { Visit.benefitFen - shareFen }
  /// Whether the patient must get the money in the end.
  var isOwed: Bool { !isRefused && !lacksInvoice && reversal == nil }
}

import Testing
import Wording

@testable import ChainWorkflows

@Suite("Who holds a quorum alone")
struct QuorumHolderTests {
  private func holder(
    _ validators: [String], of organisations: [String] = ["bureau", "bank", "audit"],
    declared: [String: String] = [:], local: [String] = []
  ) -> QuorumHolder {
    QuorumHolder(
      validators: validators, organisations: organisations, declared: declared, local: local)
  }

  @Test("A bureau with two of three validators is named, with the remedy")
  func twoOfThree() {
    let found = holder(["bureau-0", "bureau-1", "bank-0"], local: ["bureau-0", "bureau-1"])
    #expect(found.finding == .organisation("bureau", count: 2))
    let text: String = found.words.description
    #expect(text.hasPrefix("warning: bureau holds a quorum alone, with 2 of 3 validators"))
    #expect(text.hasSuffix("add validators of other organisations"))
  }

  @Test("Two of four validators are no quorum", arguments: ["audit-0", "bank-1"])
  func twoOfFour(fourth: String) {
    let own: [String] = ["bureau-0", "bureau-1"]
    let found = holder(own + ["bank-0", fourth], local: own)
    #expect(found.finding == .nobody)
    let text: String = found.words.description
    #expect(text == "no organisation holds a quorum alone: it takes 3 of 4 validators")
  }

  @Test("Five of seven validators are a quorum, and four are not")
  func threshold() {
    let six: [String] = ["bank-0", "bank-1", "bank-2", "bank-3", "audit-0", "bureau-0"]
    #expect(holder(six + ["bank-10"]).finding == .organisation("bank", count: 5))
    #expect(holder(six + ["audit-1"]).finding == .nobody)
  }

  @Test("An organisation's id may begin with another's")
  func similarIDs() {
    let found = holder(["hunan-0", "hunan-bank-0", "hunan-bank-1"], of: ["hunan", "hunan-bank"])
    #expect(found.finding == .organisation("hunan-bank", count: 2))
  }

  @Test("A chain's only organisation runs all validators")
  func onlyOrganisation() {
    #expect(holder(["node-0"], of: ["bureau"]).finding == .organisation("bureau", count: 1))
  }

  @Test("A declared organisation counts before the validator's name")
  func declaredOwner() {
    let found = holder(["bureau-0", "bank-0", "audit-0"], declared: ["audit-0": "bank"])
    #expect(found.finding == .organisation("bank", count: 2))
  }

  @Test("Validators in one folder are a quorum of that machine; its observers do not count")
  func oneFolder() {
    let names: [String] = ["bureau-0", "bank-0", "audit-0"]
    #expect(holder(names, local: ["bureau-0", "bank-0"]).finding == .folder(count: 2))
    #expect(holder(names, local: ["bureau-0", "observer-0"]).finding == .nobody)
  }

  @Test("A validator of no known organisation is named if it could complete a quorum")
  func unknownOwner() {
    #expect(holder(["bureau-0", "bureau-1", "bank-0", "spare"]).finding == .unknown(["spare"]))
    #expect(holder(["bureau-0", "audit-0", "bank-0", "spare"]).finding == .nobody)
  }
}

import Testing
import Workflows

@testable import Desk

@Suite struct StationTests {
  @Test("Each operation that a station can have is a route of a post")
  func operations() {
    let ofPosts = Set(Desk.routes.filter { !$0.isOfBureau }.map(\.name))
    #expect(Set(StationMatter.subjects.keys).subtracting(ofPosts) == [])
    #expect(Desk.routesOfAllStations.subtracting(Desk.routes.map(\.name)) == [])
  }
}

extension Desk {
  static let findingRoutes: [Route] = []
}

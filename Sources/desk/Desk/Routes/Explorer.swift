extension Desk {
  static let explorerRoutes: [Route] = []
}

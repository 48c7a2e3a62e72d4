extension Desk {
  static let reportRoutes: [Route] = []
}

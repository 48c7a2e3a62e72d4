extension Desk {
  static let findingRoutes: [Route] = ImportLists.routes + [scanRoute]
}

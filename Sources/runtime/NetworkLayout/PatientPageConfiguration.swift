/// The listener of the page for insured persons: `patientPage` in `desk.json`.
public struct PatientPageConfiguration: Codable, Hashable, Sendable {
  public var port: Int

  public init(port: Int) { self.port = port }
}

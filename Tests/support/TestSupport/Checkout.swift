package import Foundation

/// The checkout from which the tests were built.
package enum Checkout {
  package static let root = URL(filePath: #filePath).appending(path: "../../../..").standardized
  package static let fixtures = root.appending(path: "Tests/Fixtures")
}

package import Wording

/// Why a program does not do what it was asked to, although no node has refused it.
package struct Objection: Error, CustomStringConvertible {
  package let reason: Words

  package init(_ reason: Words) { self.reason = reason }

  package var description: String { reason.description }
}

internal import Documents
internal import HTTPServer
internal import Workflows

// The user's answers to the questions that a table leaves open.
extension Desk {
  /// For each route that reads a table.
  static let tableParameters: JSON = [
    "cells": .choice(TableChoices.Cells.allCases.map(\.rawValue))
      + ["description": "Which cells count where a sheet hides or strikes out some."],
    "column": .string
      + ["description": "Names columns by their headings or letters, as 金额=F;收款账号=卡号."],
  ]
}

extension Call {
  /// A parameter that lists texts, with `;` between them.
  func parts(of name: String) -> [String] {
    query[name]?.text?.split(separator: ";").map(String.init) ?? []
  }

  func tableChoices() throws(DocumentFault) -> TableChoices {
    try TableChoices(cells: query["cells"]?.text, columns: parts(of: "column"))
  }
}

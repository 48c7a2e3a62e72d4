/// The pages of a layout file for a program that draws them itself, such as a browser.
/// - Source: docs/spec/33-layout-files.md, rule Y13.
package struct Preview: Sendable {
  /// Something on a page.
  package struct Shape: Sendable {
    /// `text`, `frame` or `solid`.
    package let sort: String
    package let text: String
    /// `RRGGBB`.
    package let colour: String
    /// Left, top, width and height of each rectangle. Only a solid has several.
    package let boxes: [[Int]]
  }

  /// Lengths are micrometres from the top left.
  package let width: Int
  package let height: Int
  package let pages: [[Shape]]

  init(_ drawing: Drawing) {
    width = drawing.width.micrometres
    height = drawing.height.micrometres
    pages = drawing.pages.map { $0.map(Shape.init) }
  }
}

extension Preview.Shape {
  fileprivate init(_ mark: Mark) {
    switch mark {
    case .text(let scalars, let box, let colour):
      self.init("text", [box], colour, text: String(String.UnicodeScalarView(scalars)))
    case .frame(let box, let colour): self.init("frame", [box], colour)
    case .solid(let boxes): self.init("solid", boxes, .black)
    }
  }

  private init(_ sort: String, _ boxes: [Box], _ colour: Colour, text: String = "") {
    self.init(
      sort: sort, text: text, colour: colour.rgb.padded(to: 6, radix: 16),
      boxes: boxes.map { [$0.x, $0.y, $0.width, $0.height].map(\.micrometres) })
  }
}

extension Double {
  fileprivate var micrometres: Int { Int((self * 1_000).rounded()) }
}

/// QR codes in pictures, read by ZBar's program.
enum QRCodes {
  /// Most pixels of a picture that is scaled or drawn for the program. It decodes with ImageMagick,
  /// which Debian allows 256 MiB of memory, at up to ten bytes a pixel.
  static let pixelsMax: Int = 25_000_000
  /// Most pixels of one side; Debian allows 16,000.
  static let sideMax: Int = 15_000
  /// The program's exit code for a picture without a code.
  private static let nothingFound: Int32 = 4

  /// The text of each code in a picture.
  static func read(_ picture: [UInt8]) throws(DocumentFault) -> [String] {
    try run(on: picture, enabling: ["-Sqrcode.enable"], succeeds: [0, nothingFound])
  }

  /// Has the program decode a picture, without a search for codes.
  static func decode(_ picture: [UInt8]) throws(DocumentFault) {
    // It ends with 0 for a file of which it could read no picture.
    _ = try run(
      on: picture, enabling: ["-Sx-density=0", "-Sy-density=0"], succeeds: [nothingFound])
  }

  private static func run(on picture: [UInt8], enabling options: [String], succeeds: Set<Int32>)
    throws(DocumentFault)
    -> [String]
  {
    let sandbox = try Sandbox(try LargePicture(picture)?.scaledDown() ?? picture)
    let output: [UInt8]
    do {
      // ImageMagick copies its input to a file, and keeps the pixels of a large picture in another.
      output = try sandbox.run(
        "zbarimg", ["--quiet", "--raw", "--nodbus", "-Sdisable"] + options + ["-"],
        package: "zbar-tools", succeeds: succeeds, scratch: ScratchFolder())
    } catch {
      let signs = ["exhausted", "exceeds"]
      throw signs.contains { error.value.contains($0) } ? .pictureTooLarge : error
    }
    return String(decoding: output, as: UTF8.self).split(separator: "\n").map(String.init)
  }
}

extension DocumentFault {
  /// A picture has more pixels than are read in its form.
  static let pictureTooLarge: DocumentFault = DocumentFault(
    code: "document.expands_too_far", place: "picture", value: "too many pixels",
    description: "The picture has too many pixels: at most 250 million are read of a JPEG or PNG "
      + "file, and 50 million of other forms.",
    remedy: "Save it as JPEG, or with fewer pixels.")
}

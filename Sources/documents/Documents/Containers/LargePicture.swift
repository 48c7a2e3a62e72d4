/// A JPEG or PNG file with more pixels than the reader of QR codes keeps in its memory.
///
/// PDF has both encodings as filters, and Poppler scales a picture down while it decodes its rows.
/// So the encoded rows become the only picture of a page. Only headers are read in this process.
struct LargePicture {
  /// Cameras of telephones have up to 200 million.
  private static let pixelsMax: Int = 250_000_000
  /// Decoding so many takes longer than any other reading.
  private static let secondsMax: Int = 40

  private let width: Int
  private let height: Int
  /// The keys of a PDF image that describe the rows, besides their number.
  private let keys: String
  private let rows: [UInt8]

  /// - Returns: `nil` for a small picture, for another form, and for an interlaced PNG file.
  init?(_ file: [UInt8]) {
    guard let picture = LargePicture(jpeg: file) ?? LargePicture(png: file),
      picture.width > 0, picture.height > 0, !picture.fits(dividedBy: 1)
    else { return nil }
    self = picture
  }

  /// The picture in grey (PGM), with its sides divided by the smallest number that is enough.
  func scaledDown() throws(DocumentFault) -> [UInt8] {
    let divisorMax = 16
    guard width <= Self.pixelsMax / height,
      let divisor = (2...divisorMax).first(where: fits)
    else { throw .pictureTooLarge }
    let page = page(width: max(1, width / divisor), height: max(1, height / divisor))
    return try PDFFile.draw(
      page: 1, in: Sandbox(page, secondsMax: Self.secondsMax), dotsPerInch: 72)
  }

  /// Whether all rows of a JPEG file of any size decode; `nil` for a rare coding that PDF lacks.
  static func decodes(jpeg file: [UInt8]) throws(DocumentFault) -> Bool? {
    guard let picture = LargePicture(jpeg: file), picture.width > 0, picture.height > 0 else {
      return nil
    }
    guard picture.width <= pixelsMax / picture.height else { throw .pictureTooLarge }
    let page = picture.page(width: 32, height: 32)
    return try PDFFile.drawsWhole(in: Sandbox(page, secondsMax: secondsMax))
  }

  private func fits(dividedBy divisor: Int) -> Bool {
    max(width, height) / divisor <= QRCodes.sideMax
      && (width / divisor) * (height / divisor) <= QRCodes.pixelsMax
  }

  /// A PDF file whose page of this size in points is filled by the picture.
  private func page(width pageWidth: Int, height pageHeight: Int) -> [UInt8] {
    func stream(_ keys: String, _ bytes: [UInt8]) -> [UInt8] {
      Array("<< \(keys) /Length \(bytes.count) >>\nstream\n".utf8) + bytes + "\nendstream".utf8
    }
    let page =
      "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 \(pageWidth) \(pageHeight)] /Contents 4 0 R "
      + "/Resources << /XObject << /I 5 0 R >> >> >>"
    let objects = [
      Array("<< /Type /Catalog /Pages 2 0 R >>".utf8),
      Array("<< /Type /Pages /Kids [3 0 R] /Count 1 >>".utf8), Array(page.utf8),
      stream("", Array("\(pageWidth) 0 0 \(pageHeight) 0 0 cm /I Do".utf8)),
      stream("/Subtype /Image /Height \(height) \(keys)", rows),
    ]
    var file = Array("%PDF-1.7\n".utf8)
    var table = "xref\n0 \(objects.count + 1)\n0000000000 65535 f \n"
    for (index, object) in objects.enumerated() {
      table += "000000000\(file.count)".suffix(10) + " 00000 n \n"
      file += "\(index + 1) 0 obj\n".utf8
      file += object
      file += "\nendobj\n".utf8
    }
    table += "trailer\n<< /Size \(objects.count + 1) /Root 1 0 R >>\n"
    return file + "\(table)startxref\n\(file.count)\n%%EOF\n".utf8
  }

  /// Walks the segments up to the header of the frame. Those before it may hold a thumbnail.
  private init?(jpeg file: [UInt8]) {
    let frames: ClosedRange<UInt8> = 0xC0...0xC2
    let spaces: [UInt8: String] = [1: "/DeviceGray", 3: "/DeviceRGB", 4: "/DeviceCMYK"]
    guard file.starts(with: [0xFF, 0xD8]) else { return nil }
    var place = 2
    while place + 10 <= file.count, file[place] == 0xFF, !frames.contains(file[place + 1]) {
      place += file[place + 1] == 0xFF ? 1 : 2 + file.number(at: place + 2, bytes: 2)
    }
    guard place + 10 <= file.count, file[place] == 0xFF, let space = spaces[file[place + 9]] else {
      return nil
    }
    height = file.number(at: place + 5, bytes: 2)
    width = file.number(at: place + 7, bytes: 2)
    keys = "/Width \(width) /BitsPerComponent 8 /ColorSpace \(space) /Filter /DCTDecode"
    rows = file
  }

  /// Without a palette each sample passes for a grey pixel: scaling averages those of one pixel.
  private init?(png file: [UInt8]) {
    let samplesByType: [UInt8: Int] = [0: 1, 2: 3, 3: 1, 4: 2, 6: 4]
    let (indexedType, headerEnd): (UInt8, Int) = (3, 33)
    guard file.count > headerEnd, file.starts(with: [0x89, 0x50, 0x4E, 0x47]), file[28] == 0,
      let samples = samplesByType[file[25]]
    else { return nil }
    var space = "/DeviceGray"
    var rows: [UInt8] = []
    var place = headerEnd
    // A chunk is its length, its name, its data and a checksum.
    while place + 8 <= file.count {
      let name = file[place + 4..<place + 8]
      let data = file[(place + 8)...].prefix(file.number(at: place, bytes: 4))
      if name.elementsEqual("IDAT".utf8) { rows += data }
      if name.elementsEqual("PLTE".utf8), file[25] == indexedType {
        let colours = data.prefix(3 * 256).map { String("0\(String($0, radix: 16))".suffix(2)) }
        space = "[/Indexed /DeviceRGB \(colours.count / 3 - 1) <\(colours.joined())>]"
      }
      place = data.endIndex + 4
    }
    width = file.number(at: 16, bytes: 4)
    height = file.number(at: 20, bytes: 4)
    let bits = "/BitsPerComponent \(file[24])"
    keys =
      "/Width \(width * samples) \(bits) /ColorSpace \(space) /Filter /FlateDecode "
      + "/DecodeParms << /Predictor 15 /Colors \(samples) /Columns \(width) \(bits) >>"
    self.rows = rows
  }
}

extension [UInt8] {
  /// The number that begins at an offset, with its highest byte first.
  func number(at offset: Int, bytes: Int) -> Int {
    self[offset..<offset + bytes].reduce(0) { $0 << 8 | Int($1) }
  }
}

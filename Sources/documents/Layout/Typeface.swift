internal import CHarfBuzz

/// A TrueType font, measured and subset by HarfBuzz. It owns the library's pointers.
final class Typeface {
  /// How far letters reach above the baseline, as a part of their size; usual for Chinese fonts.
  static let ascent = 0.88

  private let path: String
  private let font: OpaquePointer
  private let unitsPerEm: Double

  /// Maps a font file into memory, which is too cheap to need a cache.
  convenience init(path: String) throws(RenderingFault) {
    try self.init(taking: hb_blob_create_from_file(path), path: path)
  }

  private init(taking blob: OpaquePointer?, path: String) throws(RenderingFault) {
    defer { hb_blob_destroy(blob) }
    let face = hb_face_create(blob, 0)
    defer { hb_face_destroy(face) }
    let outlines = hb_face_reference_table(face, hb_tag_from_string("glyf", -1))
    defer { hb_blob_destroy(outlines) }
    guard hb_blob_get_length(outlines) > 0, let font = hb_font_create(face) else {
      throw .unusableFont(path: path)
    }
    self.path = path
    self.font = font
    unitsPerEm = Double(hb_face_get_upem(face))
  }

  deinit { hb_font_destroy(font) }

  /// The font as a file.
  var bytes: [UInt8] {
    let blob = hb_face_reference_blob(hb_font_get_face(font))
    defer { hb_blob_destroy(blob) }
    var count: UInt32 = 0
    let start = hb_blob_get_data(blob, &count)
    return Array(UnsafeRawBufferPointer(start: start, count: Int(count)))
  }

  /// The number of a character's glyph; 0 if the font has none.
  func glyph(_ scalar: Unicode.Scalar) -> UInt32 {
    var glyph: UInt32 = 0
    return hb_font_get_nominal_glyph(font, scalar.value, &glyph) == 0 ? 0 : glyph
  }

  /// The width of a character as a part of its size.
  func advance(_ scalar: Unicode.Scalar) -> Double {
    Double(hb_font_get_glyph_h_advance(font, glyph(scalar))) / unitsPerEm
  }

  /// A font with these characters only. It keeps the notices of copyright and licence.
  func subset(_ scalars: [Unicode.Scalar]) throws(RenderingFault) -> Typeface {
    guard let input = hb_subset_input_create_or_fail() else { throw .unusableFont(path: path) }
    defer { hb_subset_input_destroy(input) }
    for scalar in scalars { hb_set_add(hb_subset_input_unicode_set(input), scalar.value) }
    let licenceNames: [UInt32] = [13, 14]
    for name in licenceNames {
      hb_set_add(hb_subset_input_set(input, HB_SUBSET_SETS_NAME_ID), name)
    }
    // Letters are placed one by one, so ligatures and kerning are not needed.
    let dropped = hb_subset_input_set(input, HB_SUBSET_SETS_DROP_TABLE_TAG)
    for table in ["GSUB", "GPOS", "GDEF"] { hb_set_add(dropped, hb_tag_from_string(table, -1)) }
    guard let face = hb_subset_or_fail(hb_font_get_face(font), input) else {
      throw .unusableFont(path: path)
    }
    defer { hb_face_destroy(face) }
    return try Typeface(taking: hb_face_reference_blob(face), path: path)
  }
}

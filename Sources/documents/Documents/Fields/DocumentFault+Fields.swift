extension DocumentFault {
  /// A text is neither yes nor no.
  public static func malformedFlag(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "document.flag_malformed", place: place, value: value,
      description: "\(place) is neither yes nor no: “\(clipped(value))”.",
      remedy: "Write 1 for yes or 0 for no.")
  }
}

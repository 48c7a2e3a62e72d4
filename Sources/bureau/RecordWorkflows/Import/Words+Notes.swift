package import Documents
package import Wording

extension Words {
  /// A note about a file, in the user's language.
  package init(note: Note) {
    let place = Words(finished: note.place)
    let meaning = Words(finished: note.meaning)
    self = note.value.isEmpty ? "\(place): \(meaning)" : "\(place) “\(note.shownValue)”: \(meaning)"
  }
}

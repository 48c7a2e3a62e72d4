extension DocumentFault {
  /// A container is cut or damaged, or its parts do not fit together.
  public static func damaged(_ container: String, reason: String) -> DocumentFault {
    DocumentFault(
      code: "document.damaged", place: container, value: reason,
      description: "The \(container) is cut or damaged: \(clipped(reason)).",
      remedy: "Fetch the file again from where it was issued.")
  }

  /// A container needs a password.
  public static func encrypted(_ container: String) -> DocumentFault {
    DocumentFault(
      code: "document.encrypted", place: container, value: "a password",
      description: "The \(container) needs a password.",
      remedy: "Open it, and save it without the password.")
  }

  /// What comes out of a container is beyond a limit.
  public static func expandsTooFar(
    _ container: String, what: String, limit: String
  ) -> DocumentFault {
    DocumentFault(
      code: "document.expands_too_far", place: container, value: what,
      description: "The \(container) has \(what); at most \(limit) is read.",
      remedy: "Check the file's source: it may be made to fill memory or disk.")
  }

  /// Containers are inside each other, more than any known program puts.
  public static func nestedTooDeep(_ place: String, limit: Int) -> DocumentFault {
    DocumentFault(
      code: "document.nested_too_deep", place: place, value: "more than \(limit) containers",
      description: "\(clipped(place)) is inside more than \(limit) other containers.",
      remedy: "Unpack the outer ones first.")
  }

  /// A name in a container points outside of it.
  public static func outsideContainer(_ container: String, name: String) -> DocumentFault {
    DocumentFault(
      code: "document.path_outside", place: container, value: name,
      description: "The \(container) names a file outside of it: “\(clipped(name))”.",
      remedy: "Do not trust the file's source.")
  }

  /// A document has a script, which readers would run.
  public static func scriptRefused(_ container: String) -> DocumentFault {
    DocumentFault(
      code: "document.script_refused", place: container, value: "JavaScript",
      description: "The \(container) has a script, which no invoice needs.",
      remedy: "Do not trust the file's source; ask the issuer for it again.")
  }

  /// A program of the host that reads this kind of file is missing.
  public static func programMissing(_ program: String, package: String) -> DocumentFault {
    DocumentFault(
      code: "document.program_missing", place: program, value: "not found on PATH",
      description: "The program \(program) is missing, which reads this kind of file.",
      remedy: "Install the package \(package).")
  }

  /// A program of the host needed more time or memory than a file may cost, or found no sense in
  /// it.
  public static func programFailed(_ program: String, reason: String) -> DocumentFault {
    DocumentFault(
      code: "document.program_failed", place: program, value: reason,
      description: "\(program) could not read the file: \(clipped(reason, to: 200)).",
      remedy: "Fetch the file again, or ask its issuer for another.")
  }

  /// The form is known, and not read here.
  public static func unreadForm(_ form: String) -> DocumentFault {
    DocumentFault(
      code: "document.form_unread", place: "file", value: form,
      description: "The file is not an e-invoice, but \(form).",
      remedy: "Leave it out, or convert it to XML, OFD, PDF or ZIP.")
  }
}

package yilian;

import static yilian.Description.text;
import static yilian.Fault.OTHER_COMMITMENT;
import static yilian.Records.list;
import static yilian.Records.number;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** Checks the files that a desk has opened against their record (docs/spec/41-desk.md). */
final class Opened {
  private Opened() {}

  /** The contents are those of the version that was opened; null if no proof has them. */
  static List<Desk.File> checked(
      Suite suite, Desk.ProvenRecord record, List<JsonElement> contents, JsonObject answer)
      throws NotProven {
    List<JsonElement> sealed = contents == null ? List.of() : contents;
    List<JsonElement> given = answer.getAsJsonArray("files").asList();
    if (record.kind().equals("publication")) return published(suite, sealed, given);
    OTHER_COMMITMENT.unless(!given.isEmpty(), "the answer has no file");
    JsonElement head = record.value().get("head");
    // A packet's content has the commitment of its packet, and no blinding.
    boolean isOfPacket = (record.origin() != null && !Records.flag(head, "origin", "adopted"))
        || !list(head, "copies").isEmpty();
    var version = new Version(suite, sealed, Version.linesOf(optional(answer, "digests", "")));
    List<JsonElement> main = sealed.subList(0, Math.min(1, sealed.size()));
    var files = new ArrayList<Desk.File>();
    for (JsonElement file : given) {
      byte[] content = Base64.getDecoder().decode(text(file, "content"));
      String name = optional(file, "name", null);
      String blinding = optional(file, "blinding", "");
      boolean isMain = files.isEmpty();
      List<JsonElement> candidates = isMain ? main : sealed.subList(main.size(), sealed.size());
      boolean isListed = version.names(content).contains(isMain ? "" : name);
      boolean isProven = isListed
          || candidates.stream().anyMatch(one -> Version.opens(suite, one, content, blinding));
      // A parcel has one commitment for all its files, and the main file may share it with others.
      boolean isInParcel = has(main, Version.PARCEL) || has(candidates, Version.PARCEL);
      boolean canLackBlinding = isOfPacket || (isInParcel && !has(sealed, Version.LIST));
      boolean isExcused = contents == null || (canLackBlinding && blinding.isEmpty());
      OTHER_COMMITMENT.unless(
          isProven || isExcused,
          "file " + (files.size() + 1) + " is not the one that '" + record.key() + "' records");
      boolean isNameTrue = isListed || !isProven;
      files.add(new Desk.File(text(file, "type"), content, isProven, isNameTrue ? name : null));
    }
    return files;
  }

  private static List<Desk.File> published(
      Suite suite, List<JsonElement> contents, List<JsonElement> given) throws NotProven {
    var files = new ArrayList<Desk.File>();
    var digests = new ArrayList<String>();
    for (JsonElement file : given) {
      byte[] content = Base64.getDecoder().decode(text(file, "content"));
      files.add(new Desk.File(text(file, "type"), content, true, null));
      digests.add(HexFormat.of().formatHex(suite.hash(Domain.ATTACHMENT, content)));
    }
    List<String> recorded = contents.stream().map(one -> text(one, "attachment")).toList();
    OTHER_COMMITMENT.unless(digests.equals(recorded), "these are not the files that were published");
    return files;
  }

  private static boolean has(List<JsonElement> contents, int schema) {
    return contents.stream().anyMatch(one -> number(one, "schema") == schema);
  }

  private static String optional(JsonElement object, String name, String otherwise) {
    return object.getAsJsonObject().has(name) ? text(object, name) : otherwise;
  }
}

package yilian;

import static java.nio.charset.StandardCharsets.UTF_8;
import static yilian.Description.text;
import static yilian.Records.list;
import static yilian.Records.number;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** One version of a record, as far as the disclosed values reveal it (docs/spec/30-archives.md, F7). */
final class Version {
  static final int PARCEL = 3;
  static final int LIST = 34;
  /** A copy's list has the digests of its origin's suite. */
  private static final Map<String, Suite> HASHES = Map.of("SM3", Suite.SM, "SHA256", Suite.INTL);

  private record Blinded(JsonElement sealed, String blinding) {}

  private final Suite suite;
  private final List<Blinded> blindings = new ArrayList<>();
  private JsonElement listed;
  /** Whether each of its files can be compared. */
  final boolean isCovered;

  Version(Suite suite, List<JsonElement> contents, List<String[]> lines) {
    this.suite = suite;
    List<String[]> bare = lines.stream().filter(words -> words.length == 1).toList();
    boolean areBareEnough = bare.size() == lines.size() && bare.size() >= contents.size();
    int uncovered = contents.size();
    for (JsonElement content : contents) {
      List<String[]> named = lines.stream()
          .filter(words -> words.length > 1 && words[0].equals(text(content, "commitment"))).toList();
      if (number(content, "schema") == LIST) {
        named.forEach(words -> takeList(content, words));
      } else if (number(content, "schema") != PARCEL) {
        named.forEach(words -> blindings.add(new Blinded(content, words[1])));
        bare.forEach(words -> blindings.add(new Blinded(content, words[0])));
        if (!named.isEmpty() || areBareEnough) uncovered--;
      }
    }
    isCovered = listed != null || uncovered == 0;
  }

  static List<String[]> linesOf(String digests) {
    return digests.replace("\ufeff", "").lines().filter(line -> !line.isBlank())
        .map(line -> line.strip().split("\\s+")).toList();
  }

  /** Tells whether a record's content commits to these bytes (docs/spec/10-sealing.md, C2). */
  static boolean opens(Suite suite, JsonElement sealed, byte[] content, String blinding) {
    if (!blinding.matches("\\p{XDigit}{64}")) return false;
    int schema = (int) number(sealed, "schema");
    byte[] commitment = suite.commitment(HexFormat.of().parseHex(blinding), schema, content);
    return HexFormat.of().formatHex(commitment).equals(text(sealed, "commitment"));
  }

  boolean commitsTo(byte[] content) {
    return blindings.stream().anyMatch(one -> opens(suite, one.sealed, content, one.blinding));
  }

  List<String> documents() {
    return list(listed, "documents").stream().map(one -> text(one, "name")).toList();
  }

  /** Returns the names that the list has for a file. The main file has the empty name. */
  List<String> names(byte[] content) {
    var names = new ArrayList<String>();
    String algorithm = listed == null ? "" : text(listed, "main").split(":")[0];
    if (!HASHES.containsKey(algorithm)) return names;
    String digest = algorithm + ":" + HexFormat.of().formatHex(HASHES.get(algorithm).digest(content));
    if (digest.equals(text(listed, "main"))) names.add("");
    for (JsonElement one : list(listed, "documents")) {
      boolean isFiled = one.getAsJsonObject().has("digest");
      if (isFiled && digest.equals(text(one, "digest"))) names.add(text(one, "name"));
    }
    return names;
  }

  private void takeList(JsonElement sealed, String[] words) {
    try {
      byte[] json = Base64.getDecoder().decode(words[2]);
      if (opens(suite, sealed, json, words[1])) {
        listed = JsonParser.parseString(new String(json, UTF_8));
      }
    } catch (RuntimeException unreadable) {
      // Such a line discloses nothing, so its version is not covered.
    }
  }
}

package yilian;

import static yilian.Description.text;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** Reads proven records (docs/spec/41-desk.md, "Client libraries"). */
final class Records {
  private static final List<String> ENDED = List.of("ANNULLED", "REVOKED", "WITHDRAWN", "REFUSED");
  private static final List<String> QUALITIES = List.of("authentic", "complete", "usable", "secure");

  private Records() {}

  /** The fact is a value or a trail. */
  static Desk.ProvenRecord read(
      Description description, String kind, Fact fact, Header header, ProofFile file)
      throws NotProven {
    Fact.Trail trail = fact instanceof Fact.Value current
        ? new Fact.Trail(current, List.of(), false) : (Fact.Trail) fact;
    JsonObject value;
    try {
      value = description.value(kind, trail.current().value());
    } catch (NotProven error) {
      throw new NotProven(
          Fault.OTHER_KIND, "'" + kind + "/" + trail.key()
              + "' is proven, but its schemas do not fit it: use a later library");
    }
    List<Entry> entries =
        trail.events().stream().map(event -> Description.entry(kind, event)).toList();
    JsonElement copied = part(value, "head", "origin");
    Desk.Origin origin =
        copied == null ? null : new Desk.Origin(text(copied, "chain"), text(copied, "channel"));
    return new Desk.ProvenRecord(
        trail.key(), value, trail.events(), trail.complete(), header, file.bundle(), kind, entries,
        Money.of(kind, value), origin, file.digests(), warnings(kind, value, header.timeMs()));
  }

  private static List<String> warnings(String kind, JsonObject value, long nowMs) {
    if (kind.equals("invoice")) {
      if (Money.hasEnded(value)) return List.of("ended");
      long heldMs = Math.max(number(value, "hold", "expiresMs"), number(value, "use", "lockedUntilMs"));
      return heldMs > nowMs ? List.of("locked") : List.of();
    }
    var warnings = new ArrayList<String>();
    if (value.has("status") && ENDED.contains(text(value, "status"))) warnings.add("ended");
    List<JsonElement> checks = kind.equals("archive") ? list(value, "checks") : List.of();
    boolean hasPassed = checks.isEmpty()
        || QUALITIES.stream().allMatch(quality -> flag(checks.get(checks.size() - 1), quality));
    if (!hasPassed) warnings.add("checkFailed");
    return warnings;
  }

  /** Returns a part of a value, or null if it is absent. */
  static JsonElement part(JsonElement value, String... path) {
    for (String name : path) value = value == null ? null : value.getAsJsonObject().get(name);
    return value;
  }

  static long number(JsonElement value, String... path) {
    JsonElement number = part(value, path);
    return number == null ? 0 : number.getAsLong();
  }

  static boolean flag(JsonElement value, String... path) {
    JsonElement flag = part(value, path);
    return flag != null && flag.getAsBoolean();
  }

  static List<JsonElement> list(JsonElement value, String... path) {
    JsonElement list = part(value, path);
    return list == null ? List.of() : list.getAsJsonArray().asList();
  }
}

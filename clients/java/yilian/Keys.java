package yilian;

import com.google.gson.JsonObject;
import java.util.Set;
import java.util.regex.Pattern;

/** Turns a key as the product prints it into the key under which the ledger has the record. */
final class Keys {
  private static final Pattern PREFIX = Pattern.compile("([^:/]*)/");
  private static final Set<String> REGIONAL = Set.of(
      "archive", "budget", "claim", "fund", "payment", "publication", "settlement", "statement");

  private Keys() {}

  /**
   * Refuses what cannot be a key: the ledger would prove it absent, though the record is there.
   * The region is read only for a claim's number, as that may ask the desk.
   */
  static String completed(String kind, String namespace, String given, Desk.Work<String> region)
      throws NotProven, Refused, Unanswered {
    String key = given;
    var printed = PREFIX.matcher(given);
    if (printed.lookingAt()) {
      String prefix = printed.group(1);
      if (!prefix.equals(kind) && !prefix.equals(namespace)) {
        throw refusal(
            given, "it begins with '" + prefix + "': give a key of the kind '" + kind + "'");
      }
      key = given.substring(printed.end());
    }
    if (key.contains(":")) return key;
    if (kind.equals("invoice")) throw refusal(given, "write it as CODE:NUMBER");
    if (!REGIONAL.contains(kind)) return key;
    if (!kind.equals("claim") || !key.matches("[\\w.-]+")) {
      throw refusal(given, "write it as REGION:NUMBER");
    }
    String code = region.run();
    if (!code.matches("\\d{6}")) {
      throw refusal(given, "write it as REGION:NUMBER, or give the option 'region' its six digits");
    }
    // The counter and applications name a claim after its province.
    return code.substring(0, 2) + "0000:" + key;
  }

  private static Refused refusal(String given, String remedy) {
    var problem = new JsonObject();
    problem.addProperty("status", 400);
    problem.addProperty("code", "request.invalid");
    problem.addProperty("field", "key");
    problem.addProperty("value", given);
    problem.addProperty("remedy", remedy);
    return new Refused(400, problem);
  }
}

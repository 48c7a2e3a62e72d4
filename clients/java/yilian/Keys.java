package yilian;

import java.util.Set;

/** Turns a key as the product prints it into the key under which the ledger has the record. */
final class Keys {
  private static final Set<String> REGIONAL = Set.of(
      "archive", "budget", "claim", "fund", "payment", "publication", "settlement", "statement");

  private Keys() {}

  /**
   * What cannot be completed stays as it is.
   * The region is read only for a number without a region code, as that may ask the desk.
   */
  static String completed(String kind, String namespace, String given, Desk.Work<String> region)
      throws NotProven, Refused, Unanswered {
    boolean hasKind = given.startsWith(kind + "/") || given.startsWith(namespace + "/");
    String key = hasKind ? given.substring(given.indexOf('/') + 1) : given;
    if (!REGIONAL.contains(kind) || !key.matches("[\\w.-]+")) return key;
    String code = region.run();
    // The counter and applications name a record after its province.
    return code.matches("\\d{6}") ? code.substring(0, 2) + "0000:" + key : key;
  }
}

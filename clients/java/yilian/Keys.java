package yilian;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Set;

/** Turns a key as people have it into the key under which the ledger has the record. */
final class Keys {
  private static final Set<String> REGIONAL = Set.of(
      "archive", "budget", "claim", "fund", "payment", "publication", "settlement", "statement");

  private static final String IDENTITY_NUMBER =
      "\\d{6}(18|19|20)\\d{2}(0[1-9]|1[0-2])\\d{5}[\\dXx]";

  /** Says whether the ledger is proven to have a record under a key. */
  interface Lookup<A extends Exception, B extends Exception> {
    boolean exists(String key) throws NotProven, A, B;
  }

  private Keys() {}

  static String withoutKind(String kind, String namespace, String given) {
    boolean hasKind = given.startsWith(kind + "/") || given.startsWith(namespace + "/");
    return hasKind ? given.substring(given.indexOf('/') + 1) : given;
  }

  /**
   * What cannot be completed stays as it is.
   * The region is read only for a number without a region code, as that may ask the desk.
   */
  static String completed(String kind, String namespace, String given, Desk.Work<String> region)
      throws NotProven, Refused, Unanswered {
    String key = withoutKind(kind, namespace, given);
    if (!REGIONAL.contains(kind) || !key.matches("[^:]+")) return key;
    String code = region.run();
    // The counter and applications name a record after its province.
    return code.matches("\\d{6}") ? code.substring(0, 2) + "0000:" + key : key;
  }

  /**
   * The ledger keeps some numbers as their hashes (docs/spec/25-records.md, J9).
   * It is asked only for a number that may be an identity number, which can have either name.
   */
  static <A extends Exception, B extends Exception> String filed(
      String kind, String key, Lookup<A, B> ledger) throws NotProven, A, B {
    if (!REGIONAL.contains(kind) || !key.matches("(?s)\\d{6}:.+")) return key;
    String number = key.substring(7);
    String hashed = key.substring(0, 7) + sha256(number).substring(0, 32);
    if (!number.matches("[\\w.-]{1,50}")) return hashed;
    if (!number.matches(IDENTITY_NUMBER) || !ledger.exists(hashed)) return key;
    try {
      return ledger.exists(key) ? key : hashed;
    } catch (NotProven other) {
      // The desk answers about the hash if the ledger has nothing under the number.
      return hashed;
    }
  }

  private static String sha256(String text) {
    try {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
      return String.format("%064x", new BigInteger(1, digest));
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("every Java platform has SHA-256", missing);
    }
  }
}

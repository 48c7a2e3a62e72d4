package yilian;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static yilian.Fault.MALFORMED;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** The period of office of one set of validators, which begins above height {@code after}. */
record Epoch(List<Validator> validators, byte[] hash, long after) {
  static final int VALIDATORS_MAX = 31;

  record Validator(String name, byte[] key) {}

  static Epoch of(Suite suite, long number, List<Validator> validators, long after)
      throws NotProven {
    int count = validators.size();
    MALFORMED.unless(count > 0 && count <= VALIDATORS_MAX, "an epoch has " + count + " validators");
    var parts = new ArrayList<byte[]>();
    parts.add(ByteBuffer.allocate(9).putLong(number).put((byte) count).array());
    var names = new HashSet<String>();
    var keys = new HashSet<ByteBuffer>();
    for (Validator each : validators) {
      MALFORMED.unless(each.name.matches("[!-~]{1,64}"), "a validator has a bad name");
      MALFORMED.unless(suite.isKey(each.key), "validator " + each.name + " has a bad key");
      MALFORMED.unless(names.add(each.name), "two validators have one name");
      MALFORMED.unless(keys.add(ByteBuffer.wrap(each.key)), "two validators have one key");
      parts.add(withLength(each.name.getBytes(US_ASCII)));
      parts.add(withLength(each.key));
    }
    byte[] hash = suite.hash(Domain.VALIDATOR_SET, parts.toArray(byte[][]::new));
    return new Epoch(validators, hash, after);
  }

  /** Any two quorums must share an honest validator; 2f + 1 is too few unless n is 3f + 1. */
  int quorum() {
    int count = validators.size();
    return (count + (count - 1) / 3 + 2) / 2;
  }

  private static byte[] withLength(byte[] bytes) {
    return ByteBuffer.allocate(2 + bytes.length).putShort((short) bytes.length).put(bytes).array();
  }
}

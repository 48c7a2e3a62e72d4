package yilian;

import static java.lang.Long.compareUnsigned;
import static java.lang.Long.toUnsignedString;
import static java.nio.charset.StandardCharsets.UTF_8;
import static yilian.Fault.NOT_CONSISTENT;
import static yilian.Fault.NOT_IN_LOG;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Paths in the index and in the operation log of one state (docs/spec/04-state.md). */
record Trees(Suite suite, Header.Executed state) {
  private static final Pattern PUBLIC = Pattern.compile(
      "(registry|governance|public)\\..*|relay\\.(client|epoch|header|channel|identity)");

  /** Returns an asset's place in the index; public assets lie in the first half (S1). */
  byte[] indexKey(String namespace, String key, boolean legacy) {
    byte[] encoded = namespace.getBytes(UTF_8);
    byte[] length = {(byte) encoded.length};
    byte[] place = suite.hash(Domain.ASSET_KEY, length, encoded, key.getBytes(UTF_8));
    if (legacy) return place;
    place[0] = (byte) (PUBLIC.matcher(namespace).matches() ? place[0] & 0x7f : place[0] | 0x80);
    return place;
  }

  /** Tells for each sibling, nearest first, whether it is on the left. */
  static List<Boolean> indexSides(byte[] place, int depth) {
    var sides = new ArrayList<Boolean>();
    for (int bit = depth - 1; bit >= 0; bit--) sides.add((place[bit / 8] << bit % 8 & 0x80) != 0);
    return sides;
  }

  boolean isInIndex(byte[] place, byte[] node, List<byte[]> path) {
    byte[] root = climb(Domain.INDEX_NODE, node, indexSides(place, path.size()), path);
    return Arrays.equals(root, state.indexRoot());
  }

  /** Checks that the log has the leaf (RFC 9162, 2.1.3.2). */
  void checkInclusion(byte[] leaf, long position, List<byte[]> path) throws NotProven {
    String reason = "the record is not in the log at position " + toUnsignedString(position);
    NOT_IN_LOG.unless(compareUnsigned(position, state.logSize()) < 0, reason);
    List<Boolean> sides = logSides(position, state.logSize() - 1);
    NOT_IN_LOG.unless(path.size() == sides.size(), reason);
    byte[] root = climb(Domain.LOG_NODE, leaf, sides, path);
    NOT_IN_LOG.unless(Arrays.equals(root, state.logRoot()), reason);
  }

  /** Checks that the log begins with the old one (RFC 9162, 2.1.4.2). */
  void checkConsistency(Header.Executed old, List<byte[]> path) throws NotProven {
    String reason = "the log does not begin with that of height " + toUnsignedString(old.height());
    NOT_CONSISTENT.unless(compareUnsigned(old.logSize(), state.logSize()) <= 0, reason);
    if (old.logSize() == state.logSize() || old.logSize() == 0) {
      byte[] root = old.logSize() == state.logSize() ? state.logRoot() : suite.hashOfNothing();
      NOT_CONSISTENT.unless(path.isEmpty(), reason);
      NOT_CONSISTENT.unless(Arrays.equals(old.logRoot(), root), reason);
      return;
    }
    // The path starts at the old log's last complete subtree, and omits it if that is all of it.
    int level = Long.numberOfTrailingZeros(old.logSize());
    var nodes = new ArrayList<>(path);
    if (Long.bitCount(old.logSize()) == 1) nodes.add(0, old.logRoot());
    List<Boolean> sides = logSides((old.logSize() - 1) >>> level, (state.logSize() - 1) >>> level);
    NOT_CONSISTENT.unless(nodes.size() == sides.size() + 1, reason);
    byte[] start = nodes.remove(0);
    byte[] oldRoot = start;
    for (int step = 0; step < sides.size(); step++) {
      if (sides.get(step)) oldRoot = suite.hash(Domain.LOG_NODE, nodes.get(step), oldRoot);
    }
    byte[] newRoot = climb(Domain.LOG_NODE, start, sides, nodes);
    NOT_CONSISTENT.unless(Arrays.equals(oldRoot, old.logRoot()), reason);
    NOT_CONSISTENT.unless(Arrays.equals(newRoot, state.logRoot()), reason);
  }

  private static List<Boolean> logSides(long index, long last) {
    var sides = new ArrayList<Boolean>();
    for (; last != 0; index >>>= 1, last >>>= 1) {
      // The last node of a level has no sibling on its right.
      if ((index & 1) == 1 || index != last) sides.add((index & 1) == 1);
    }
    return sides;
  }

  private byte[] climb(Domain domain, byte[] node, List<Boolean> sides, List<byte[]> path) {
    for (int step = 0; step < sides.size(); step++) {
      byte[] other = path.get(step);
      node = sides.get(step) ? suite.hash(domain, other, node) : suite.hash(domain, node, other);
    }
    return node;
  }
}

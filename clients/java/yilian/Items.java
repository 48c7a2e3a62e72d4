package yilian;

import static java.nio.charset.StandardCharsets.UTF_8;
import static yilian.Fault.ABSENCE_NOT_SHOWN;
import static yilian.Fault.MALFORMED;
import static yilian.Reader.sized;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Proves one bundle's items against its proven header (P2 to P6). Field numbers: proof.proto. */
final class Items {
  static final byte[] ZERO = new byte[32];
  private static final int NAME_BYTES_MAX = 128;
  private static final int SIBLINGS_MAX = 256;
  private static final int DESCENDANTS_MAX = 999;
  private static final int EVENT = 1;
  private static final int RECEIPT = 2;
  private static final Pattern CONTROL = Pattern.compile(
      "[\\x00-\\x1f\\x7f-\\x9f\\xad\\u061c\\u180e\\u200b-\\u200f\\u2028-\\u202e\\u2060-\\u206f"
          + "\\ufeff\\ufff9-\\ufffb\\x{e0000}-\\x{e0fff}]");

  private record Asset(String namespace, String key, byte[] place) {
    @Override
    public String toString() {
      return "'" + namespace + "/" + key + "'";
    }
  }

  private record IndexPath(List<byte[]> siblings, byte[] leafKey, byte[] leafValue) {
    static IndexPath read(Reader r) throws NotProven {
      return new IndexPath(path(r, 1), r.bytes(2), r.bytes(3));
    }

    boolean hasLeaf() {
      return leafKey.length > 0 || leafValue.length > 0;
    }
  }

  private final Suite suite;
  private final Epochs epochs;
  private final Header header;
  private final Trees trees;
  private final List<Fact> facts = new ArrayList<>();
  /** The trail of the item before, or null. */
  private OpenTrail trail;
  private final boolean legacy;
  private boolean hasShownLegacy;

  Items(Suite suite, Epochs epochs, Header header, boolean legacy) {
    this.legacy = legacy;
    this.suite = suite;
    this.epochs = epochs;
    this.header = header;
    trees = new Trees(suite, header.executed());
  }

  /** Items that fail in today's format count in the legacy one, if they show it (P11). */
  Proven proveInAnyFormat(List<byte[]> items) throws NotProven {
    try {
      return new Proven(header, prove(items), legacy);
    } catch (NotProven error) {
      if (legacy) throw error;
      var older = new Items(suite, epochs, header, true);
      try {
        List<Fact> found = older.prove(items);
        if (older.hasShownLegacy) return new Proven(header, found, true);
      } catch (NotProven other) {
        if (older.hasShownLegacy) throw other;
      }
      throw error;
    }
  }

  private List<Fact> prove(List<byte[]> items) throws NotProven {
    for (byte[] item : items) {
      boolean isTaken = Reader.decode(item, this::take);
      MALFORMED.unless(isTaken, "an item has no proof");
    }
    finishTrail();
    return List.copyOf(facts);
  }

  private boolean take(Reader r) throws NotProven {
    if (r.optional(6, this::page) != null) return true;
    finishTrail();
    trail = r.optional(3, t -> new OpenTrail(suite, t.message(1, this::value), t));
    return trail != null || add(r.optional(1, this::value)) || add(r.optional(2, this::absence))
        || add(r.optional(4, this::logged)) || add(r.optional(5, this::consistency));
  }

  private boolean add(Fact fact) {
    return fact != null && facts.add(fact);
  }

  private void finishTrail() {
    if (trail != null) facts.add(trail.finish());
    trail = null;
  }

  private OpenTrail page(Reader r) throws NotProven {
    MALFORMED.unless(trail != null, "a page has no trail");
    return trail.takePage(r, 1);
  }

  private Fact.Value value(Reader r) throws NotProven {
    Asset asset = asset(r);
    byte[] encoded = r.bytes(3);
    byte[] value = r.bytes(4);
    IndexPath path = r.message(5, IndexPath::read);
    byte[] closed = r.bytes(6);
    byte[] closedDigest = r.bytes(7);
    MALFORMED.unless(!path.hasLeaf(), "a value's path has a leaf of its own");
    byte[] leafDigest = suite.hash(Domain.INDEX_LEAF, encoded);
    byte[] node = suite.hash(Domain.INDEX_LEAF_NODE, asset.place, leafDigest);
    boolean isThere = trees.isInIndex(asset.place, node, path.siblings);
    Fault.NOT_IN_INDEX.unless(isThere, asset + " is not in the index as claimed");
    boolean mayBeLegacy = encoded.length != 80 && closed.length + closedDigest.length == 0;
    MALFORMED.unless(mayBeLegacy || !legacy, "a value is not in the legacy format");
    var leaf = legacy ? Reader.decode(encoded, Items::legacyLeaf) : leaf(sized(encoded, 80));
    hasShownLegacy |= legacy;
    MALFORMED.unless(leaf.sequence() + 1 != 0, "a leaf has too many events");
    if (closedDigest.length > 0) {
      MALFORMED.unless(closed.length == 0, "a closed part comes with its digest");
      MALFORMED.unless(!Arrays.equals(sized(closedDigest, 32), ZERO), "a closed digest is zero");
      closed = null;
    } else if (!legacy) {
      closedDigest = closed.length > 0 ? suite.hash(Domain.CLOSED_PART, asset.place, closed) : ZERO;
    }
    byte[] digest = suite.hash(Domain.VALUE, closedDigest, value);
    boolean isSame = Arrays.equals(digest, leaf.valueDigest());
    Fault.WRONG_VALUE.unless(isSame, asset + " has another value on the ledger");
    return new Fact.Value(asset.namespace, asset.key, leaf, value, closed);
  }

  private static Fact.Leaf leaf(byte[] encoded) {
    var numbers = ByteBuffer.wrap(encoded);
    return new Fact.Leaf(
        numbers.getLong(), numbers.getLong(),
        Arrays.copyOfRange(encoded, 16, 48), Arrays.copyOfRange(encoded, 48, 80));
  }

  private static Fact.Leaf legacyLeaf(Reader r) throws NotProven {
    long sequence = r.uint64(1);
    byte[] head = r.digest(2);
    byte[] valueDigest = r.digest(3);
    return new Fact.Leaf(sequence, r.uint64(4), head, valueDigest);
  }

  private Fact absence(Reader r) throws NotProven {
    Asset asset = asset(r);
    IndexPath path = r.message(3, IndexPath::read);
    ABSENCE_NOT_SHOWN.unless(lacks(asset.place, path), asset + " may exist");
    // Every state of today's format has the settings under this key.
    if (legacy && lacks(trees.indexKey("governance.settings", "current", false), path)) {
      hasShownLegacy = true;
    }
    return new Fact.Absence(asset.namespace, asset.key);
  }

  private boolean lacks(byte[] place, IndexPath path) throws NotProven {
    byte[] node = ZERO;
    if (path.hasLeaf()) {
      node = suite.hash(Domain.INDEX_LEAF_NODE, sized(path.leafKey, 32), sized(path.leafValue, 32));
      List<Boolean> sides = Trees.indexSides(place, path.siblings.size());
      boolean isBeside = Trees.indexSides(path.leafKey, sides.size()).equals(sides);
      if (Arrays.equals(path.leafKey, place) || !isBeside) return false;
    }
    return trees.isInIndex(place, node, path.siblings);
  }

  private Fact logged(Reader r) throws NotProven {
    long kind = r.uint32(1);
    byte[] record = r.bytes(2);
    long position = r.uint64(3);
    MALFORMED.unless(kind == EVENT || kind == RECEIPT, "a record is of kind " + kind);
    byte[] digest = suite.hash(kind == EVENT ? Domain.EVENT : Domain.RECEIPT, record);
    byte[] leaf = suite.hash(Domain.LOG_LEAF, new byte[] {(byte) kind}, digest);
    trees.checkInclusion(leaf, position, path(r, 4));
    return kind == EVENT
        ? new Fact.LoggedEvent(position, Reader.decodeRecord(record, Event::read))
        : new Fact.LoggedReceipt(position, Reader.decodeRecord(record, Receipt::read));
  }

  private Fact consistency(Reader r) throws NotProven {
    Epochs.Signed first = r.message(1, epochs::readSigned);
    List<byte[]> path = path(r, 2);
    List<Epochs.Signed> headers = r.messages(3, DESCENDANTS_MAX, epochs::readSigned);
    MALFORMED.unless(first.certificate() == null || headers.isEmpty(), "a header is proven twice");
    headers.add(0, first);
    Header older = epochs.prove(headers);
    boolean isOlder = Long.compareUnsigned(older.height(), header.height()) <= 0;
    Fault.NOT_CONSISTENT.unless(isOlder, older.name() + " is newer than the bundle's");
    trees.checkConsistency(older.executed(), path);
    return new Fact.Consistency(older);
  }

  private Asset asset(Reader r) throws NotProven {
    String namespace = r.text(1);
    String key = r.text(2);
    MALFORMED.unless(!namespace.isEmpty(), "an asset has no namespace");
    for (String part : List.of(namespace, key)) {
      MALFORMED.unless(part.getBytes(UTF_8).length <= NAME_BYTES_MAX, "a name is too long");
      // Absence can be proven of any name, also of one that looks like another when shown.
      MALFORMED.unless(!CONTROL.matcher(part).find(), "a name has control characters");
    }
    return new Asset(namespace, key, trees.indexKey(namespace, key, legacy));
  }

  private static List<byte[]> path(Reader r, int number) throws NotProven {
    return r.sizedList(number, SIBLINGS_MAX, 32);
  }
}

package yilian;

import java.util.List;

/** Something that is proven against a final header. */
public sealed interface Fact {
  /** A fact about one asset. */
  sealed interface OfAsset extends Fact {
    String namespace();

    String key();
  }

  /** An asset's entry in the index: its newest event, and its value's digest (S4). */
  record Leaf(long sequence, long position, byte[] head, byte[] valueDigest) {}

  /** An asset's value. Its closed part is empty if it has none, and null if that is withheld. */
  record Value(String namespace, String key, Leaf leaf, byte[] value, byte[] closed)
      implements OfAsset {}

  /** The ledger has no asset of this name. */
  record Absence(String namespace, String key) implements OfAsset {}

  /** An asset's newest events, oldest first. They are its whole history only if complete. */
  record Trail(Value current, List<Event> events, boolean complete) implements OfAsset {
    @Override
    public String namespace() {
      return current.namespace();
    }

    @Override
    public String key() {
      return current.key();
    }
  }

  /** An event in the operation log. */
  record LoggedEvent(long position, Event event) implements Fact {}

  /** A receipt in the operation log. */
  record LoggedReceipt(long position, Receipt receipt) implements Fact {}

  /** Nothing in the log was rewritten since the older header. */
  record Consistency(Header older) implements Fact {}
}

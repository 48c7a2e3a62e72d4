package yilian;

/** One step in the history of an asset (S3); {@code origin} may be null. */
public record Event(
    String namespace, String key, long sequence, byte[] previous, String operation,
    byte[] valueDigest, String actor, byte[] transactionId, long callIndex, long height,
    long timeMs, byte[] details, Origin origin, long previousPosition) {

  /** The place where an operation of another chain was first recorded. */
  public record Origin(byte[] chainId, byte[] transactionId) {}

  static Event read(Reader r) throws NotProven {
    return new Event(
        r.text(1), r.text(2), r.uint64(3), r.digest(4), r.text(5), r.digest(6), r.text(7),
        r.digest(8), r.uint32(9), r.uint64(10), r.uint64(11), r.bytes(12),
        r.optional(13, o -> new Origin(o.digest(1), o.digest(2))), r.uint64(14));
  }
}

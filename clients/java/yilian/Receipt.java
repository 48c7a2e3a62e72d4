package yilian;

/** The outcome of one call (T7): one of {@code success} and {@code refusal} is null. */
public record Receipt(
    byte[] transactionId, long callIndex, long height, String member, String contract,
    String method, Success success, Refusal refusal) {

  /** The outcome of a call that was carried out: the number of events that it appended. */
  public record Success(long events) {}

  /** The outcome of a call that changed nothing. */
  public record Refusal(String code, String field, String value) {}

  static Receipt read(Reader r) throws NotProven {
    var receipt = new Receipt(
        r.digest(1), r.uint32(2), r.uint64(3), r.text(4), r.text(5), r.text(6),
        r.optional(7, o -> new Success(o.uint32(1))),
        r.optional(8, o -> new Refusal(o.text(1), o.text(2), o.text(3))));
    boolean hasOne = (receipt.success == null) != (receipt.refusal == null);
    Fault.MALFORMED.unless(hasOne, "a receipt must have one outcome");
    return receipt;
  }
}

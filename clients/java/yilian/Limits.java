package yilian;

/** The most that one bundle may have, which bounds the work that a stranger can cause. */
public record Limits(int bytes, int items, int signatures) {
  /** The limits of a verifier that is given none. */
  public static final Limits STANDARD = new Limits(32 << 20, Verifier.ITEMS_MAX, 10_000);
}

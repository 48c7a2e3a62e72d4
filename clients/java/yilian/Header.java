package yilian;

import java.util.Arrays;
import java.util.HexFormat;

/** A block's header (B1). */
public record Header(
    byte[] chainId, long epoch, long height, long view, byte[] parent, long timeMs,
    byte[] batchesRoot, Executed executed, byte[] validatorSet, byte[] nextValidatorSet,
    byte[] hash) {

  /** The state that a header commits to (B4). */
  public record Executed(long height, byte[] indexRoot, byte[] logRoot, long logSize) {}

  boolean endsEpoch() {
    return !Arrays.equals(nextValidatorSet, validatorSet);
  }

  String name() {
    return "header " + Long.toUnsignedString(height);
  }

  static Header read(Reader r, Suite suite, byte[] ownId) throws NotProven {
    Fault.MALFORMED.unless(r.uint32(1) == 1, "a header's format is not 1");
    byte[] chainId = r.digest(2);
    // Before the suite, as another chain may have another one.
    String reason = "a header is of chain " + HexFormat.of().formatHex(chainId);
    Fault.OTHER_CHAIN.unless(Arrays.equals(chainId, ownId), reason);
    Fault.MALFORMED.unless(r.uint32(3) == suite.number, "a header is of another suite");
    return new Header(
        chainId, r.uint64(4), r.uint64(5), r.uint64(6), r.digest(7), r.uint64(8), r.digest(9),
        r.message(10, e -> new Executed(e.uint64(1), e.digest(2), e.digest(3), e.uint64(4))),
        r.digest(11), r.digest(12), suite.hash(Domain.HEADER, r.data));
  }
}

package yilian;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static yilian.Fault.MALFORMED;

import java.nio.ByteBuffer;
import java.util.List;

/** Votes that finalise a block, well-formed but not yet verified. */
record Certificate(
    long epoch, long view, long parentView, byte[] block, byte[] signers, List<byte[]> signatures) {
  private static final byte FINALIZE = 3;

  static Certificate read(Reader r) throws NotProven {
    // The signers are packed numbers below 128, which take one byte each.
    var read = new Certificate(
        r.uint64(1), r.uint64(2), r.uint64(3), r.digest(4), r.bytes(5),
        r.sizedList(6, Epoch.VALIDATORS_MAX, 64));
    boolean isPaired = read.signers.length == read.signatures.size();
    MALFORMED.unless(isPaired, "each signer needs one signature");
    int before = -1;
    for (byte encoded : read.signers) {
      int signer = encoded & 0xff;
      MALFORMED.unless(signer < Epoch.VALIDATORS_MAX, "no epoch has a validator " + signer);
      MALFORMED.unless(before < signer, "signer " + signer + " is repeated or out of order");
      before = signer;
    }
    return read;
  }

  /** Returns the bytes that each signer signed. */
  byte[] statement(byte[] chainId) {
    return ByteBuffer.allocate(97).put("SIMPLEX1".getBytes(US_ASCII)).put(chainId).putLong(epoch)
        .put(FINALIZE).putLong(view).putLong(parentView).put(block).array();
  }
}

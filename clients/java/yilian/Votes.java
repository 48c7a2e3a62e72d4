package yilian;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Checks signatures, and keeps the right ones: the proofs of one state share their certificate. */
final class Votes {
  private static final int KEPT = 4_096;

  private final Suite suite;
  private final Set<List<ByteBuffer>> signed = ConcurrentHashMap.newKeySet();

  Votes(Suite suite) {
    this.suite = suite;
  }

  boolean isSigned(byte[] key, byte[] statement, byte[] signature) {
    var vote = List.of(copy(key), copy(statement), copy(signature));
    if (signed.contains(vote)) return true;
    if (!suite.isSigned(key, statement, signature)) return false;
    if (signed.size() >= KEPT) signed.clear();
    signed.add(vote);
    return true;
  }

  private static ByteBuffer copy(byte[] bytes) {
    return ByteBuffer.wrap(bytes.clone());
  }
}

package yilian;

/** The kind of check that failed; docs/spec/41-desk.md explains each. */
public enum Fault {
  BAD_GENESIS, TOO_LARGE, MALFORMED, OTHER_CHAIN, OTHER_VALIDATORS, UNKNOWN_EPOCH, BROKEN_LINK,
  NOT_LINKED, CONTRADICTION, NOT_FINALISED, NOT_IN_INDEX, ABSENCE_NOT_SHOWN, WRONG_VALUE,
  BROKEN_TRAIL, NOT_IN_LOG, NOT_CONSISTENT, OTHER_ANSWER, TOO_OLD, OTHER_KIND, OTHER_COMMITMENT;

  /** Throws this fault unless the condition holds. */
  void unless(boolean condition, String reason) throws NotProven {
    if (!condition) throw new NotProven(this, reason);
  }
}

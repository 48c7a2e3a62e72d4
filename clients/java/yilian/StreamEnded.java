package yilian;

/**
 * A stream of events cannot go on. A stream throws no checked exception, so this one has a
 * {@link Refused}, an {@link Unanswered} or a {@link NotProven} as its cause.
 */
public final class StreamEnded extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Where the stream goes on, as the parameter "lastEventId"; null if it gave no id. */
  public final String lastEventId;

  StreamEnded(Exception cause, String lastEventId) {
    super(cause);
    this.lastEventId = lastEventId;
  }
}

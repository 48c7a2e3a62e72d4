package yilian;

/** No attempt got a verdict. What was asked for may have happened. */
public final class Unanswered extends Exception {
  private static final long serialVersionUID = 1;

  Unanswered(Exception cause) {
    super(cause);
  }
}

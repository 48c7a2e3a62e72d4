package yilian;

/** The one error that hostile input causes. */
public final class NotProven extends Exception {
  private static final long serialVersionUID = 1;

  private final Fault fault;
  private final String reason;

  NotProven(Fault fault, String reason) {
    super(fault + ": " + reason);
    this.fault = fault;
    this.reason = reason;
  }

  /** Returns the cause for programs. */
  public Fault fault() {
    return fault;
  }

  /** Returns the cause for people. */
  public String reason() {
    return reason;
  }
}

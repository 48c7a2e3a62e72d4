package yilian;

import com.google.gson.JsonObject;

/** The desk or the contract says no: the code is for programs, the remedy for people. */
public final class Refused extends Exception {
  private static final long serialVersionUID = 1;

  public final int status;
  public final String code;
  public final String field;
  public final String value;
  public final String remedy;
  public final transient JsonObject answer;

  Refused(int status, JsonObject answer) {
    this.status = status;
    this.answer = answer;
    code = answer.get("code").getAsString();
    field = answer.get("field").getAsString();
    value = answer.get("value").getAsString();
    remedy = answer.get("remedy").getAsString();
  }

  @Override
  public String getMessage() {
    return code + ": " + field + " is '" + value + "': " + remedy;
  }
}

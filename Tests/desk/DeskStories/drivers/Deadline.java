package yilian;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** For each speed in the arguments, prints how an answer ends that takes 300 made-up seconds. */
final class Deadline extends CompletableFuture<String> {
  private long seconds;

  @Override
  public String get(long timeout, TimeUnit unit) throws TimeoutException {
    seconds += unit.toSeconds(timeout);
    if (seconds < 300) throw new TimeoutException();
    return "answered";
  }

  public static void main(String[] speeds) throws Exception {
    for (String speed : speeds) {
      var answer = new Deadline();
      try {
        System.out.println(Connection.awaited(answer, () -> answer.seconds * Long.parseLong(speed)));
      } catch (TimeoutException error) {
        System.out.println("TimeoutException");
      }
    }
  }
}

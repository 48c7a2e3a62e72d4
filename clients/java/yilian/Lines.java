package yilian;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;

/** The lines of an answer that does not end, one at a time. Any thread may close it. */
final class Lines implements Flow.Subscriber<String>, AutoCloseable {
  /** A stream has a heartbeat every five seconds. */
  static final long SILENCE_SECONDS = 30;

  /** Lines, and at last the exception that ends them. */
  private final BlockingQueue<Object> arrived = new LinkedBlockingQueue<>();
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

  String next() throws IOException, InterruptedException {
    subscription.thenAccept(lines -> lines.request(1));
    Object next = arrived.poll(SILENCE_SECONDS, SECONDS);
    if (next instanceof String line) return line;
    throw next == null ? new IOException("the desk is silent") : (IOException) next;
  }

  @Override
  public void onSubscribe(Flow.Subscription lines) {
    subscription.complete(lines);
  }

  @Override
  public void onNext(String line) {
    arrived.add(line);
  }

  @Override
  public void onError(Throwable error) {
    arrived.add(new IOException(error));
  }

  @Override
  public void onComplete() {
    arrived.add(new IOException("the desk has ended the stream"));
  }

  @Override
  public void close() {
    subscription.thenAccept(Flow.Subscription::cancel);
    arrived.add(new IOException("the stream is closed"));
  }
}

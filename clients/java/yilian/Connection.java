package yilian;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Requests to a desk. Nothing here is proven. */
final class Connection {
  static final String ONCE = "Idempotency-Key";
  private static final int ANSWER_BYTES_MAX = 128 << 20;
  private static final int ATTEMPTS = 5;
  /** All pauses together outlast the ten seconds of the desk's rate limit. */
  private static final long FIRST_PAUSE_MS = 750;
  private static final long TIMEOUT_SECONDS = 120;
  private static final long BYTES_PER_SECOND = 8_000;
  private static final String LOOPBACK =
      "localhost|::1|127(\\.(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])){3}";

  private final String root;
  private final String token;
  private final HttpClient http;

  Connection(String url, String token, HttpClient http, Set<String> protectedHosts) {
    checkAddress(URI.create(url), protectedHosts);
    root = url.replaceFirst("/$", "") + "/v1/";
    this.token = token.strip();
    if (this.token.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("the token has a control character: give the one line of its file");
    }
    this.http = http;
  }

  private static void checkAddress(URI address, Set<String> protectedHosts) {
    String host = bare(address.getHost() == null ? "" : address.getHost());
    if ("https".equalsIgnoreCase(address.getScheme()) || host.matches(LOOPBACK)) return;
    if (protectedHosts.stream().map(Connection::bare).anyMatch(host::equals)) return;
    throw new IllegalArgumentException(
        "the token would reach '" + host + "' without TLS: use https://, or list the host in "
            + "protectedHosts if a proxy or a private line protects it");
  }

  private static String bare(String host) {
    return host.replaceAll("^\\[|\\]$", "").toLowerCase(Locale.ROOT);
  }

  /** What may name a person stays out of the address. */
  HttpRequest.Builder request(Map<String, ?> parameters, String... parts) {
    var request = HttpRequest.newBuilder().header("Authorization", "Bearer " + token);
    var path = new StringJoiner("/");
    for (String part : parts) path.add(escaped(part));
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    parameters.forEach((name, value) -> {
      if (name.matches("about|text")) request.header("yilian-" + name, escaped(value));
      else query.add(escaped(name) + "=" + escaped(value));
    });
    return request.version(HttpClient.Version.HTTP_1_1).uri(URI.create(root + path + query));
  }

  HttpRequest.Builder post(Map<String, ?> fields, String... parts) {
    return request(Map.of(), parts).header("Content-Type", "application/json")
        .POST(json(fields));
  }

  static HttpRequest.BodyPublisher json(Object fields) {
    return BodyPublishers.ofString(new Gson().toJson(sorted(fields)));
  }

  /** Returns the JSON of a success. */
  JsonObject ask(HttpRequest.Builder builder) throws NotProven, Refused, Unanswered {
    return parsed(new String(fetch(builder), UTF_8));
  }

  /** Returns the lines of an answer that does not end. It is not repeated. */
  Lines lines(HttpRequest.Builder builder) throws NotProven, Refused, Unanswered {
    var lines = new Lines();
    var status = new CompletableFuture<Integer>();
    var response = http.sendAsync(builder.build(), head -> {
      status.complete(head.statusCode());
      return BodySubscribers.fromLineSubscriber(lines);
    });
    response.whenComplete((whole, error) -> {
      if (error != null) status.completeExceptionally(error);
    });
    try {
      int code = status.get(Lines.SILENCE_SECONDS, SECONDS);
      if (code == 200) return lines;
      try (lines) {
        if (isAway(code)) throw new IOException("status " + code);
        throw new Refused(code, parsed(lines.next()));
      }
    } catch (ExecutionException | IOException | TimeoutException error) {
      response.cancel(true);
      throw new Unanswered(error);
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
      throw new Unanswered(error);
    }
  }

  /** Returns the body of a success. Repeats only a GET, or what has an idempotency key. */
  byte[] fetch(HttpRequest.Builder builder) throws NotProven, Refused, Unanswered {
    HttpRequest request = builder.build();
    boolean isSafe = request.method().equals("GET") || request.headers().map().containsKey(ONCE);
    for (int attempt = 0; ; attempt++) {
      try {
        if (attempt > 0) Thread.sleep(FIRST_PAUSE_MS << (attempt - 1));
        return exchange(request);
      } catch (IOException error) {
        if (!isSafe || attempt + 1 == ATTEMPTS) throw new Unanswered(error);
      } catch (InterruptedException error) {
        Thread.currentThread().interrupt();
        throw new Unanswered(error);
      }
    }
  }

  private byte[] exchange(HttpRequest request)
      throws IOException, InterruptedException, NotProven, Refused {
    var content = new ByteArrayOutputStream();
    // A request's own timeout would end with the answer's headers.
    var response = http.sendAsync(request, BodyHandlers.ofByteArrayConsumer(chunk -> {
      if (content.size() <= ANSWER_BYTES_MAX) chunk.ifPresent(content::writeBytes);
    }));
    try {
      long sent = request.bodyPublisher().map(body -> body.contentLength()).orElse(0L);
      int status = awaited(response, () -> sent + content.size()).statusCode();
      Fault.TOO_LARGE.unless(content.size() <= ANSWER_BYTES_MAX, "the answer is too large");
      if (isAway(status)) throw new IOException("status " + status);
      if (status != 200) throw new Refused(status, parsed(content.toString(UTF_8)));
      return content.toByteArray();
    } catch (ExecutionException | TimeoutException error) {
      throw new IOException(error);
    } finally {
      response.cancel(true);
    }
  }

  /** Waits for an answer. The bytes that were sent or have arrived buy more time. */
  static <T> T awaited(Future<T> answer, LongSupplier bytes)
      throws ExecutionException, InterruptedException, TimeoutException {
    for (long seconds = 1; ; seconds++) {
      try {
        return answer.get(1, SECONDS);
      } catch (TimeoutException error) {
        if (seconds >= TIMEOUT_SECONDS + bytes.getAsLong() / BYTES_PER_SECOND) throw error;
      }
    }
  }

  static boolean isAway(int status) {
    return status == 408 || status == 429 || status >= 500;
  }

  private static JsonObject parsed(String text) {
    return JsonParser.parseString(text).getAsJsonObject();
  }

  /** A repeated step must have the same bytes, and {@code Map.of} has a new order in each run. */
  private static Object sorted(Object value) {
    if (value instanceof List<?> list) return list.stream().map(Connection::sorted).toList();
    if (!(value instanceof Map<?, ?> map)) return value;
    var fields = new TreeMap<Object, Object>();
    map.forEach((name, field) -> fields.put(name, sorted(field)));
    return fields;
  }

  private static String escaped(Object value) {
    return URLEncoder.encode(value.toString(), UTF_8).replace("+", "%20");
  }
}

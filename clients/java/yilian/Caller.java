package yilian;

import com.google.gson.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Sends the requests of {@link Routes}. A body is a map of fields, the bytes of a file, or null. */
final class Caller {
  private final Connection connection;

  Caller(Connection connection) {
    this.connection = connection;
  }

  /** Without a key of the caller's, a drawn one makes the attempts of one call safe. */
  static String once(String idempotencyKey) {
    return idempotencyKey == null ? UUID.randomUUID().toString() : idempotencyKey;
  }

  JsonObject json(
      String method, String path, String key, Object body, Map<String, ?> parameters, String once)
      throws NotProven, Refused, Unanswered {
    var request = request(method, path, key, body, parameters, once);
    return Desk.wellFormed(() -> connection.ask(request));
  }

  byte[] file(
      String method, String path, String key, Object body, Map<String, ?> parameters, String once)
      throws NotProven, Refused, Unanswered {
    var request = request(method, path, key, body, parameters, once);
    return Desk.wellFormed(() -> connection.fetch(request));
  }

  /** The data of server-sent events. Closing the stream closes its connection. */
  Stream<JsonObject> stream(
      String method, String path, String key, Object body, Map<String, ?> parameters, String once)
      throws NotProven, Refused, Unanswered {
    return Events.follow(connection, path, parameters);
  }

  private HttpRequest.Builder request(
      String method, String path, String key, Object body, Map<String, ?> parameters, String once) {
    String[] parts = Arrays.stream(path.split("/"))
        .map(part -> part.equals("{key}") ? key : part).toArray(String[]::new);
    var request = connection.request(parameters, parts);
    if (once != null) request.header(Connection.ONCE, once);
    if (body == null) return request.method(method, BodyPublishers.noBody());
    if (body instanceof byte[] file) {
      return request.header("Content-Type", "application/octet-stream")
          .method(method, BodyPublishers.ofByteArray(file));
    }
    return request.header("Content-Type", "application/json").method(method, Connection.json(body));
  }
}

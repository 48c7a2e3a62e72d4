package yilian;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Follows a desk's server-sent events, across the desk's restarts (docs/spec/41-desk.md). */
final class Events {
  /** Before each attempt to resume. Together they outlast a restart. */
  private static final long[] PAUSES_MS = {250, 500, 1_000, 2_000, 4_000, 8_000, 8_000, 8_000};

  private final Connection connection;
  private final String path;
  private final Map<String, Object> parameters;
  private String lastId;
  private volatile Lines lines;
  private volatile boolean isClosed;
  private boolean isFirstFrame;
  private int failures;

  private Events(Connection connection, String path, Map<String, ?> given) {
    this.connection = connection;
    this.path = path;
    parameters = new HashMap<>(given);
    lastId = Objects.toString(parameters.remove("lastEventId"), null);
  }

  /** The stream ends only when it is closed, or with {@link StreamEnded}. */
  static Stream<JsonObject> follow(Connection connection, String path, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    var events = new Events(connection, path, parameters);
    Desk.wellFormed(events::connect);
    return Stream.generate(events::next).takeWhile(Objects::nonNull).onClose(events::close);
  }

  private Lines connect() throws NotProven, Refused, Unanswered {
    var request = connection.request(parameters, path);
    if (lastId != null) request.header("Last-Event-ID", lastId);
    isFirstFrame = true;
    lines = connection.lines(request);
    if (isClosed) lines.close();
    return lines;
  }

  private void close() {
    isClosed = true;
    lines.close();
  }

  /** Returns null once the stream is closed. */
  private JsonObject next() {
    try {
      return Desk.wellFormed(this::resumed);
    } catch (NotProven | Refused | Unanswered error) {
      lines.close();
      throw new StreamEnded(error, lastId);
    }
  }

  private JsonObject resumed() throws NotProven, Refused, Unanswered {
    for (boolean isBroken = false; !isClosed; isBroken = true) {
      try {
        if (isBroken) {
          Thread.sleep(PAUSES_MS[failures++]);
          connect();
        }
        return event();
      } catch (IOException | Unanswered error) {
        lines.close();
        if (failures == PAUSES_MS.length) throw new Unanswered(error);
      } catch (InterruptedException error) {
        Thread.currentThread().interrupt();
        throw new Unanswered(error);
      }
    }
    return null;
  }

  private JsonObject event() throws IOException, InterruptedException, Refused {
    while (true) {
      Map<String, String> frame = frame();
      JsonObject data =
          frame.containsKey("data") ? JsonParser.parseString(frame.get("data")).getAsJsonObject() : null;
      if ("problem".equals(frame.get("event"))) {
        var refusal = new Refused(data.get("status").getAsInt(), data);
        if (Connection.isAway(refusal.status)) throw new IOException(refusal);
        throw refusal;
      }
      lastId = frame.getOrDefault("id", lastId);
      // Only at the log's beginning is there no id.
      if (lastId == null) parameters.put("from", 0);
      // A desk that fails at once still sends its first heartbeat.
      if (!isFirstFrame) failures = 0;
      isFirstFrame = false;
      if (data == null) continue;
      data.addProperty("id", lastId);
      return data;
    }
  }

  /** A frame counts only once its empty line has come. */
  private Map<String, String> frame() throws IOException, InterruptedException {
    var frame = new HashMap<String, String>();
    for (String line = lines.next(); !line.isEmpty(); line = lines.next()) {
      String[] parts = line.split(": ?", 2);
      frame.put(parts[0], parts[parts.length - 1]);
    }
    return frame;
  }
}

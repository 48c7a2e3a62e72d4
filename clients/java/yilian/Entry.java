package yilian;

import com.google.gson.JsonObject;

/** An event, read. The details are null if their form is not known; the packet unless one did it. */
public record Entry(
    long sequence, long timeMs, String operation, String actor, JsonObject details,
    JsonObject packet) {

  Entry(Event event, JsonObject details, JsonObject packet) {
    this(event.sequence(), event.timeMs(), event.operation(), event.actor(), details, packet);
  }
}

package yilian;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Reads proven values by the schemas of {@code GET /v1/desk}, into the desk's spelling. */
final class Description {
  private static final Set<String> NUMBERS = Set.of("bool", "uint32", "uint64", "sint64");
  private static final Set<String> TEXTS = Set.of("string", "bytes");
  private static final String ENUMERATED = "-";

  private record Field(int number, String name, String type, boolean isRepeated) {}

  private final Map<String, String> messages = new HashMap<>();
  private final Map<String, Map<Long, Field>> schemas = new HashMap<>();

  /** Empty if the desk's member has none, or the desk does not say. */
  final String region;

  Description(JsonObject document) {
    region = document.get("region") instanceof JsonPrimitive code ? code.getAsString() : "";
    for (JsonElement kind : document.getAsJsonArray("kinds")) {
      messages.put(text(kind, "name"), text(kind, "value"));
    }
    for (var schema : document.getAsJsonObject("schemas").entrySet()) {
      var fields = new TreeMap<Long, Field>();
      for (JsonElement each : schema.getValue().getAsJsonArray()) {
        var field = new Field(
            Integer.parseInt(text(each, "number")), text(each, "name"), text(each, "type"),
            Boolean.parseBoolean(text(each, "repeated")));
        fields.put((long) field.number, field);
      }
      schemas.put(schema.getKey(), fields);
    }
  }

  /** Refuses a field that the schema lacks: leaving one out must not hide it. */
  JsonObject value(String kind, byte[] data) throws NotProven {
    return content(messages.get(kind), data).getAsJsonObject();
  }

  /** Tells whether a claim has all that is proven. A newer desk may know further fields. */
  static boolean agrees(JsonElement proven, JsonElement claimed) {
    if (proven instanceof JsonObject ours && claimed instanceof JsonObject theirs) {
      return ours.keySet().stream().allMatch(name -> agrees(ours.get(name), theirs.get(name)));
    }
    if (proven instanceof JsonArray ours && claimed instanceof JsonArray theirs) {
      return ours.size() == theirs.size()
          && IntStream.range(0, ours.size()).allMatch(at -> agrees(ours.get(at), theirs.get(at)));
    }
    return proven.equals(claimed);
  }

  static String text(JsonElement object, String name) {
    return object.getAsJsonObject().get(name).getAsString();
  }

  private JsonElement content(String type, byte[] data) throws NotProven {
    if (type.equals("string")) return new JsonPrimitive(new String(data, UTF_8));
    if (type.equals("bytes")) return new JsonPrimitive(HexFormat.of().formatHex(data));
    return Reader.decode(data, r -> {
      var message = new JsonObject();
      for (Field field : schemas.get(type).values()) {
        JsonArray values = values(r, field);
        if (field.isRepeated) message.add(field.name, values);
        else if (!values.isEmpty()) message.add(field.name, values.get(values.size() - 1));
        else if (TEXTS.contains(field.type)) message.addProperty(field.name, "");
      }
      return message;
    });
  }

  private JsonArray values(Reader r, Field field) throws NotProven {
    var values = new JsonArray();
    var parts = schemas.getOrDefault(field.type, Map.of()).values().stream();
    if (!NUMBERS.contains(field.type) && parts.noneMatch(part -> part.type.equals(ENUMERATED))) {
      for (byte[] data; (data = r.next(field.number)) != null; ) {
        values.add(content(field.type, data));
      }
    } else if (field.isRepeated) {
      for (long number : r.packed(field.number)) values.add(spelled(field.type, number));
    } else {
      values.add(spelled(field.type, r.uint64(field.number)));
    }
    return values;
  }

  private JsonPrimitive spelled(String type, long number) {
    return switch (type) {
      case "bool" -> new JsonPrimitive(number != 0);
      case "sint64" -> new JsonPrimitive((number >>> 1) ^ -(number & 1));
      case "uint32", "uint64" -> new JsonPrimitive(new BigInteger(Long.toUnsignedString(number)));
      default -> {
        Field known = schemas.get(type).get(number);
        yield new JsonPrimitive(known == null ? Long.toUnsignedString(number) : known.name);
      }
    };
  }
}

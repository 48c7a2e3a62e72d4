package yilian;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Reads proven values and the details of events by their schemas, into the desk's spelling. */
final class Description {
  private static final Set<String> NUMBERS = Set.of("bool", "uint32", "uint64", "sint64");
  private static final Set<String> TEXTS = Set.of("string", "bytes");
  private static final String ENUMERATED = "-";

  private record Field(int number, String name, String type, boolean isRepeated) {}

  private static final JsonObject TABLES =
      JsonParser.parseString(String.join("", Schemas.LINES)).getAsJsonObject();
  static final Description GENERATED = new Description();

  private final Map<String, JsonObject> kinds = new HashMap<>();
  private final Map<String, Map<Long, Field>> schemas = new HashMap<>();

  private Description() {
    TABLES.getAsJsonObject("kinds").asMap()
        .forEach((name, kind) -> kinds.put(name, kind.getAsJsonObject()));
    take(TABLES, each -> {
      JsonArray parts = each.getAsJsonArray();
      return new Field(
          parts.get(0).getAsInt(), parts.get(1).getAsString(), parts.get(2).getAsString(),
          parts.get(3).getAsBoolean());
    });
  }

  /** Reads an answer to {@code GET /v1/desk}. */
  Description(JsonObject answer) {
    for (JsonElement kind : answer.getAsJsonArray("kinds")) {
      kinds.put(text(kind, "name"), kind.getAsJsonObject());
    }
    take(answer, each -> new Field(
        Integer.parseInt(text(each, "number")), text(each, "name"), text(each, "type"),
        Boolean.parseBoolean(text(each, "repeated"))));
  }

  private void take(JsonObject document, Function<JsonElement, Field> read) {
    for (var schema : document.getAsJsonObject("schemas").entrySet()) {
      var fields = new TreeMap<Long, Field>();
      for (JsonElement each : schema.getValue().getAsJsonArray()) {
        Field field = read.apply(each);
        fields.put((long) field.number, field);
      }
      schemas.put(schema.getKey(), fields);
    }
  }

  boolean has(String kind) {
    return kinds.containsKey(kind);
  }

  String namespace(String kind) {
    return has(kind) ? text(kinds.get(kind), "namespace") : kind;
  }

  /** Returns the kind whose records are in a namespace, or null. */
  String kindOf(String namespace) {
    return kinds.keySet().stream().filter(kind -> namespace(kind).equals(namespace))
        .findFirst().orElse(null);
  }

  /** Refuses a field that the schema lacks: leaving one out must not hide it. */
  JsonObject value(String kind, byte[] data) throws NotProven {
    return content(text(kinds.get(kind), "value"), data).getAsJsonObject();
  }

  /** Reads an event's packet and its details (docs/spec/25-records.md, "Reading a trail"). */
  static Entry entry(String kind, Event event) {
    if (!GENERATED.has(kind)) return new Entry(event, null, null);
    JsonObject packet = unlessOther(TABLES.get("packet"), event.details());
    boolean isKnown =
        packet != null && TABLES.getAsJsonArray("messageTypes").contains(packet.get("messageType"));
    // A record's own step has the same first fields, but begins with the record's name.
    if (!isKnown || text(packet, "channel").equals(event.key())) {
      JsonElement own = GENERATED.kinds.get(kind).getAsJsonObject("details").get(event.operation());
      JsonElement type = own == null ? TABLES.get("otherwise") : own;
      return new Entry(event, unlessOther(type, event.details()), null);
    }
    byte[] body = HexFormat.of().parseHex(packet.remove("body").getAsString());
    JsonElement type = TABLES.getAsJsonObject("bodies").get(text(packet, "messageType"));
    return new Entry(event, type == null || body.length == 0 ? null : unlessOther(type, body), packet);
  }

  private static JsonObject unlessOther(JsonElement type, byte[] data) {
    try {
      return GENERATED.content(type.getAsString(), data).getAsJsonObject();
    } catch (NotProven other) {
      return null;
    }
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
    if (type.equals("string")) return new JsonPrimitive(Reader.text(data));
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

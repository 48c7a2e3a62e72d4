import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.lang.reflect.Method;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Scanner;
import java.util.Set;
import java.util.stream.Stream;
import yilian.Desk;
import yilian.NotProven;
import yilian.Refused;
import yilian.Routes;
import yilian.StreamEnded;
import yilian.Unanswered;
import yilian.Verifier;

/** Calls the client as each line of the input says, and prints a line of JSON. Argument: GENESIS */
final class Driver {
  private final HttpClient http = HttpClient.newHttpClient();
  private Desk desk;
  private JsonArray line;

  public static void main(String[] arguments) throws Exception {
    var verifier = new Verifier(Files.readAllBytes(Path.of(arguments[0])));
    JsonSerializer<byte[]> hex =
        (bytes, type, context) -> new JsonPrimitive(HexFormat.of().formatHex(bytes));
    Gson gson = new GsonBuilder().serializeNulls().registerTypeAdapter(byte[].class, hex).create();
    var driver = new Driver();
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      driver.line = gson.fromJson(input.nextLine(), JsonArray.class);
      Object result = driver.call(verifier);
      boolean isShown = System.getenv("ONLY_ERRORS") == null || result instanceof String;
      System.out.println(gson.toJson(isShown ? result : null));
    }
  }

  private Object call(Verifier verifier) {
    try {
      return switch (text(0)) {
        case "record" -> desk.record(text(1), HexFormat.of().parseHex(text(2)), map(3));
        case "show" -> desk.show(text(1), text(2));
        case "trail" -> desk.trail(text(1), text(2));
        case "search" -> desk.search(text(1), map(2), text(3));
        case "step" -> desk.step(text(1), text(2), text(3), map(4), text(5));
        case "open" -> desk.open(text(1), text(2), map(3));
        case "routes" -> Stream.of(Routes.class.getMethods()).map(Method::getName).toList();
        case "route" -> route();
        case "follow" -> follow();
        case "protect" -> {
          var options = new Desk.Options(Duration.ofMinutes(5), null, http, Set.of(text(2)));
          desk = new Desk(text(1), "any", verifier, options);
          yield null;
        }
        default -> {
          var age = Duration.ofSeconds(line.get(3).getAsLong());
          JsonObject description = line.get(4) instanceof JsonObject given ? given : null;
          var options = new Desk.Options(age, description, http);
          desk = line.size() > 5 ? new Desk(text(1), text(2), verifier, options, text(5))
              : new Desk(text(1), text(2), verifier, options);
          yield null;
        }
      };
    } catch (NotProven error) {
      return error.fault();
    } catch (Refused error) {
      return error.status + " " + error.code + " " + error.field;
    } catch (Unanswered error) {
      return "UNANSWERED";
    } catch (IllegalArgumentException error) {
      return "MISUSED";
    }
  }

  private Object follow() throws NotProven, Refused, Unanswered {
    var seen = new ArrayList<Object>();
    try (var events = desk.routes().events(map(1))) {
      events.limit(line.get(2).getAsLong()).forEach(seen::add);
    } catch (StreamEnded ended) {
      if (ended.getCause() instanceof Refused refused) throw refused;
      if (ended.getCause() instanceof NotProven notProven) throw notProven;
      seen.add("UNANSWERED " + ended.lastEventId);
    }
    return seen;
  }

  /** A list of numbers stands for a file, and a stream gives its first event. */
  private Object route() throws NotProven, Refused, Unanswered {
    var values = new Object[line.size() - 2];
    for (int place = 2; place < line.size(); place++) {
      values[place - 2] = line.get(place).isJsonArray() ? new Gson().fromJson(line.get(place), byte[].class)
          : line.get(place).isJsonObject() ? map(place) : text(place);
    }
    Method method = Stream.of(Routes.class.getMethods())
        .filter(one -> one.getName().equals(text(1)) && one.getParameterCount() == values.length)
        .findFirst().orElseThrow();
    try {
      Object result = method.invoke(desk.routes(), values);
      if (!(result instanceof Stream<?> events)) return result;
      try (events) {
        return events.findFirst().orElseThrow();
      }
    } catch (ReflectiveOperationException error) {
      if (error.getCause() instanceof Refused refused) throw refused;
      if (error.getCause() instanceof Unanswered unanswered) throw unanswered;
      throw new IllegalStateException(error);
    }
  }

  private String text(int place) {
    return line.get(place).isJsonNull() ? null : line.get(place).getAsString();
  }

  private Map<String, Object> map(int place) {
    var map = new HashMap<String, Object>();
    line.get(place).getAsJsonObject().asMap().forEach((name, value) -> map.put(
        name, value instanceof JsonPrimitive text && text.isString() ? text.getAsString() : value));
    return map;
  }
}

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Locale.ROOT;

import com.google.gson.GsonBuilder;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import yilian.Fact;
import yilian.Limits;
import yilian.NotProven;
import yilian.Verifier;

/** Answers each line of JSON from check.py with the Java client's verdict. */
final class Judge {
  static final class Question {
    String genesis;
    String bundle;
    Map<String, Integer> limits;
    String[] about;
    String[] earlier;
    boolean legacy;
    boolean names;
    boolean read;
    Map<String, String> compare;
  }

  public static void main(String[] arguments) throws Exception {
    var gson = new GsonBuilder().serializeNulls().create();
    var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line; (line = input.readLine()) != null; ) {
      String verdict = gson.toJson(verdict(gson.fromJson(line, Question.class)));
      System.out.write((verdict + "\n").getBytes(UTF_8));
    }
  }

  private static Map<String, Object> verdict(Question question) throws Exception {
    var given = question.limits;
    var limits = given == null ? Limits.STANDARD
        : new Limits(given.get("bytes"), given.get("items"), given.get("signatures"));
    try {
      var verifier = new Verifier(Base64.getDecoder().decode(question.genesis), limits);
      if (question.read) return read(verifier, question);
      for (String earlier : question.earlier == null ? new String[0] : question.earlier) {
        try {
          verifier.verify(Base64.getDecoder().decode(earlier));
        } catch (NotProven error) {
          // Only the last verdict is asked for.
        }
      }
      byte[] bundle = Base64.getDecoder().decode(question.bundle);
      var proven = question.legacy ? verifier.verifyLegacy(bundle) : verifier.verify(bundle);
      String[] about = question.about;
      return Map.of("proven", plain(about == null ? proven : proven.about(about[0], about[1])));
    } catch (NotProven error) {
      var words = Pattern.compile("_(.)").matcher(error.fault().name().toLowerCase(ROOT));
      String fault = words.replaceAll(word -> word.group(1).toUpperCase(ROOT));
      if (question.read) return Map.of("refused", fault, "reason", error.reason());
      if (!question.names) return Map.of("refused", fault);
      return Map.of("refused", fault, "chain", error.reason().replaceFirst(".* ", ""));
    }
  }

  private static Map<String, Object> read(Verifier verifier, Question question) throws Exception {
    byte[] file = Base64.getDecoder().decode(question.bundle);
    String[] about = question.about;
    var found = about == null ? verifier.records(file)
        : Stream.ofNullable(verifier.record(file, about[0], about[1])).toList();
    if (question.compare != null) {
      byte[] content = Base64.getDecoder().decode(question.compare.get("content"));
      String name = question.compare.get("name");
      String digests = question.compare.get("digests");
      return Map.of("finding", digests == null ? verifier.compare(found.get(0), content, name)
          : verifier.compare(found.get(0), content, name, digests));
    }
    var gson = new GsonBuilder().serializeNulls().create();
    return Map.of("records", found.stream().map(record -> {
      var fields = gson.toJsonTree(record).getAsJsonObject();
      List.of("events", "header", "proof").forEach(fields::remove);
      return fields;
    }).toList());
  }

  private static Object plain(Object thing) throws Exception {
    if (thing instanceof byte[] bytes) return HexFormat.of().formatHex(bytes);
    if (thing instanceof Long number) return Long.toUnsignedString(number);
    if (thing instanceof List<?> list) {
      var elements = new ArrayList<Object>();
      for (Object element : list) elements.add(plain(element));
      return elements;
    }
    if (!(thing instanceof Record)) return thing;
    var fields = new HashMap<String, Object>();
    if (thing instanceof Fact) {
      fields.put("kind", thing.getClass().getSimpleName().replace("Logged", "").toLowerCase(ROOT));
    }
    for (var field : thing.getClass().getRecordComponents()) {
      String name = field.getName().replaceAll("[A-Z]", "_$0").toLowerCase(ROOT);
      fields.put(name, plain(field.getAccessor().invoke(thing)));
    }
    fields.remove("legacy", false);
    return fields;
  }
}

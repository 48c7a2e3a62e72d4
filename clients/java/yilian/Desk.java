package yilian;

import static yilian.Description.text;
import static yilian.Fault.OTHER_ANSWER;
import static yilian.Fault.TOO_OLD;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A client of a desk (docs/guides/desk.md), which threads may share. docs/spec/41-desk.md says
 * what it proves, and what not.
 */
public final class Desk {
  /**
   * The description is a trusted answer to {@code GET /v1/desk}; if null, values are read by this
   * library's schemas.
   * A proxy or a private line protects the protected hosts. Beyond loopback, {@code http://} to any
   * other host throws an {@link IllegalArgumentException}.
   */
  public record Options(
      Duration ageMax, JsonObject description, HttpClient http, Set<String> protectedHosts) {
    /** Without protected hosts. */
    public Options(Duration ageMax, JsonObject description, HttpClient http) {
      this(ageMax, description, http, Set.of());
    }
  }

  /**
   * A proven record. Only a trail has events, oldest first: all of them if complete. The trail has
   * the same events, read. Only an invoice and a claim have money, and only a copy has an origin. A
   * certificate with originals has digests, with which {@link Verifier#compare} compares files.
   * The warnings are its bad news: "ended", "locked" or "checkFailed".
   */
  public record ProvenRecord(
      String key, JsonObject value, List<Event> events, boolean complete, Header header,
      byte[] proof, String kind, List<Entry> trail, Map<String, Long> money, Origin origin,
      String digests, List<String> warnings) {}

  /** Of a copy. What happened to the record later may stand only on that chain. */
  public record Origin(String chain, String channel) {}

  /** Hits of a search. There may be more unless the cursor is null. */
  public record Page(List<ProvenRecord> records, String cursor) {}

  /** What became of a file. With the outcome {@code other}, key and record are null. */
  public record Row(
      String file, String outcome, List<String> notes, String key, ProvenRecord record) {}

  /** A step that was taken now or already, and the record, with its trail unless withheld. */
  public record Step(Receipt receipt, boolean already, ProvenRecord record) {}

  /**
   * An opened file; its type is the ending of its name. Unless proven, it is the desk's word. The
   * name is that in an archive's list of documents, or null.
   */
  public record File(String type, byte[] content, boolean proven, String name) {}

  /** A record or null, the fact that proves it, and the desk's answer. */
  private record Found(ProvenRecord record, Fact fact, JsonObject answer) {}

  /** The desk's answer about a trail, and the log's size from before the request. */
  private record Fetched(JsonObject answer, long seen) {}

  private interface Fit {
    boolean test(Event event) throws NotProven;
  }

  interface Work<T> {
    T run() throws NotProven, Refused, Unanswered;
  }

  private static final int TRAILS_AT_ONCE = 256;
  private static final Set<String> DONE_ALREADY =
      Set.of("invoice.already_posted", "record.already_reader", "record.duplicate");

  private final Connection connection;
  private final Verifier verifier;
  private final Duration ageMax;
  private final Description description;
  private final AtomicLong logSize = new AtomicLong();
  private volatile String region;

  /** Takes states of up to 300 seconds. */
  public Desk(String url, String token, Verifier verifier) {
    this(url, token, verifier, (String) null);
  }

  /** The same, with a region whose province completes a bare number. */
  public Desk(String url, String token, Verifier verifier, String region) {
    this(
        url, token, verifier,
        new Options(Duration.ofSeconds(300), null, HttpClient.newHttpClient()), region);
  }

  /** Asks the desk at an address, as the operator who has this token. */
  public Desk(String url, String token, Verifier verifier, Options options) {
    this(url, token, verifier, options, null);
  }

  /** The region's province completes a bare number; if null, that of the desk's member does. */
  public Desk(String url, String token, Verifier verifier, Options options, String region) {
    boolean isGiven = region != null && !region.isEmpty();
    this.region = isGiven ? region : regionOf(options.description);
    connection = new Connection(url, token, options.http, options.protectedHosts);
    this.verifier = verifier;
    ageMax = options.ageMax;
    description = options.description == null ? null : new Description(options.description);
  }

  /** Returns a method for each route of the desk. Their answers are not proven. */
  public Routes routes() {
    return new Routes(new Caller(connection));
  }

  /** Records a file or a ZIP archive, or lines of JSON if the {@code name} ends in ".jsonl". */
  public List<Row> record(String kind, byte[] file, Map<String, ?> parameters)
      throws NotProven, Refused, Unanswered {
    var request = connection.request(parameters, kind).POST(BodyPublishers.ofByteArray(file))
        .header("Content-Type", "application/octet-stream")
        .header(Connection.ONCE, UUID.randomUUID().toString());
    return wellFormed(() -> {
      JsonObject answer = connection.ask(request);
      var ids = new HashSet<String>();
      answer.getAsJsonArray("receipts").forEach(receipt -> ids.add(text(receipt, "transaction")));
      var rows = new ArrayList<Row>();
      List<JsonElement> records = answer.getAsJsonArray("records").asList();
      for (int start = 0; start < records.size(); start += TRAILS_AT_ONCE) {
        var some = records.subList(start, Math.min(records.size(), start + TRAILS_AT_ONCE));
        List<String> keys = some.stream().filter(row -> !text(row, "outcome").equals("other"))
            .map(row -> text(row, "key")).toList();
        Map<String, Fetched> trails = trails(kind, keys);
        for (JsonElement row : some) rows.add(row(kind, row, ids, trails));
      }
      return rows;
    });
  }

  /** Returns the record, or null if it is proven to be absent. */
  public ProvenRecord show(String kind, String key) throws NotProven, Refused, Unanswered {
    String whole = completed(kind, key);
    var request = connection.request(Map.of(), kind, whole);
    return wellFormed(() -> read(kind, whole, request, Set.of(Fact.Value.class)).record);
  }

  /** Returns the record with its events, or null if it is proven to be absent. */
  public ProvenRecord trail(String kind, String key) throws NotProven, Refused, Unanswered {
    String whole = completed(kind, key);
    var request = connection.request(Map.of(), kind, whole, "trail");
    return wellFormed(() -> read(kind, whole, request, Set.of(Fact.Trail.class)).record);
  }

  /** Returns a page of hits for filters such as "amountFen.min". The first cursor is null. */
  public Page search(String kind, Map<String, ?> filters, String cursor)
      throws NotProven, Refused, Unanswered {
    var parameters = new HashMap<String, Object>(filters);
    if (cursor != null) parameters.put("cursor", cursor);
    var request = connection.request(parameters, kind);
    return wellFormed(() -> {
      long seen = logSize.get();
      JsonObject answer = connection.ask(request);
      var found = new HashMap<String, ProvenRecord>();
      for (JsonElement encoded : answer.getAsJsonArray("proofs")) {
        byte[] proof = unbase64(encoded.getAsString());
        Proven proven = fresh(proof, seen);
        for (Fact fact : proven.facts()) {
          if (fact instanceof Fact.Value value && value.namespace().equals(namespace(kind))) {
            found.put(value.key(), decoded(kind, fact, proven.header(), proof));
          }
        }
      }
      var records = new ArrayList<ProvenRecord>();
      for (JsonElement hit : answer.getAsJsonArray("records")) {
        String key = text(hit, "key");
        OTHER_ANSWER.unless(found.containsKey(key), "'" + key + "' has no proof of its own");
        records.add(compared(found.remove(key), hit));
      }
      return new Page(records, answer.get("cursor").isJsonNull() ? null : text(answer, "cursor"));
    });
  }

  /** Takes a step once, however often it is called with this idempotency key in a week. */
  public Step step(
      String kind, String key, String name, Map<String, ?> fields, String idempotencyKey)
      throws NotProven, Refused, Unanswered {
    if (Routes.WORKFLOWS.contains(kind + "/" + name)) {
      throw new IllegalArgumentException(
          kind + "/" + name + " is a workflow, not a step: call it through routes()");
    }
    String whole = completed(kind, key);
    var request = connection.post(fields, kind, whole, name)
        .header(Connection.ONCE, idempotencyKey);
    return wellFormed(() -> {
      JsonObject answer = connection.ask(request);
      // A repeated request gets the first proof, so this one may have any age.
      List<Fact> facts = verifier.verify(unbase64(text(answer, "proof"))).facts();
      // Over a channel, a packet takes an invoice's step: only the event has the step's name.
      boolean isSent = kind.equals("invoice") && fields.get("channel") != null;
      Receipt receipt = isSent ? receipt(facts, "relay", "send") : receipt(facts, kind, name);
      String id = HexFormat.of().formatHex(receipt.transactionId());
      boolean already = receipt.refusal() != null;
      OTHER_ANSWER.unless(id.equals(text(answer, "transaction")), "it is another receipt");
      OTHER_ANSWER.unless(
          !already || DONE_ALREADY.contains(receipt.refusal().code()), "the step was refused");
      Fit fits = event -> event.callIndex() == receipt.callIndex()
          && (!isSent || (kind + "." + name).equals(sentType(event)));
      Set<String> ids = already ? null : Set.of(id);
      return new Step(receipt, already, written(kind, whole, ids, fits, null));
    });
  }

  /** Opens the files for a "purpose", maybe under an "authorisation", and checks them. */
  public List<File> open(String kind, String key, Map<String, ?> fields)
      throws NotProven, Refused, Unanswered {
    String whole = completed(kind, key);
    var request = connection.post(fields, kind, whole, "open");
    return wellFormed(() -> {
      long seen = logSize.get();
      JsonObject answer = connection.ask(request);
      byte[] proof = unbase64(text(answer, "proof"));
      Proven proven = fresh(proof, seen);
      Fact fact = proven.about(namespace(kind), whole);
      OTHER_ANSWER.unless(!(fact instanceof Fact.Absence), "'" + whole + "' is not on the ledger");
      ProvenRecord record = decoded(kind, fact, proven.header(), proof);
      Object version = fields.get("version");
      List<JsonElement> contents = version == null ? Records.list(record.value, "head", "contents")
          : contents(record, new BigDecimal(version.toString()).longValue());
      return Opened.checked(verifier.suite, record, contents, answer);
    });
  }

  /** Only the trail has the contents of an earlier version, and "listing" may withhold it. */
  private List<JsonElement> contents(ProvenRecord record, long version)
      throws NotProven, Refused, Unanswered {
    if (version != Records.number(record.value, "head", "version")) {
      var request = connection.request(Map.of(), record.kind, record.key, "trail");
      record = read(record.kind, record.key, request, Set.of(Fact.Trail.class, Fact.Value.class)).record;
    }
    return new Originals(record).contents.get(version);
  }

  private String completed(String kind, String key) throws NotProven, Refused, Unanswered {
    String whole = Keys.completed(kind, namespace(kind), key, () -> {
      if (region == null) region = wellFormed(() -> regionOf(describe()));
      return region;
    });
    return Keys.<Refused, Unanswered>filed(kind, whole, name -> {
      var request = connection.request(Map.of(), kind, name);
      return wellFormed(() -> read(kind, name, request, Set.of(Fact.Value.class)).record) != null;
    });
  }

  /** Empty if the desk's member has none, or the desk does not say; null without a description. */
  private static String regionOf(JsonObject description) {
    if (description == null) return null;
    return description.get("region") instanceof JsonPrimitive code ? code.getAsString() : "";
  }

  private JsonObject describe() throws NotProven, Refused, Unanswered {
    return connection.ask(connection.request(Map.of(), "desk"));
  }

  /** The desk is believed only about a kind that this library does not know. */
  private Description described(String kind) throws NotProven, Refused, Unanswered {
    if (description != null) return description;
    return Description.GENERATED.has(kind) ? Description.GENERATED : new Description(describe());
  }

  /** The desk's answers about many trails. Those that it leaves out are asked for singly. */
  private Map<String, Fetched> trails(String kind, List<String> keys) throws NotProven, Unanswered {
    var fetched = new HashMap<String, Fetched>();
    if (keys.size() < 2) return fetched;
    long seen = logSize.get();
    try {
      JsonObject answer = connection.ask(connection.post(Map.of("keys", keys), kind, "trails"));
      for (JsonElement trail : answer.getAsJsonArray("trails")) {
        fetched.put(text(trail, "key"), new Fetched(trail.getAsJsonObject(), seen));
      }
    } catch (Refused refusal) {
      // One record that the member may not see has the whole request refused.
    }
    return fetched;
  }

  private Row row(String kind, JsonElement row, Set<String> ids, Map<String, Fetched> trails)
      throws NotProven, Unanswered {
    String outcome = text(row, "outcome");
    var notes = new ArrayList<String>();
    row.getAsJsonObject().getAsJsonArray("notes").forEach(note -> notes.add(note.getAsString()));
    if (outcome.equals("other")) return new Row(text(row, "file"), outcome, notes, null, null);
    Set<String> writers = outcome.equals("recorded") ? ids : null;
    String key = text(row, "key");
    ProvenRecord record = written(kind, key, writers, event -> true, trails.get(key));
    return new Row(text(row, "file"), outcome, notes, record.key, record);
  }

  /** Other calls may prepare a step in its transaction. */
  private static Receipt receipt(List<Fact> facts, String contract, String method)
      throws NotProven {
    for (Fact fact : facts) {
      if (fact instanceof Fact.LoggedReceipt logged && logged.receipt().contract().equals(contract)
          && logged.receipt().method().equals(method)) {
        return logged.receipt();
      }
    }
    throw new NotProven(OTHER_ANSWER, "the proof has no receipt of this step");
  }

  /** Returns the message type of the packet that an event sent (relay.M11), or null. */
  private static String sentType(Event event) throws NotProven {
    if (!event.operation().equals("send")) return null;
    record Sent(String channel, long sequence, String type, byte[] body) {}
    return Reader.decode(
        event.details(), r -> new Sent(r.text(1), r.uint64(2), r.text(3), r.bytes(4))).type;
  }

  /** Receipts name no record: only an event shows that one of these transactions wrote it. */
  private ProvenRecord written(String kind, String key, Set<String> ids, Fit fits, Fetched fetched)
      throws NotProven, Unanswered {
    try {
      var request = connection.request(Map.of(), kind, key, "trail");
      Set<Class<?>> wanted = Set.of(Fact.Trail.class, Fact.Value.class);
      Found found = fetched == null ? read(kind, key, request, wanted)
          : checked(kind, key, fetched.answer, wanted, fetched.seen);
      ProvenRecord record = found.record;
      OTHER_ANSWER.unless(record != null, "'" + key + "' is not on the ledger");
      if (ids == null) return record;
      List<Event> events = found.fact instanceof Fact.Value value
          ? logged(kind, value, found.answer, ids) : record.events;
      for (Event event : events) {
        String id = HexFormat.of().formatHex(event.transactionId());
        if (ids.contains(id) && fits.test(event)) return record;
      }
      throw new NotProven(OTHER_ANSWER, "the trail of '" + key + "' lacks the transaction");
    } catch (Refused refusal) {
      // The caller would take it for a refusal of what has happened.
      throw new NotProven(OTHER_ANSWER, "the trail is withheld: " + refusal.getMessage());
    }
  }

  /** Proves a value's events one by one, where the safeguard "listing" withholds its trail. */
  private List<Event> logged(String kind, Fact.Value value, JsonObject trail, Set<String> ids)
      throws NotProven, Refused, Unanswered {
    var transactions = new HashSet<String>();
    trail.getAsJsonArray("events").forEach(event -> transactions.add(text(event, "transaction")));
    transactions.retainAll(ids);
    var events = new ArrayList<Event>();
    for (String id : transactions) {
      JsonObject answer = connection.ask(connection.request(Map.of(), "transactions", id));
      if (answer.get("more").getAsBoolean() && named(answer, kind, value.key()).isEmpty()) {
        var only = new TreeMap<>(Map.of("kind", kind, "record", value.key()));
        answer = connection.ask(connection.request(only, "transactions", id));
      }
      for (JsonElement claim : named(answer, kind, value.key())) {
        Fact fact = verifier.verify(unbase64(text(claim, "proof"))).facts().get(0);
        OTHER_ANSWER.unless(fact instanceof Fact.LoggedEvent, "the proof has no event");
        Event event = ((Fact.LoggedEvent) fact).event();
        OTHER_ANSWER.unless(
            event.namespace().equals(value.namespace()) && event.key().equals(value.key()),
            "the event is of another record");
        OTHER_ANSWER.unless(
            Long.compareUnsigned(event.sequence(), value.leaf().sequence()) <= 0,
            "the value is older than its event");
        events.add(event);
      }
    }
    return events;
  }

  private static List<JsonElement> named(JsonObject answer, String kind, String key) {
    return answer.getAsJsonArray("events").asList().stream()
        .filter(claim -> text(claim, "kind").equals(kind) && text(claim, "key").equals(key))
        .toList();
  }

  private Found read(String kind, String key, HttpRequest.Builder request, Set<Class<?>> wanted)
      throws NotProven, Refused, Unanswered {
    long seen = logSize.get();
    JsonObject answer;
    try {
      answer = connection.ask(request);
    } catch (Refused refusal) {
      if (!refusal.code.equals("record.not_found")) throw refusal;
      answer = refusal.answer;
      wanted = Set.of(Fact.Absence.class);
    }
    return checked(kind, key, answer, wanted, seen);
  }

  private Found checked(String kind, String key, JsonObject answer, Set<Class<?>> wanted, long seen)
      throws NotProven, Refused, Unanswered {
    byte[] proof = unbase64(text(answer, "proof"));
    Proven proven = fresh(proof, seen);
    Fact fact = proven.about(namespace(kind), key);
    OTHER_ANSWER.unless(
        wanted.contains(fact.getClass()), "the proof says something else of '" + key + "'");
    if (fact instanceof Fact.Absence) return new Found(null, fact, answer);
    return new Found(compared(decoded(kind, fact, proven.header(), proof), answer), fact, answer);
  }

  /** Takes the log's size from before the request, as answers may overtake each other. */
  private Proven fresh(byte[] proof, long seen) throws NotProven {
    Proven proven = verifier.verify(proof);
    var age = Duration.ofMillis(System.currentTimeMillis() - proven.header().timeMs());
    long size = proven.header().executed().logSize();
    TOO_OLD.unless(age.compareTo(ageMax) <= 0, "the state is " + age.toSeconds() + " s old");
    TOO_OLD.unless(size >= seen, "a newer state was proven before");
    logSize.accumulateAndGet(size, Math::max);
    return proven;
  }

  private ProvenRecord decoded(String kind, Fact fact, Header header, byte[] proof)
      throws NotProven, Refused, Unanswered {
    return Records.read(described(kind), kind, fact, header, new ProofFile(proof, null));
  }

  private static ProvenRecord compared(ProvenRecord record, JsonElement claim) throws NotProven {
    boolean isSame = Description.agrees(record.value, claim.getAsJsonObject().get("value"));
    OTHER_ANSWER.unless(isSame, "'" + record.key + "' has another value in its proof");
    return record;
  }

  /** Not asked of the desk: in another namespace it could prove any record absent. */
  private static String namespace(String kind) {
    return Description.GENERATED.namespace(kind);
  }

  private static byte[] unbase64(String text) {
    return Base64.getDecoder().decode(text);
  }

  static <T> T wellFormed(Work<T> work) throws NotProven, Refused, Unanswered {
    try {
      return work.run();
    } catch (RuntimeException error) {
      // Gson has a different unchecked exception for each way in which a field can be wrong.
      throw new NotProven(Fault.MALFORMED, "this is no answer of a desk: " + error);
    }
  }
}

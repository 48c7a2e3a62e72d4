package yilian;

import static java.nio.charset.StandardCharsets.UTF_8;
import static yilian.Fault.BAD_GENESIS;
import static yilian.Fault.MALFORMED;
import static yilian.Fault.OTHER_KIND;
import static yilian.Fault.TOO_LARGE;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;

/**
 * Verifies the bundles of one chain with nothing but its genesis file (docs/spec/05-proofs.md).
 * It checks each link between epochs only once, and threads may share it.
 */
public final class Verifier {
  private static final int GENESIS_BYTES_MAX = 4 << 20;
  static final int ITEMS_MAX = 65_536;
  private static final int LINKS_MAX = 10_000;

  /** Its parts stay encoded, so that the first bad one ends the work. */
  private record Bundle(byte[] signed, List<byte[]> items, List<byte[]> links) {}

  private final Limits limits;
  final Suite suite;
  private final Epoch first;
  private final Votes votes;
  private final byte[] chainId;
  private final boolean mayBeLegacy;
  private volatile List<Epochs.Link> links = List.of();

  /** Trusts a genesis file, with the standard limits. */
  public Verifier(byte[] genesis) throws NotProven {
    this(genesis, Limits.STANDARD);
  }

  /**
   * Trusts a genesis file, given byte for byte.
   *
   * @throws NotProven for any other file
   */
  public Verifier(byte[] genesis, Limits limits) throws NotProven {
    this.limits = limits;
    BAD_GENESIS.unless(genesis.length <= GENESIS_BYTES_MAX, "the file is too large");
    var validators = new ArrayList<Epoch.Validator>();
    try {
      JsonObject document = JsonParser.parseString(new String(genesis, UTF_8)).getAsJsonObject();
      String due = document.has("predecessor") ? "2" : "1";
      boolean isKnown = document.get("format").getAsString().equals(due);
      BAD_GENESIS.unless(isKnown, "the format is not " + due);
      boolean namesRules = document.get("settings") instanceof JsonObject settings
          && (settings.has("rules_version") || settings.has("rulesVersion"));
      mayBeLegacy = due.equals("1") && !document.has("registers") && !namesRules;
      suite = Suite.named(document.get("suite").getAsString());
      for (JsonElement record : document.getAsJsonArray("validators")) {
        validators.add(validator(record.getAsJsonObject()));
      }
    } catch (RuntimeException error) {
      // Gson has a different unchecked exception for each way in which a field can be wrong.
      throw new NotProven(BAD_GENESIS, "the file is not a genesis document");
    }
    try {
      first = Epoch.of(suite, 0, validators, 0);
    } catch (NotProven error) {
      throw new NotProven(BAD_GENESIS, error.reason());
    }
    chainId = suite.hash(Domain.GENESIS, genesis);
    votes = new Votes(suite);
  }

  /** Returns the hash of the genesis file. */
  public byte[] chainId() {
    return chainId.clone();
  }

  /**
   * Returns what a bundle or a certificate (PDF) proves (P8).
   *
   * @throws NotProven if any part of it fails
   */
  public Proven verify(byte[] bytes) throws NotProven {
    return verify(bytes, false);
  }

  /** The same, only for a chain that you know to run the programs of commit 4ac7929 (P11). */
  public Proven verifyLegacy(byte[] bytes) throws NotProven {
    BAD_GENESIS.unless(mayBeLegacy, "it is of a later release");
    return verify(bytes, true);
  }

  /** Verifies a bundle or a certificate, and reads each record that it proves. */
  public List<Desk.ProvenRecord> records(byte[] file) throws NotProven {
    ProofFile proof = ProofFile.unpacked(file, limits.bytes());
    return records(verify(proof.bundle()), proof);
  }

  /** The same for the record that you asked for; null if it is proven to be absent. */
  public Desk.ProvenRecord record(byte[] file, String kind, String key) throws NotProven {
    ProofFile proof = ProofFile.unpacked(file, limits.bytes());
    Proven proven = verify(proof.bundle());
    var found = new HashMap<String, Desk.ProvenRecord>();
    for (Desk.ProvenRecord record : records(proven, proof)) {
      if (record.kind().equals(kind)) found.put(record.key(), record);
    }
    String namespace = Description.GENERATED.namespace(kind);
    String written = Keys.withoutKind(kind, namespace, key);
    String name = Keys.filed(kind, written, found::containsKey);
    if (found.containsKey(name)) return found.get(name);
    // A number that may be an identity number can have either name.
    for (String absent : List.of(name, Keys.filed(kind, written, other -> !other.equals(written)))) {
      boolean isAbsent = proven.about(namespace, absent) instanceof Fact.Absence;
      OTHER_KIND.unless(isAbsent, "'" + kind + "' is no kind of record");
    }
    return null;
  }

  /**
   * Says whether a file is one of the record's, in any version, by what its certificate with
   * originals discloses. Unless the name is empty, swapped documents are found too.
   */
  public Finding compare(Desk.ProvenRecord record, byte[] content, String name) {
    return compare(record, content, name, record.digests());
  }

  /** The same by the text of {@code archive show --digests}, or by a blinding in hexadecimal. */
  public Finding compare(Desk.ProvenRecord record, byte[] content, String name, String digests) {
    if (digests == null || Records.list(record.value(), "head", "contents").isEmpty()) {
      return new Finding("notComparable", List.of(), null, false);
    }
    return new Originals(record).compare(suite, content, name, digests);
  }

  private static List<Desk.ProvenRecord> records(Proven proven, ProofFile file) throws NotProven {
    OTHER_KIND.unless(!proven.legacy(), "this proof is of commit 4ac7929: `verify` gives its bytes");
    var records = new ArrayList<Desk.ProvenRecord>();
    for (Fact fact : proven.facts()) {
      if (!(fact instanceof Fact.OfAsset asset) || fact instanceof Fact.Absence) continue;
      String kind = Description.GENERATED.kindOf(asset.namespace());
      if (kind == null) continue;
      records.add(Records.read(Description.GENERATED, kind, fact, proven.header(), file));
    }
    return records;
  }

  private Proven verify(byte[] bytes, boolean legacy) throws NotProven {
    ProofFile file = ProofFile.unpacked(bytes, limits.bytes());
    try {
      return prove(file.bundle(), legacy);
    } catch (NotProven error) {
      file.refuseOtherKind();
      throw error;
    }
  }

  private Proven prove(byte[] bytes, boolean legacy) throws NotProven {
    TOO_LARGE.unless(bytes.length <= limits.bytes(), "the bundle has " + bytes.length + " bytes");
    Bundle bundle = Reader.decode(bytes, this::readBundle);
    MALFORMED.unless(!bundle.items.isEmpty(), "the bundle proves nothing");
    var epochs = new Epochs(suite, chainId, first, limits.signatures(), votes);
    List<Epochs.Link> followed = epochs.followAll(bundle.links, links);
    if (followed.size() >= links.size()) links = followed;
    Header header = epochs.prove(List.of(Reader.decode(bundle.signed, epochs::readSigned)));
    MALFORMED.unless(header.epoch() == epochs.newest(), "the links lead beyond the header");
    return new Items(suite, epochs, header, legacy).proveInAnyFormat(bundle.items);
  }

  private Bundle readBundle(Reader r) throws NotProven {
    MALFORMED.unless(r.uint32(1) == 1, "this is not a bundle of format 1");
    int most = Math.min(limits.items(), ITEMS_MAX);
    return new Bundle(r.bytes(2), r.list(3, most, TOO_LARGE), r.list(4, LINKS_MAX, MALFORMED));
  }

  private static Epoch.Validator validator(JsonObject record) {
    // Protobuf's JSON allows both spellings and both alphabets, with or without padding.
    String key = record.get(record.has("signing_key") ? "signing_key" : "signingKey").getAsString();
    return new Epoch.Validator(
        record.get("name").getAsString(),
        Base64.getDecoder().decode(key.replace('-', '+').replace('_', '/')));
  }
}

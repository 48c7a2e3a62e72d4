package yilian;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static yilian.Fault.OTHER_KIND;
import static yilian.Fault.TOO_LARGE;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file's bundle, and the lines with which a certificate compares originals, or null. */
record ProofFile(byte[] bundle, String digests) {
  /** What the pages and the font of a certificate add to its bundle, at most. */
  private static final long PAGES_BYTES_MAX = 8 << 20;
  private static final Pattern OBJECT =
      Pattern.compile("(\\d+) 0 obj\n(<<.*?>>)\n(?:stream|endobj)\n", Pattern.DOTALL);
  private static final Pattern LENGTH = Pattern.compile("/Length (\\d{1,9}) >>$");
  private static final Pattern NAMED =
      Pattern.compile("<< /Type /Filespec /F \\(([\\w.]+)\\)[^<]*<< /F (\\d+) 0 R");
  private static final Pattern TRAILER =
      Pattern.compile("xref\n[0-9fn \n]*trailer\n<<[^\n]*>>\nstartxref\n\\d+\n%%EOF\\s*");
  private static final String END_OF_STREAM = "\nendstream\nendobj\n";
  private static final String EVIDENCE_START = "\u0080\1\1\u008a\1";

  static ProofFile unpacked(byte[] file, int bytesMax) throws NotProven {
    if (!beginsWith(file, "%PDF-")) return new ProofFile(file, null);
    boolean isSmall = file.length <= bytesMax + PAGES_BYTES_MAX;
    TOO_LARGE.unless(isSmall, "the certificate has " + file.length + " bytes");
    Map<String, String> attached = attachments(new String(file, ISO_8859_1));
    OTHER_KIND.unless(
        attached.containsKey("proof.bundle"),
        "this PDF file is no certificate as it was issued: `yilian verify` also reads one that "
            + "another program saved");
    return new ProofFile(
        attached.get("proof.bundle").getBytes(ISO_8859_1),
        attached.getOrDefault("digests.txt", attached.get("blindings.txt")));
  }

  /** Throws for a proof that is no bundle. */
  void refuseOtherKind() throws NotProven {
    refuse("a foreign chain's evidence", beginsWith(bundle, EVIDENCE_START));
    refuse("a packet's proof", is(r -> r.uint64(1) != 0 && !r.text(2).isEmpty() && r.uint64(3) != 0
        && r.bytes(4).length > 0 && r.bytes(5).length > 0));
    refuse("an audit export", is(r -> r.bytes(1).length > 0 && r.bytes(2).length > 0));
  }

  private static void refuse(String kind, boolean isOfKind) throws NotProven {
    OTHER_KIND.unless(!isOfKind, "this is " + kind + ": check it with `yilian verify`");
  }

  private boolean is(Reader.Read<Boolean> hasAllParts) {
    try {
      return Reader.decode(bundle, hasAllParts);
    } catch (NotProven other) {
      return false;
    }
  }

  private static boolean beginsWith(byte[] file, String start) {
    return Arrays.equals(Arrays.copyOf(file, start.length()), start.getBytes(ISO_8859_1));
  }

  /** Goes from object to object: a search would also find what users wrote into the proof. */
  private static Map<String, String> attachments(String pdf) {
    var streams = new HashMap<String, String>();
    var files = new HashMap<String, String>();
    Matcher object = OBJECT.matcher(pdf);
    int place = Math.max(0, pdf.indexOf("1 0 obj\n"));
    while (place < pdf.length() && object.region(place, pdf.length()).lookingAt()) {
      place = object.end();
      Matcher length = LENGTH.matcher(object.group(2));
      Matcher named = NAMED.matcher(object.group(2));
      if (length.find()) {
        int end = Math.min(pdf.length(), place + Integer.parseInt(length.group(1)));
        streams.put(object.group(1), pdf.substring(place, end));
        place = end + END_OF_STREAM.length();
      } else if (named.lookingAt()) {
        files.put(named.group(1), streams.getOrDefault(named.group(2), ""));
      }
    }
    // Another program's additions may replace an attachment.
    return TRAILER.matcher(pdf.substring(Math.min(place, pdf.length()))).matches() ? files : Map.of();
  }
}

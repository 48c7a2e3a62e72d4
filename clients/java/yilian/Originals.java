package yilian;

import static yilian.Description.text;
import static yilian.Records.list;
import static yilian.Records.number;

import com.google.gson.JsonElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares files with the versions of a proven record (docs/spec/30-archives.md, F7). */
final class Originals {
  /** By version. */
  final TreeMap<Long, List<JsonElement>> contents = new TreeMap<>();
  private final boolean hasAllVersions;

  Originals(Desk.ProvenRecord record) {
    JsonElement head = record.value().get("head");
    List<Entry> trail = record.trail();
    int start = trail.stream().map(Entry::operation).toList().lastIndexOf("put");
    for (Entry entry : trail.subList(Math.max(0, start), trail.size())) {
      JsonElement draft = Records.part(entry.details(), "draft");
      if (draft == null || !entry.operation().matches("put|update")) continue;
      long former = entry.operation().equals("put") ? number(head, "after") : number(draft, "version");
      contents.put(former + 1, list(draft, "contents"));
    }
    boolean isWhole = start >= 0 || (record.complete() && contents.isEmpty());
    hasAllVersions = number(head, "version") <= number(head, "after") + 1
        || (isWhole && record.origin() == null);
    long newest = contents.isEmpty() ? number(head, "version") : contents.lastKey();
    contents.put(newest, list(head, "contents"));
  }

  Finding compare(Suite suite, byte[] content, String name, String digests) {
    List<String[]> lines = Version.linesOf(digests);
    List<String[]> named = lines.stream().filter(words -> words.length > 1).toList();
    // A line of another commitment is of a version that came after the proof.
    Set<String> known = contents.values().stream().flatMap(List::stream)
        .map(one -> text(one, "commitment")).collect(Collectors.toSet());
    boolean isCovered = hasAllVersions && named.stream().allMatch(words -> known.contains(words[0]));
    var numbers = new ArrayList<Long>();
    String document = null;
    boolean isRightlyNamed = false;
    boolean isNameTaken = false;
    for (long number : contents.keySet()) {
      // Bare blindings are those of the newest version.
      var version =
          new Version(suite, contents.get(number), number == contents.lastKey() ? lines : named);
      isCovered &= version.isCovered;
      List<String> names = version.names(content);
      if (names.isEmpty() && !version.commitsTo(content)) continue;
      numbers.add(number);
      List<String> own = namedSo(name, names);
      document = (own.isEmpty() ? names : own).stream().findFirst().orElse(null);
      isRightlyNamed |= !own.isEmpty();
      isNameTaken |= !namedSo(name, version.documents()).isEmpty();
    }
    if (numbers.isEmpty()) {
      return new Finding(isCovered ? "foreign" : "notComparable", numbers, null, false);
    }
    boolean isNewest = numbers.contains(contents.lastKey());
    boolean isMisnamed = document != null && !document.isEmpty() && isNameTaken && !isRightlyNamed;
    return new Finding(isMisnamed ? "misnamed" : "original", numbers, document, isNewest);
  }

  private static List<String> namedSo(String name, List<String> paths) {
    return paths.stream().filter(path -> fileName(path).equals(fileName(name))).toList();
  }

  private static String fileName(String path) {
    return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
  }
}

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import yilian.Desk;
import yilian.Verifier;

/** Records an invoice at a desk, and proves it. Arguments: URL TOKEN-FILE GENESIS INVOICE */
final class QuickStart {
  public static void main(String[] arguments) throws Exception {
    var verifier = new Verifier(Files.readAllBytes(Path.of(arguments[2])));
    var desk = new Desk(arguments[0], Files.readString(Path.of(arguments[1])).strip(), verifier);
    for (var row : desk.record("invoice", Files.readAllBytes(Path.of(arguments[3])), Map.of())) {
      if (row.record() == null) continue;
      Files.write(Path.of("proof.bundle"), row.record().proof());
      var fen = row.record().value().getAsJsonObject("facts").get("amountFen");
      System.out.println("proven " + row.key() + " " + fen);
    }
  }
}

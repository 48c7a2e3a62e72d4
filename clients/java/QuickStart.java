import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import yilian.Desk;
import yilian.Fields;
import yilian.Verifier;

/**
 * Makes a claim at a desk, or records an invoice, and proves it.
 * Arguments: URL TOKEN-FILE GENESIS (--claim NUMBER | INVOICE)
 * The claim is that of docs/guides/desk.md, which also prepares a network for it.
 */
final class QuickStart {
  /** Zhou Wei, escaped because Java 17 reads a source file in the locale's encoding. */
  private static final String PATIENT = "\u5468\u4f1f";

  public static void main(String[] arguments) throws Exception {
    var verifier = new Verifier(Files.readAllBytes(Path.of(arguments[2])));
    String token = Files.readString(Path.of(arguments[1])).strip();
    var desk = new Desk(arguments[0], token, verifier, "460000");
    if (arguments[3].equals("--claim")) makeClaim(desk, arguments[4]);
    else recordInvoice(desk, Path.of(arguments[3]));
  }

  private static void makeClaim(Desk desk, String number) throws Exception {
    String key = "460000:" + number;
    var application = new Fields.ClaimCalculate()
        .applicant(new Fields.ClaimCalculateApplicant()
            .name(PATIENT).identityNumber("460106201101199865"))
        .region("460100")
        .insurance("310")
        .invoices(List.of("46060125:3361672518"))
        .payee(new Fields.ClaimCalculatePayee().name(PATIENT).account("6217000010012345678"));
    var answer = desk.routes().claimCalculate(key, application);
    if (answer.has("problem")) throw new IllegalStateException(answer.get("problem").toString());
    long fen = answer.getAsJsonObject("calculation").get("grantedFen").getAsLong();
    desk.routes().claimMake(key, new Fields.ClaimMake(application).grantedFen(fen));

    // The patient knows only the number. The region given to `Desk` completes it.
    var claim = desk.show("claim", number);
    if (claim == null) throw new IllegalStateException(key + " is not on the ledger");
    Files.write(Path.of("proof.bundle"), claim.proof());
    String status = claim.value().get("status").getAsString();
    var facts = claim.value().getAsJsonObject("facts");
    var granted = facts.getAsJsonObject("assessment").get("grantedFen");
    System.out.println("proven " + claim.key() + " " + status + " " + granted);
  }

  private static void recordInvoice(Desk desk, Path file) throws Exception {
    for (var row : desk.record("invoice", Files.readAllBytes(file), Map.of())) {
      if (row.record() == null) continue;
      Files.write(Path.of("proof.bundle"), row.record().proof());
      var fen = row.record().value().getAsJsonObject("facts").get("amountFen");
      System.out.println("proven " + row.key() + " " + fen);
    }
  }
}

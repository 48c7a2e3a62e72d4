import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import yilian.Event;
import yilian.Fact;
import yilian.NotProven;
import yilian.Verifier;

/** Prints the proven history of an invoice. Arguments: GENESIS BUNDLE CODE:NUMBER */
final class Example {
  public static void main(String[] arguments) throws IOException, NotProven {
    Path genesis = Path.of(arguments[0]);
    Path bundle = Path.of(arguments[1]);
    String invoice = arguments[2];
    var verifier = new Verifier(Files.readAllBytes(genesis));
    Fact fact = verifier.verify(Files.readAllBytes(bundle)).about("invoice", invoice);
    if (!(fact instanceof Fact.Trail trail && trail.complete())) {
      throw new IllegalArgumentException("the bundle has no complete history");
    }
    for (Event event : trail.events()) {
      System.out.println(event.sequence() + " " + event.operation() + " " + event.actor());
    }
  }
}

import java.util.List;
import java.util.Map;
import yilian.Fields;
import yilian.Routes;

/** Only the marked lines do not compile. */
final class Typed {
  static void calls(Routes routes) throws Exception {
    routes.claimMake("460000:1", Map.of("grantedFen", 1));
    routes.claimMake("460000:1", new Fields.ClaimMake().grantedFen(1));
    routes.fundPick("460000:1", new Fields.FundPick().claims(List.of("460000:1")));
    new Fields.ClaimMake().grantedFen("1"); // wrong
    new Fields.ClaimDecide().reson(""); // wrong
    new Fields.ClaimCalculate().applicant(new Fields.ClaimCalculatePayee()); // wrong
  }
}

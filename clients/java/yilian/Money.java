package yilian;

import static yilian.Description.text;
import static yilian.Records.flag;
import static yilian.Records.list;
import static yilian.Records.number;

import com.google.gson.JsonObject;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The money of an invoice or a claim, in fen. The conformance cases hold it to `yilian verify`. */
final class Money {
  private Money() {}

  /** Returns null for a record of another kind. */
  static Map<String, Long> of(String kind, JsonObject value) {
    if (kind.equals("invoice")) return Collections.unmodifiableMap(ofInvoice(value));
    return kind.equals("claim") ? Collections.unmodifiableMap(ofClaim(value)) : null;
  }

  /** All sources speak of one payment at the hospital, so the largest counts. */
  private static long fundsFen(JsonObject invoice) {
    long pooled = number(invoice, "facts", "settled", "pooledFen");
    long linked = number(invoice, "link", "pooledFen") + number(invoice, "link", "otherFundsFen");
    long largest = Collections.max(List.of(
        pooled != 0 ? pooled : number(invoice, "link", "pooledFen"),
        Math.max(0, pooled) + number(invoice, "otherFundsFen"),
        flag(invoice, "link", "reserved") ? linked : 0,
        number(invoice, "upload", "pooledFen") + number(invoice, "upload", "otherFundsFen"),
        number(invoice, "bill", "fundFen"),
        number(invoice, "typed", "copyFundsFen")));
    return Math.max(0, Math.min(largest, number(invoice, "facts", "amountFen")));
  }

  static boolean hasEnded(JsonObject invoice) {
    long amount = number(invoice, "facts", "amountFen");
    boolean isRed = amount < 0 || (amount == 0 && !text(invoice, "relatedNumber").isEmpty());
    boolean hasEndedAtOrigin = invoice.has("use")
        && (flag(invoice, "use", "annulled") || !text(invoice.get("use"), "redNumber").isEmpty());
    return !text(invoice, "status").equals("RECORDED") || isRed || hasEndedAtOrigin
        || flag(invoice, "link", "ended");
  }

  private static Map<String, Long> ofInvoice(JsonObject invoice) {
    long amount = number(invoice, "facts", "amountFen");
    long funds = fundsFen(invoice);
    long here = list(invoice, "postings").stream().mapToLong(one -> number(one, "amountFen")).sum();
    // A copy also knows the postings at its origin. One of them may be the funds' share.
    long share = number(invoice, "postedShare", "fen");
    long atOrigin = Math.max(number(invoice, "use", "postedFen"), share) - share;
    long reimbursed = Math.max(here, atOrigin);
    boolean hasEnded = hasEnded(invoice);
    boolean hasNoRoom =
        invoice.has("typed") && invoice.has("bill") && number(invoice, "bill", "limitFen") == 0;
    boolean isClosed = hasEnded || hasNoRoom || flag(invoice, "awaitsReport");
    long remaining = isClosed ? 0 : Math.max(0, amount - funds - reimbursed);
    boolean isUnknown = flag(invoice, "lacksShare") && !hasEnded;
    var money = new LinkedHashMap<String, Long>();
    money.put("amountFen", amount);
    money.put("fundsFen", isUnknown ? null : funds);
    money.put("reimbursedFen", reimbursed);
    money.put("remainingFen", isUnknown ? null : remaining);
    return money;
  }

  private static Map<String, Long> ofClaim(JsonObject claim) {
    long assessed = number(claim, "facts", "assessment", "grantedFen");
    String status = text(claim, "status");
    boolean isPaid = List.of("PAID", "RECOVERED").contains(status);
    boolean isGranted = isPaid || List.of("APPROVED", "PAYING").contains(status);
    int payments = list(claim, "overpaid").size() + (isPaid ? 1 : 0);
    var money = new LinkedHashMap<String, Long>();
    money.put("askedFen", number(claim, "facts", "askedFen"));
    money.put("grantedFen", isGranted ? assessed : 0);
    money.put("paidFen", assessed * payments);
    return money;
  }
}

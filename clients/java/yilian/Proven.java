package yilian;

import java.util.List;

/**
 * Facts that hold in the state that the header names as executed. Every long is unsigned.
 * With {@code legacy}, values and details are in the schemas of commit 4ac7929.
 */
public record Proven(Header header, List<Fact> facts, boolean legacy) {
  public Proven(Header header, List<Fact> facts) {
    this(header, facts, false);
  }

  /**
   * Returns the first fact about an asset (P7).
   *
   * @throws NotProven if the bundle is about other assets
   */
  public Fact.OfAsset about(String namespace, String key) throws NotProven {
    for (Fact fact : facts) {
      if (fact instanceof Fact.OfAsset named
          && named.namespace().equals(namespace) && named.key().equals(key)) {
        return named;
      }
    }
    throw new NotProven(
        Fault.OTHER_ANSWER, "the bundle says nothing about '" + namespace + "/" + key + "'");
  }
}

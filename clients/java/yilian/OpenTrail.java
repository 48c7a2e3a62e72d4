package yilian;

import static yilian.Fault.BROKEN_TRAIL;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** A trail that pages may continue. It grows backwards, as each event names the one before (P4). */
final class OpenTrail {
  private record Hashed(Event event, byte[] digest) {}

  private final Suite suite;
  private final Fact.Value current;
  private final String asset;
  private final Deque<Event> events = new ArrayDeque<>();

  /** Reads the rest of a TrailProof whose value is proven. */
  OpenTrail(Suite suite, Fact.Value current, Reader r) throws NotProven {
    this.suite = suite;
    this.current = current;
    asset = "'" + current.namespace() + "/" + current.key() + "'";
    takePage(r, 2);
    long earlier = r.uint64(3);
    long count = earlier + events.size();
    String name = "the trail of " + asset;
    BROKEN_TRAIL.unless(Long.compareUnsigned(count, earlier) > 0, name + " has too many events");
    BROKEN_TRAIL.unless(count - 1 == current.leaf().sequence(), name + " has another length");
    boolean isSame = Arrays.equals(events.getLast().valueDigest(), current.leaf().valueDigest());
    BROKEN_TRAIL.unless(isSame, name + " has another value");
  }

  /** Takes the events in a field, which come right before the known ones. */
  OpenTrail takePage(Reader r, int number) throws NotProven {
    var page = new ArrayList<Hashed>();
    for (byte[] encoded; (encoded = r.next(number)) != null; ) {
      Event event = Reader.decodeRecord(encoded, Event::read);
      page.add(new Hashed(event, suite.hash(Domain.EVENT, encoded)));
    }
    BROKEN_TRAIL.unless(!page.isEmpty(), "a page has no events");
    for (int index = page.size() - 1; index >= 0; index--) {
      take(page.get(index).event, page.get(index).digest);
    }
    return this;
  }

  Fact.Trail finish() {
    return new Fact.Trail(current, List.copyOf(events), events.getFirst().sequence() == 0);
  }

  private void take(Event event, byte[] digest) throws NotProven {
    long sequence = current.leaf().sequence() - events.size();
    byte[] named = events.isEmpty() ? current.leaf().head() : events.getFirst().previous();
    String name = "event " + Long.toUnsignedString(sequence) + " of " + asset;
    BROKEN_TRAIL.unless(Arrays.equals(digest, named), name + " is not the one on the ledger");
    boolean isInNamespace = event.namespace().equals(current.namespace());
    BROKEN_TRAIL.unless(isInNamespace, name + " has another namespace");
    BROKEN_TRAIL.unless(event.key().equals(current.key()), name + " has another key");
    BROKEN_TRAIL.unless(event.sequence() == sequence, name + " has another sequence");
    boolean namesNone = Arrays.equals(event.previous(), Items.ZERO);
    BROKEN_TRAIL.unless(sequence != 0 || namesNone, name + " names one before it");
    events.addFirst(event);
  }
}

package yilian;

import static java.lang.Long.compareUnsigned;
import static yilian.Fault.BROKEN_LINK;
import static yilian.Fault.CONTRADICTION;
import static yilian.Fault.NOT_LINKED;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Proves headers by the epochs that the links of one bundle lead to (P1, P9, P10). */
final class Epochs {
  /** A header of this chain with its certificate, which may be null; not yet verified. */
  record Signed(Header header, Certificate certificate) {}

  /** A link that was proven, with the epoch that it leads to. */
  record Link(byte[] encoded, Header last, Epoch epoch, int signatures) {}

  private static final int EXECUTION_LAG_MAX = 8;

  private final Suite suite;
  private final Votes signed;
  private final byte[] chainId;
  private final List<Epoch> epochs = new ArrayList<>();
  private final List<Header> lastHeaders = new ArrayList<>();
  private int signaturesLeft;

  Epochs(Suite suite, byte[] chainId, Epoch first, int signaturesMax, Votes signed) {
    this.signed = signed;
    this.suite = suite;
    this.chainId = chainId;
    epochs.add(first);
    signaturesLeft = signaturesMax;
  }

  int newest() {
    return lastHeaders.size();
  }

  Signed readSigned(Reader r) throws NotProven {
    Header header = r.message(1, h -> Header.read(h, suite, chainId));
    return new Signed(header, r.optional(2, Certificate::read));
  }

  /** Follows encoded links. As far as they repeat the known ones, they are only counted. */
  List<Link> followAll(List<byte[]> links, List<Link> known) throws NotProven {
    var followed = new ArrayList<Link>();
    for (Link link : known) {
      if (newest() == links.size() || !Arrays.equals(link.encoded, links.get(newest()))) break;
      count(link.signatures);
      epochs.add(link.epoch);
      lastHeaders.add(link.last);
      followed.add(link);
    }
    for (byte[] encoded : links.subList(newest(), links.size())) {
      int left = signaturesLeft;
      Epoch next = Reader.decode(encoded, this::follow);
      followed.add(new Link(encoded, lastHeaders.get(newest() - 1), next, left - signaturesLeft));
    }
    return followed;
  }

  /** Reads an EpochLink, and trusts the epoch that it leads to (P10). */
  Epoch follow(Reader r) throws NotProven {
    Signed last = r.message(1, this::readSigned);
    Header header = last.header;
    var validators =
        r.messages(2, Epoch.VALIDATORS_MAX, v -> new Epoch.Validator(v.text(1), v.bytes(2)));
    Epoch epoch = epochs.get(newest());
    Epoch next = Epoch.of(suite, newest() + 1, validators, header.height());
    String link = "link " + newest();
    BROKEN_LINK.unless(header.epoch() == newest(), link + " is of another epoch");
    boolean isTheirs = Arrays.equals(header.validatorSet(), epoch.hash());
    BROKEN_LINK.unless(isTheirs, link + " is of other validators");
    BROKEN_LINK.unless(isAbove(header, epoch.after()), link + " lies before its epoch");
    // The hash covers the epoch's number, so this also shows that the header ends its epoch.
    boolean leadsOn = Arrays.equals(header.nextValidatorSet(), next.hash());
    BROKEN_LINK.unless(leadsOn, link + " names other successors");
    checkVotes(header, last.certificate, epoch, BROKEN_LINK);
    epochs.add(next);
    lastHeaders.add(header);
    return next;
  }

  /** Proves consecutive headers by the last one's certificate; returns the first (P1, P9). */
  Header prove(List<Signed> list) throws NotProven {
    for (int index = 0; index < list.size(); index++) {
      Header header = list.get(index).header;
      Certificate certificate = list.get(index).certificate;
      Epoch epoch = epochOf(header);
      if (certificate != null || header.endsEpoch() || index == list.size() - 1) {
        checkVotes(header, certificate, epoch, Fault.NOT_FINALISED);
      }
      if (index > 0) {
        Header parent = list.get(index - 1).header;
        String reason = header.name() + " does not follow from the one before";
        NOT_LINKED.unless(header.height() - 1 == parent.height(), reason);
        NOT_LINKED.unless(Arrays.equals(header.parent(), parent.hash()), reason);
        NOT_LINKED.unless(Arrays.equals(header.validatorSet(), parent.nextValidatorSet()), reason);
      }
    }
    return list.get(0).header;
  }

  private Epoch epochOf(Header header) throws NotProven {
    String name = header.name();
    boolean isKnown = compareUnsigned(header.epoch(), newest()) <= 0;
    Fault.UNKNOWN_EPOCH.unless(isKnown, "no link leads to the epoch of " + name);
    int number = (int) header.epoch();
    Epoch epoch = epochs.get(number);
    boolean isTheirs = Arrays.equals(header.validatorSet(), epoch.hash());
    Fault.OTHER_VALIDATORS.unless(isTheirs, name + " names other validators than its epoch");
    CONTRADICTION.unless(isAbove(header, epoch.after()), name + " lies before its epoch");
    Header last = number < newest() ? lastHeaders.get(number) : null;
    if (last != null && !Arrays.equals(header.hash(), last.hash())) {
      CONTRADICTION.unless(isAbove(last, header.height()), name + " is too late");
      CONTRADICTION.unless(!header.endsEpoch(), name + " is not the last of its epoch");
    }
    long executed = header.executed().height();
    CONTRADICTION.unless(isAbove(header, executed), name + " names a state that is not below it");
    boolean isRecent = compareUnsigned(header.height() - executed, EXECUTION_LAG_MAX) <= 0;
    CONTRADICTION.unless(isRecent, name + " names a state too far below it");
    return epoch;
  }

  private void checkVotes(Header header, Certificate votes, Epoch epoch, Fault fault)
      throws NotProven {
    String name = "the certificate of " + header.name();
    fault.unless(votes != null, name + " is missing");
    fault.unless(Arrays.equals(votes.block(), header.hash()), name + " is for another header");
    fault.unless(votes.epoch() == header.epoch(), name + " is of another epoch");
    // A block may be proposed again, and become final in a later view.
    boolean isInTime = compareUnsigned(votes.view(), header.view()) >= 0;
    fault.unless(isInTime, name + " is of an earlier view");
    int count = votes.signers().length;
    int quorum = epoch.quorum();
    fault.unless(count >= quorum, name + " has " + count + " of " + quorum + " votes");
    count(count);
    byte[] statement = votes.statement(chainId);
    for (int index = 0; index < count; index++) {
      int signer = votes.signers()[index];
      fault.unless(signer < epoch.validators().size(), name + " has the unknown signer " + signer);
      byte[] key = epoch.validators().get(signer).key();
      boolean isSigned = signed.isSigned(key, statement, votes.signatures().get(index));
      fault.unless(isSigned, name + " has a wrong signature of signer " + signer);
    }
  }

  private void count(int signatures) throws NotProven {
    signaturesLeft -= signatures;
    Fault.TOO_LARGE.unless(signaturesLeft >= 0, "the bundle has too many signatures");
  }

  private static boolean isAbove(Header header, long height) {
    return compareUnsigned(header.height(), height) > 0;
  }
}

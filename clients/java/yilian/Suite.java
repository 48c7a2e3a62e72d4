package yilian;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import org.bouncycastle.crypto.CipherParameters;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SM3Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithID;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.crypto.signers.SM2Signer;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** The three suites, from Bouncy Castle (docs/spec/01-encoding.md). */
enum Suite {
  SM(1), INTL(2), NIST(3);

  private static final byte[] SM2_ID = "1234567812345678".getBytes(US_ASCII);

  final int number;

  Suite(int number) {
    this.number = number;
  }

  static Suite named(String name) throws NotProven {
    return switch (name) {
      case "sm" -> SM;
      case "intl" -> INTL;
      case "nist" -> NIST;
      default -> throw new NotProven(Fault.BAD_GENESIS, "the suite is unknown");
    };
  }

  byte[] hash(Domain domain, byte[]... parts) {
    Digest digest = newDigest();
    digest.update(domain.tag);
    for (byte[] part : parts) digest.update(part, 0, part.length);
    return finish(digest);
  }

  byte[] hashOfNothing() {
    return finish(newDigest());
  }

  byte[] digest(byte[] message) {
    Digest digest = newDigest();
    digest.update(message, 0, message.length);
    return finish(digest);
  }

  /** docs/spec/10-sealing.md, C2. */
  byte[] commitment(byte[] blinding, int schema, byte[] content) {
    var mac = new HMac(newDigest());
    byte[] start = ByteBuffer.allocate(6).put(Domain.SEALING.tag).put((byte) 1).putInt(schema).array();
    mac.init(new KeyParameter(blinding));
    mac.update(start, 0, start.length);
    mac.update(content, 0, content.length);
    byte[] commitment = new byte[mac.getMacSize()];
    mac.doFinal(commitment, 0);
    return commitment;
  }

  boolean isKey(byte[] key) {
    if (this == INTL) return key.length == 32 && beginsWithPrimeOrder(key);
    if (key.length != 65 || key[0] != 4) return false;
    try {
      load(key);
      return true;
    } catch (IllegalArgumentException offCurve) {
      return false;
    }
  }

  boolean isSigned(byte[] key, byte[] message, byte[] signature) {
    if (this == INTL && !beginsWithPrimeOrder(signature)) return false;
    Signer signer = switch (this) {
      case SM -> new SM2Signer(PlainDSAEncoding.INSTANCE);
      case INTL -> new Ed25519Signer();
      case NIST -> new DSADigestSigner(new ECDSASigner(), newDigest(), PlainDSAEncoding.INSTANCE);
    };
    signer.init(false, load(key));
    signer.update(message, 0, message.length);
    return signer.verifySignature(signature);
  }

  /** Nodes take only points of prime order; Bouncy Castle's signer takes more. */
  private static boolean beginsWithPrimeOrder(byte[] bytes) {
    return Ed25519.validatePublicKeyFull(bytes, 0);
  }

  private CipherParameters load(byte[] key) {
    return switch (this) {
      case SM -> new ParametersWithID(point("sm2p256v1", key), SM2_ID);
      case INTL -> new Ed25519PublicKeyParameters(key);
      case NIST -> point("secp256r1", key);
    };
  }

  private static ECPublicKeyParameters point(String curve, byte[] key) {
    var domain = new ECDomainParameters(CustomNamedCurves.getByName(curve));
    return new ECPublicKeyParameters(domain.getCurve().decodePoint(key), domain);
  }

  private Digest newDigest() {
    return this == SM ? new SM3Digest() : new SHA256Digest();
  }

  private static byte[] finish(Digest digest) {
    byte[] hash = new byte[32];
    digest.doFinal(hash, 0);
    return hash;
  }
}

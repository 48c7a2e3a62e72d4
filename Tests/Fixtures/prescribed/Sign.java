// Makes the files beside it: two seals, and their signatures over the Header and the EInvoiceData of
// ../signed/sm2.xml. Run it in this folder, with Debian's libbcpkix-java:
//   java -cp /usr/share/java/bcprov.jar:/usr/share/java/bcutil.jar:/usr/share/java/bcpkix.jar Sign.java
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Security;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.cms.CMSObjectIdentifiers;
import org.bouncycastle.asn1.cms.ContentInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.cms.CMSProcessableByteArray;
import org.bouncycastle.cms.CMSSignedDataGenerator;
import org.bouncycastle.cms.jcajce.JcaSimpleSignerInfoGeneratorBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

public class Sign {
  private static final String GMT0010 = "1.2.156.10197.6.1.4.2.";

  public static void main(String[] arguments) throws Exception {
    Security.addProvider(new BouncyCastleProvider());
    String text = Files.readString(Path.of("../signed/sm2.xml"));
    String last = "</EInvoiceData>";
    String signed = text.substring(text.indexOf("<Header>"), text.indexOf(last) + last.length());
    KeyPairGenerator sm2 = KeyPairGenerator.getInstance("EC", "BC");
    sm2.initialize(new ECGenParameterSpec("sm2p256v1"));
    KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA", "BC");
    rsa.initialize(2048);
    byte[] content = signed.getBytes(StandardCharsets.UTF_8);
    write("sm2", "SM3withSM2", sm2.generateKeyPair(), content);
    write("rsa", "SHA256withRSA", rsa.generateKeyPair(), content);
  }

  private static void write(String name, String algorithm, KeyPair keys, byte[] content) throws Exception {
    X500Name subject = new X500Name("CN=Example seal " + name);
    Date from = Date.from(Instant.parse("2020-01-01T00:00:00Z"));
    Date until = Date.from(Instant.parse("2049-01-01T00:00:00Z"));
    X509CertificateHolder seal =
        new JcaX509v3CertificateBuilder(subject, BigInteger.valueOf(0x99), from, until, subject, keys.getPublic())
            .build(new JcaContentSignerBuilder(algorithm).setProvider("BC").build(keys.getPrivate()));
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(seal.getEncoded());
    Files.writeString(
        Path.of("seal-" + name + ".pem"), "-----BEGIN CERTIFICATE-----\n" + lines + "\n-----END CERTIFICATE-----\n");

    Signature plain = Signature.getInstance(algorithm, "BC");
    plain.initSign(keys.getPrivate());
    plain.update(content);
    Files.write(Path.of(name + "-plain.der"), plain.sign());

    for (String form : name.equals("sm2") ? new String[] {"pkcs7", "gmt0010"} : new String[] {"pkcs7"}) {
      boolean isNational = form.equals("gmt0010");
      ASN1ObjectIdentifier data = isNational ? new ASN1ObjectIdentifier(GMT0010 + 1) : CMSObjectIdentifiers.data;
      ASN1ObjectIdentifier whole = isNational ? new ASN1ObjectIdentifier(GMT0010 + 2) : CMSObjectIdentifiers.signedData;
      for (String suffix : new String[] {"", "-attributes"}) {
        CMSSignedDataGenerator generator = new CMSSignedDataGenerator();
        generator.addCertificate(seal);
        generator.addSignerInfoGenerator(
            new JcaSimpleSignerInfoGeneratorBuilder()
                .setProvider("BC")
                .setDirectSignature(suffix.isEmpty())
                .build(algorithm, keys.getPrivate(), seal));
        ContentInfo made = generator.generate(new CMSProcessableByteArray(data, content), false).toASN1Structure();
        Files.write(Path.of(name + "-" + form + suffix + ".der"), new ContentInfo(whole, made.getContent()).getEncoded("DER"));
      }
    }
  }
}

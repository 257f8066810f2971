package invalid.configguardian;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * The contents of the PEM files for a private CA and a client certificate. It is compared by value,
 * so that a rotation of the files can be noticed.
 */
record Tls(Optional<String> ca, Optional<String> certificate, Optional<String> key) {
  private static final Pattern PRIVATE_KEY =
      Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END");
  private static final int DER_SEQUENCE = 0x30;
  private static final int DER_OCTET_STRING = 0x04;

  /** The paths of the PEM files. */
  record PemFiles(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
    Tls read() throws IOException {
      return new Tls(readText(ca), readText(certificate), readText(key));
    }

    private static Optional<String> readText(Optional<Path> file) throws IOException {
      return file.isEmpty()
          ? Optional.empty()
          : Optional.of(Files.readString(file.get(), ISO_8859_1));
    }
  }

  /** Trusts no server. It saves a client of plain HTTP the time to load the JVM's CAs. */
  static SSLContext unusedContext() throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[0], new TrustManager[0], null);
    return context;
  }

  boolean isEmpty() {
    return ca.isEmpty() && certificate.isEmpty();
  }

  SSLContext toContext() throws GeneralSecurityException, IOException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        certificate.isEmpty() ? null : keyManagers(), ca.isEmpty() ? null : trustManagers(), null);
    return context;
  }

  private TrustManager[] trustManagers() throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (Certificate authority : parseCertificates(ca.orElseThrow(), "CG_CA")) {
      store.setCertificateEntry("ca-" + store.size(), authority);
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  private KeyManager[] keyManagers() throws GeneralSecurityException, IOException {
    Certificate[] chain = parseCertificates(certificate.orElseThrow(), "CG_CERT");
    PrivateKey privateKey = parsePrivateKey(key.orElseThrow(), chain[0].getPublicKey());
    // The store exists only in memory, but its format requires a password.
    char[] password = UUID.randomUUID().toString().toCharArray();
    KeyStore store = emptyStore();
    store.setKeyEntry("client", privateKey, password, chain);
    var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, password);
    return factory.getKeyManagers();
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  /** Skips other blocks, because one file may hold both the certificate and its key. */
  private static Certificate[] parseCertificates(String pem, String variable)
      throws GeneralSecurityException {
    Matcher block =
        Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----").matcher(pem);
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<Certificate> certificates = new ArrayList<>();
    while (block.find()) {
      certificates.add(
          factory.generateCertificate(
              new ByteArrayInputStream(block.group().getBytes(ISO_8859_1))));
    }
    if (certificates.isEmpty()) {
      throw new GeneralSecurityException(
          "the file of " + variable + " has no certificate in PEM format");
    }
    return certificates.toArray(Certificate[]::new);
  }

  static PrivateKey parsePrivateKey(String pem, PublicKey publicKey)
      throws GeneralSecurityException {
    Matcher block = PRIVATE_KEY.matcher(pem);
    if (!block.find()) {
      throw new GeneralSecurityException(
          "the file of CG_CERT_KEY has no unencrypted key in PEM format. Convert it with openssl pkcs8 -topk8 -nocrypt");
    }
    byte[] encoded;
    try {
      encoded = Base64.getMimeDecoder().decode(block.group(2));
    } catch (IllegalArgumentException e) {
      throw new GeneralSecurityException("the key in the file of CG_CERT_KEY is damaged", e);
    }
    boolean isPkcs8 = block.group(1) == null;
    var specification = new PKCS8EncodedKeySpec(isPkcs8 ? encoded : toPkcs8(encoded, publicKey));
    return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(specification);
  }

  /**
   * The JDK loads only PKCS#8, which wraps a PKCS#1 or SEC 1 key with the identifier of its
   * algorithm (RFC 5208). The encoded public key begins with the same identifier.
   */
  private static byte[] toPkcs8(byte[] key, PublicKey publicKey) {
    ByteBuffer publicKeyInfo = ByteBuffer.wrap(publicKey.getEncoded());
    readDerHeader(publicKeyInfo);
    byte[] algorithm = new byte[readDerHeader(publicKeyInfo)];
    publicKeyInfo.get(algorithm);

    ByteArrayOutputStream fields = new ByteArrayOutputStream();
    byte[] versionZero = {0x02, 0x01, 0x00};
    fields.writeBytes(versionZero);
    fields.writeBytes(toDer(DER_SEQUENCE, algorithm));
    fields.writeBytes(toDer(DER_OCTET_STRING, key));
    return toDer(DER_SEQUENCE, fields.toByteArray());
  }

  /** Skips the tag of a DER value, and returns the length of its content. */
  private static int readDerHeader(ByteBuffer der) {
    der.get();
    int firstByte = Byte.toUnsignedInt(der.get());
    if (firstByte < 0x80) {
      return firstByte;
    }
    byte[] length = new byte[firstByte - 0x80];
    der.get(length);
    return new BigInteger(1, length).intValue();
  }

  private static byte[] toDer(int tag, byte[] content) {
    ByteArrayOutputStream der = new ByteArrayOutputStream();
    der.write(tag);
    if (content.length > 0xff) {
      der.write(0x82);
      der.write(content.length >> 8);
    } else if (content.length >= 0x80) {
      der.write(0x81);
    }
    der.write(content.length);
    der.writeBytes(content);
    return der.toByteArray();
  }

  /** Omits the private key. */
  @Override
  public String toString() {
    return "Tls";
  }
}

package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import invalid.configguardian.testing.FakeNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "rsa:2048, '', BEGIN PRIVATE KEY, SHA256withRSA",
    "rsa:2048, -traditional, BEGIN RSA PRIVATE KEY, SHA256withRSA",
    "ec -pkeyopt ec_paramgen_curve:P-256, -traditional, BEGIN EC PRIVATE KEY, SHA256withECDSA",
    "ec -pkeyopt ec_paramgen_curve:P-521, -traditional, BEGIN EC PRIVATE KEY, SHA256withECDSA",
    "ed25519, '', BEGIN PRIVATE KEY, Ed25519"
  })
  void loadsTheKeysThatOpensslWrites(String keyType, String format, String label, String algorithm)
      throws Exception {
    String key = createKey(keyType, format);
    Certificate certificate =
        CertificateFactory.getInstance("X.509")
            .generateCertificate(
                new ByteArrayInputStream(Files.readAllBytes(folder.resolve("cert.pem"))));
    assertThat(key).contains(label);

    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(Tls.parsePrivateKey(key, certificate.getPublicKey()));
    signature.update((byte) 1);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    signature.update((byte) 1);
    assertThat(signature.verify(signed)).isTrue();

    Optional<String> oneFile = Optional.of(key + Files.readString(folder.resolve("cert.pem")));
    assertThat(new Tls(oneFile, oneFile, oneFile).toContext()).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-aes128 -passout pass:test", "-aes128 -passout pass:test -traditional"})
  void saysHowToConvertAnEncryptedKey(String format) throws Exception {
    createKey("ec -pkeyopt ec_paramgen_curve:P-256", format);
    Consumer<Options> configure =
        options ->
            options
                .urls("https://127.0.0.1:1")
                .apiKey(FakeNode.API_KEY)
                .app("shop")
                .clientCertificate(folder.resolve("cert.pem"), folder.resolve("key.pem"));

    assertThatThrownBy(() -> Guardian.connect(configure))
        .hasMessageContaining("openssl pkcs8 -topk8 -nocrypt");
  }

  private String createKey(String keyType, String format) throws Exception {
    runOpenssl("req -x509 -nodes -subj /CN=shop -out cert.pem -keyout new.pem -newkey " + keyType);
    runOpenssl("pkey -in new.pem -out key.pem " + format);
    return Files.readString(folder.resolve("key.pem"));
  }

  private void runOpenssl(String arguments) throws InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(("openssl " + arguments).strip().split(" ", -1));
    try {
      Process process = builder.directory(folder.toFile()).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.waitFor()).as(output).isZero();
    } catch (IOException e) {
      assertThat(System.getenv("CI")).as("CI needs openssl: %s", e.getMessage()).isNull();
      abort("openssl is not installed: " + e.getMessage());
    }
  }
}

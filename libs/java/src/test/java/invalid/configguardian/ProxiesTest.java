package invalid.configguardian;

import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.testing.RecordingLogger;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxiesTest {
  @ParameterizedTest
  @CsvSource({
    "http://cg.example.com, '', true",
    "http://cg.example.com, 'other.test, .example.com', false",
    "http://cg.example.com, ample.com, true",
    "http://cg.example.com, *, false",
    "http://cg.example.com, example.com:80, false",
    "http://cg.example.com:8080, example.com:80, true",
    "http://10.1.2.3, 10.0.0.0/8, false",
    "http://10.1.2.3, 10.1.2.4/31, true",
    "http://[fd00::1]:8080, fd00::/8, false",
    "http://127.0.0.2, '', false",
    "http://localhost, '', false",
    "https://cg.example.com, '', false"
  })
  void appliesHttpProxyUnlessTheNodeIsExcepted(String node, String noProxy, boolean usesProxy) {
    Map<String, String> variables = Map.of("HTTP_PROXY", "proxy.test:3128", "NO_PROXY", noProxy);
    Log log = new Log(new RecordingLogger());
    Proxies proxies =
        new Proxies(Optional.empty(), name -> Optional.ofNullable(variables.get(name)), log);

    assertThat(proxies.find(URI.create(node)).isPresent()).isEqualTo(usesProxy);
  }
}

package invalid.configguardian.spring;

import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.Integration.Use;
import invalid.configguardian.testing.FakeNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/** A holder that restarts gets its candidate before it creates any bean. */
class StartedCandidateTest {
  record Retry(int maxAttempts) {}

  @ConfigurationProperties("client")
  record Client(Retry retry, List<String> urls, Map<String, Integer> limits) {}

  @EnableConfigurationProperties(Client.class)
  record Application(Client client, @Value("${hosts:none}") String hosts) {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "client.retry.max-attempts": 1     | "client.retry.max-attempts": 2  | STARTUP
          "other": 1                         | "other": 2, "hosts": "a"        | STARTUP
          "client.urls": ["a", "b"]          | "client.urls": ["a"]            | STARTUP
          "client.limits": {"a": 1, "b": 1}  | "client.limits": {"a": 1}       | STARTUP
          "client.retry.max-atempts": 1      | "client.retry.max-atemps": 2    | UNREAD
          "hosts": "a"                       | "hosts": "a", "other": 2        | UNREAD
          "hosts": ["a"]                     | "hosts": ["b"]                  | UNREAD
          "hosts": ["a", "b"]                | "hosts": ["a"]                  | UNREAD
          "client.limits.hidden": 1          | "client.limits.hidden": 2       | UNREAD
          """)
  void countsAsUsedOnlyIfAChangedPropertyWasRead(String published, String candidate, Use use) {
    try (FakeNode node = new FakeNode(Map.of("shop", "{" + published + "}"))) {
      node.offer(Map.of("shop", "{" + candidate + "}"));
      String[] arguments = {
        "--spring.application.name=shop",
        "--spring.config.import=guardian:" + node.url(),
        "--cg.api-key=" + FakeNode.API_KEY,
        "--cg.wait=1m",
        "--client.limits.hidden=0"
      };
      try (ConfigurableApplicationContext context =
          TestApplication.application(Application.class).run(arguments)) {
        ConfigUsage usage = context.getBean(GuardianLifecycle.class).usage().orElseThrow();
        assertThat(usage.uses()).containsEntry("shop", use);
      }
    }
  }
}

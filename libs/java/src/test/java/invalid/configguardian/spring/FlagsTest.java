package invalid.configguardian.spring;

import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.Guardian;
import org.junit.jupiter.api.Test;

class FlagsTest {
  static class Application {}

  @Test
  void theBeanEvaluatesFlagsOfAConfigThatIsNotImported() {
    try (TestApplication application = TestApplication.start(Application.class, "{}")) {
      application.set("flags", "{'beta': {'$flag': {'enabled': true, 'allow': ['acme']}}}");
      Guardian guardian = application.bean(Guardian.class);
      assertThat(guardian.isEnabled("flags/beta", "acme")).isTrue();
      assertThat(guardian.isEnabled("flags/beta", "other")).isFalse();
    }
  }
}

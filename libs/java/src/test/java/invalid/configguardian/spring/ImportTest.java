package invalid.configguardian.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import invalid.configguardian.testing.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** In the properties of these tests, a space separates lines, and DEV and PROD stand for URLs. */
class ImportTest {
  static class Application {}

  private final FakeNode development = new FakeNode(Map.of("shop", "{\"text\": \"development\"}"));
  private final FakeNode production = new FakeNode(Map.of("shop", "{\"text\": \"production\"}"));
  @TempDir Path folder;

  @AfterEach
  void closeNodes() {
    development.close();
    production.close();
  }

  private List<String> linesOf(String properties) {
    String text = properties.replace("DEV", development.url()).replace("PROD", production.url());
    return text.isEmpty()
        ? List.of()
        : List.of(text.replace("import=", "spring.config.import=").split(" "));
  }

  private String startAndRead(String base, String profile, String arguments) throws IOException {
    String common = "spring.application.name=shop cg.api-key=" + FakeNode.API_KEY;
    Files.write(folder.resolve("application.properties"), linesOf(common + " " + base));
    Files.write(folder.resolve("application-prod.properties"), linesOf(profile));
    List<String> all = new ArrayList<>(linesOf(arguments));
    all.add("--spring.config.location=" + folder + "/");
    all.add("--spring.profiles.active=prod");
    try (ConfigurableApplicationContext context =
        TestApplication.application(Application.class).run(all.toArray(String[]::new))) {
      return context.getEnvironment().getProperty("text");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''                                    | ''                          | --import=guardian:PROD",
        "cg.url=PROD                           | ''                          | --import=guardian: --cg.app=web",
        "import=optional:guardian:             | ''                          | --import=guardian:PROD",
        "import=guardian:DEV                   | import=guardian:DEV         | --import=guardian:PROD",
        "import=optional:guardian: cg.url=DEV  | import=guardian: cg.url=DEV | --cg.url=PROD",
        "''                                    | import=guardian:PROD        | ''",
        "cg.url=DEV                            | import=guardian: cg.url=PROD | ''",
        "import=guardian: cg.url=PROD,PROD     | ''                          | --cg.instance=${random.uuid}"
      })
  void readsTheApplicationsConfigFromTheNodeWithTheHighestPrecedence(
      String base, String profile, String arguments) throws IOException {
    assertThat(startAndRead(base, profile, arguments)).isEqualTo("production");
    assertThat(development.streamCount()).isZero();
  }

  @Test
  void activatesTheProfilesOfAConfigIfTheImportIsAnArgument() throws IOException {
    production.publish(Map.of("shop", "{\"spring.profiles.include\": \"eu\"}"));
    Files.writeString(folder.resolve("application-eu.properties"), "place=Europe");
    production.publish(Map.of("shop-eu", "{\"text\": \"${place}\"}"));

    assertThat(startAndRead("", "", "--import=guardian:PROD")).isEqualTo("Europe");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "import=optional:guardian:            | import=guardian:PROD          | changes cg.url,",
        "import=optional:guardian:            | cg.url=PROD                   | changes cg.url,",
        "import=optional:guardian: cg.url=DEV | cg.url=PROD                   | changes cg.url,",
        "import=guardian:DEV                  | import=guardian:PROD          | changes cg.url,",
        "import=guardian:DEV #--- spring.config.activate.on-profile=prod import=guardian:PROD | '' | changes cg.url,",
        "import=guardian:PROD                 | cg.api-key=cfg_other          | changes cg.api-key,",
        "import=guardian:PROD                 | spring.application.name=other | changes cg.app,",
        "import=guardian:                     | cg.url=PROD                   | loaded too late",
        "import=optional:guardian:            | import=guardian:              | is required"
      })
  void failsIfAProfileChangesTheConnectionAfterTheImport(
      String base, String profile, String reason) {
    assertThatThrownBy(() -> startAndRead(base, profile, ""))
        .hasMessageContaining(reason)
        .hasMessageNotContaining("cfg_");
  }

  @Test
  void ignoresTheSettingsOfAProfileIfThereIsNoNode() throws IOException {
    String profile = "spring.application.name=other text=local";
    assertThat(startAndRead("import=optional:guardian:", profile, "")).isEqualTo("local");
  }

  @ParameterizedTest
  @ValueSource(strings = {"import=guardian:DEV,PROD", "import=guardian:DEV,guardian:PROD"})
  void explainsHowToListSeveralNodes(String property) {
    assertThatThrownBy(() -> startAndRead(property, "", "")).hasMessageContaining("in cg.url");
    assertThatThrownBy(() -> startAndRead("", "", "--" + property))
        .hasMessageContaining("in cg.url");
  }
}

package invalid.configguardian.spring;

import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.internal.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MetadataTest {
  private static final Pattern PROPERTY = Pattern.compile("\"(cg(\\.[a-z-]+)+)\"");

  @Test
  void describesEveryPropertyThatTheStarterReads() throws IOException {
    Set<String> used = new HashSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        PROPERTY.matcher(Files.readString(file)).results().forEach(it -> used.add(it.group(1)));
      }
    }
    Path metadata = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
    List<Json> described = Json.parse(Files.readString(metadata)).get("properties").asList();

    assertThat(used).contains("cg.url");
    assertThat(described).extracting(it -> it.get("name").asString()).containsAll(used);
  }
}

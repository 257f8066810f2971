package invalid.configguardian.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import invalid.configguardian.internal.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The nodes' Spring protocol passes the same vectors. */
class SharedVectorsTest {
  private static final Path VECTORS = Path.of("../protocols/src/spring/vectors.json");

  @TestFactory
  Stream<DynamicTest> flattensAsTheNodesDo() throws IOException {
    return testsOf(
        "properties",
        vector -> {
          Map<String, Json> actual = new LinkedHashMap<>();
          FlatProperties.of(text(vector.get("content")))
              .forEach((name, value) -> actual.put(name, toJson(value)));
          assertThat(new Json.Obj(actual)).hasToString(text(vector.get("properties")));
        });
  }

  @TestFactory
  Stream<DynamicTest> selectsTheSourcesThatTheNodesServe() throws IOException {
    return testsOf(
        "sources",
        vector -> {
          Map<String, String> texts = new HashMap<>();
          fields(vector.get("configs")).forEach((key, json) -> texts.put(key, json.toString()));
          List<String> actual =
              new ConfigSelection(strings(vector.get("names")), new PropertyValues(texts))
                  .sourcesFor(strings(vector.get("profiles"))).stream()
                      .filter(source -> texts.containsKey(source.key()))
                      .map(it -> it.key() + (it.condition() == null ? "" : " if " + it.condition()))
                      .toList();
          assertThat(actual).isEqualTo(strings(vector.get("sources")));
        });
  }

  private static Stream<DynamicTest> testsOf(String kind, Consumer<Map<String, Json>> check)
      throws IOException {
    Json.Arr vectors = (Json.Arr) fields(Json.parse(Files.readString(VECTORS))).get(kind);
    return vectors.items().stream()
        .map(SharedVectorsTest::fields)
        .map(vector -> dynamicTest(text(vector.get("title")), () -> check.accept(vector)));
  }

  private static Json toJson(Object value) {
    return value instanceof String string ? new Json.Str(string) : Json.parse(value.toString());
  }

  private static Map<String, Json> fields(Json object) {
    return ((Json.Obj) object).fields();
  }

  private static String text(Json string) {
    return ((Json.Str) string).value();
  }

  private static List<String> strings(Json array) {
    return ((Json.Arr) array).items().stream().map(SharedVectorsTest::text).toList();
  }
}

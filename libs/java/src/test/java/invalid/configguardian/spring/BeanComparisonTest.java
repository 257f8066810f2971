package invalid.configguardian.spring;

import static invalid.configguardian.spring.BeanComparison.haveSameValues;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.util.MimeType;
import org.springframework.util.unit.DataSize;

class BeanComparisonTest {
  static class Box {
    Object content;

    Box(Object content) {
      this.content = content;
    }
  }

  static Stream<IntFunction<Object>> values() {
    return Stream.of(
        n -> "text " + n,
        n -> Duration.ofSeconds(n),
        n -> DataSize.ofBytes(n),
        n -> Pattern.compile("a{" + n + "}"),
        n -> new int[] {n},
        n -> n == 1 ? Thread.State.NEW : Thread.State.BLOCKED,
        n -> Optional.of(new Box(n)),
        n -> new ArrayList<>(List.of(new Box(n))),
        n -> new HashMap<>(Map.of("key", new Box(n))),
        n -> new HashMap<>(Map.of(n, "value")),
        n -> n == 1 ? List.of("a") : List.of("a", "a"),
        n -> n == 1 ? "a" : null);
  }

  @ParameterizedTest
  @MethodSource("values")
  void comparesAFieldByItsContent(IntFunction<Object> value) {
    assertThat(haveSameValues(new Box(value.apply(1)), new Box(value.apply(1)))).isTrue();
    assertThat(haveSameValues(new Box(value.apply(1)), new Box(value.apply(2)))).isFalse();
  }

  @Test
  void endsOnACycle() {
    Box first = new Box(null);
    Box second = new Box(null);
    first.content = first;
    second.content = second;

    assertThat(haveSameValues(first, second)).isTrue();
  }

  @Test
  void ignoresWhatAValueOfSpringHasCached() {
    MimeType used = new MimeType("text", "plain");
    assertThat(used).hasToString("text/plain");

    assertThat(haveSameValues(used, new MimeType("text", "plain"))).isTrue();
  }

  @Test
  void takesObjectsAsDifferentIfItCannotSeeTheirValues() {
    assertThat(haveSameValues(new Box(new Object()), new Box(new Object()))).isFalse();
  }
}

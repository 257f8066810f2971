package invalid.configguardian.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
  @Test
  void keepsTheTextOfNumbersAndTheOrderOfFields() {
    String text = "{\"z\":[1.10,-0,1E+400,9007199254740993],\"a\":{},\"t\":[true,false,null,[]]}";

    assertThat(Json.parse(" " + text.replace(",", " ,\n"))).hasToString(text);
  }

  @Test
  void writesOnlyTheEscapesThatJsonRequires() {
    Json parsed = Json.parse("\"\\u00e9\\/\\ud83d\\ude00\\b\\f\\n\\r\\t\\\"\\\\\\u001F\\ud800\"");

    assertThat(parsed).hasToString("\"é/😀\\b\\f\\n\\r\\t\\\"\\\\\\u001f\\ud800\"");
  }

  @Test
  void keepsTheExactTextOfAContentInAMessage() {
    String content = "{\"content\": \"\\u00e9\"}";

    assertThat(JsonParser.parseMessage("{\"content\": " + content + " }").get("content").asString())
        .isEqualTo(content);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "01",
        "1.",
        "+1",
        "[1,]",
        "[,1]",
        "[1 2]",
        "{\"a\"}",
        "{a:1}",
        "\"a",
        "\"\\x0041\"",
        "\"\\u12\"",
        "\"\t\"",
        "nul",
        "1 // a"
      })
  void rejectsInvalidText(String text) {
    assertThatThrownBy(() -> Json.parse(text)).isInstanceOf(Json.SyntaxException.class);
  }

  @Test
  void rejectsDeepNestingWithoutOverflowingTheStack() {
    assertThatThrownBy(() -> Json.parse("[".repeat(100_000)))
        .isInstanceOf(Json.SyntaxException.class);
  }
}

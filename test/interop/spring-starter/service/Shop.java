package interop;

import invalid.configguardian.Live;
import jakarta.validation.constraints.Max;
import java.util.Map;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.validation.annotation.Validated;

/** Uses each kind of live value. */
@EnableAutoConfiguration
@EnableConfigurationProperties({Shop.Checkout.class, Shop.Banner.class})
public class Shop {
  @ConfigurationProperties("checkout")
  public record Checkout(int items, String token) {}

  @Validated
  @ConfigurationProperties("banner")
  public static class Banner {
    private String text = "default";
    @Max(100) private int width;

    public String getText() {
      return text;
    }

    public void setText(String text) {
      this.text = text;
    }

    public int getWidth() {
      return width;
    }

    public void setWidth(int width) {
      this.width = width;
    }
  }

  /** Injecting it into another bean would make its field count as copied. */
  public static class Client implements Launcher.State {
    @Value("${retries:3}") int retries;

    @Override
    public void addTo(Map<String, Object> values) {
      values.put("retries", retries);
    }
  }

  @Bean
  Client client() {
    return new Client();
  }

  @Bean
  Launcher.State shopState(Live<Checkout> checkout, Banner banner) {
    return (Map<String, Object> values) -> {
      values.put("items", checkout.get().items());
      values.put("text", banner.getText());
      values.put("width", banner.getWidth());
      values.put("debug", LoggerFactory.getLogger("shop").isDebugEnabled());
    };
  }
}

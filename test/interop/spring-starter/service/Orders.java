package interop;

import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Binds its properties once. It has no auto-configuration, so it starts in milliseconds. */
@EnableConfigurationProperties(Orders.Bound.class)
public class Orders {
  @ConfigurationProperties("shop")
  public record Bound(@DefaultValue Map<String, String> values, @DefaultValue List<String> hosts) {}

  @Bean
  Launcher.State state(Bound bound, Environment environment) {
    return values -> {
      values.put("values", bound.values());
      values.put("hosts", bound.hosts());
      values.put("profiles", List.of(environment.getActiveProfiles()));
    };
  }
}

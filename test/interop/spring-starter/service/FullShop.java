package interop;

import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The shop with a database and Spring Cloud. */
@Import({Shop.class, FullShop.Controller.class})
public class FullShop {
  public static class Pool {
    private final int size;

    Pool(int size) {
      if (size < 0) throw new IllegalArgumentException("Negative size");
      this.size = size;
    }

    public int size() {
      return size;
    }
  }

  @RestController
  public record Controller(Shop.Banner banner) {
    /** Serializes the proxy. */
    @GetMapping("/")
    public Shop.Banner show() {
      return banner;
    }
  }

  @Bean
  @RefreshScope
  Pool pool(@Value("${pool.size:1}") int size) {
    return new Pool(size);
  }

  @Bean
  Launcher.State fullState(Pool pool, DataSource dataSource) {
    ConnectionCallback<String> readUrl = connection -> connection.getMetaData().getURL();
    return values -> {
      values.put("pool", pool.size());
      values.put("url", new JdbcTemplate(dataSource).execute(readUrl));
    };
  }
}

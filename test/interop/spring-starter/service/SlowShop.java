package interop;

import java.lang.management.ManagementFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Reads its text only at startup, and takes at least 8 s to become ready. */
@EnableAutoConfiguration
@RestController
public class SlowShop implements CommandLineRunner {
  private static final long STARTUP_MS = 8_000;

  private final String text;

  SlowShop(@Value("${text}") String text) {
    if (text.equals("broken")) throw new IllegalArgumentException("Cannot start with this text");
    this.text = text;
  }

  @Override
  public void run(String... args) throws InterruptedException {
    Thread.sleep(Math.max(0, STARTUP_MS - ManagementFactory.getRuntimeMXBean().getUptime()));
  }

  @GetMapping("/")
  public String greet() throws InterruptedException {
    Thread.sleep(200);
    return text;
  }

  /** Runs before the starter can report the same event, so the printed times have the true order. */
  @EventListener
  @Order(Ordered.HIGHEST_PRECEDENCE)
  public void printReadiness(AvailabilityChangeEvent<ReadinessState> event) {
    System.out.println("readiness " + event.getState() + " " + System.currentTimeMillis());
  }

  public static void main(String[] args) {
    SpringApplication.run(SlowShop.class, args);
  }
}

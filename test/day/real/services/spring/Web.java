package day;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Reads its edits only at startup. ../../setups.ts describes what every service does. */
@EnableAutoConfiguration
@RestController
public class Web implements CommandLineRunner {
  private static final int MAX_EDITS = 500;

  /** The effect of each edit in use. */
  private static final Map<String, String> edits = new LinkedHashMap<>();

  private volatile long warmAtMs = Long.MAX_VALUE;

  /** Runs right after the starter has connected. On a busy machine, the first bean comes many seconds later. */
  private static void readEdits(ApplicationPreparedEvent event) {
    // The starter restarts only for properties that startup code has asked for, so this asks for future edits too.
    for (var number = 1; number <= MAX_EDITS; number++) {
      var effect = event.getApplicationContext().getEnvironment().getProperty("e" + number);
      if (effect != null) edits.put("e" + number, effect);
    }
    printEvent("started " + ProcessHandle.current().pid() + " " + listEdits());
  }

  @Override
  public void run(String... args) throws InterruptedException {
    Thread.sleep(Math.max(0, Long.parseLong(System.getenv("START_MS")) - uptimeMs()));
    if (edits.containsValue("breaks-start")) {
      printEvent("crashing");
      throw new IllegalArgumentException("Cannot start with these edits");
    }
  }

  @EventListener(ApplicationReadyEvent.class)
  public void onReady() {
    warmAtMs = uptimeMs() + Long.parseLong(System.getenv("COLD_MS"));
    printEvent("ready");
  }

  @EventListener(ContextClosedEvent.class)
  @Order(Ordered.HIGHEST_PRECEDENCE)
  public void onClose() {
    printEvent("closing");
  }

  @GetMapping("/")
  public ResponseEntity<Void> respond() {
    var failure = findFailure();
    return ResponseEntity.status(failure.isEmpty() ? 200 : 500)
        .header("x-edits", listEdits())
        .header("x-failure", failure)
        .build();
  }

  private String findFailure() {
    if (edits.containsValue("fails-requests")) return "value";
    if (Files.exists(Path.of("../incident"))) return "incident";
    if (Files.exists(Path.of("sick"))) return "sick";
    return uptimeMs() < warmAtMs ? "cold-start" : "";
  }

  private static String listEdits() {
    return String.join(",", edits.keySet());
  }

  private static long uptimeMs() {
    return ManagementFactory.getRuntimeMXBean().getUptime();
  }

  private static void printEvent(String event) {
    System.out.println("day " + event);
  }

  public static void main(String[] args) {
    var application = new SpringApplication(Web.class);
    application.addListeners((ApplicationListener<ApplicationPreparedEvent>) Web::readEdits);
    application.run(args);
  }
}

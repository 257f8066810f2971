package interop;

import invalid.configguardian.Live;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The services of service-scenarios.ts. */
public class Greeter {
  @ConfigurationProperties
  public record Greeting(String text, int delayMs, int failPercent) {
    String textOrFailure() {
      if (ThreadLocalRandom.current().nextInt(100) < failPercent) throw new IllegalStateException("Failed");
      return text;
    }
  }

  @EnableAutoConfiguration
  @EnableConfigurationProperties(Greeting.class)
  @RestController
  public record Mvc(Live<Greeting> greeting) {
    @GetMapping("/")
    public String greet() throws InterruptedException {
      var current = greeting.get();
      Thread.sleep(current.delayMs());
      return current.textOrFailure();
    }
  }

  @EnableAutoConfiguration
  @EnableConfigurationProperties(Greeting.class)
  @RestController
  public record WebFlux(Live<Greeting> greeting) {
    @GetMapping("/")
    public CompletableFuture<String> greet() {
      var current = greeting.get();
      var later = CompletableFuture.delayedExecutor(current.delayMs(), TimeUnit.MILLISECONDS);
      return CompletableFuture.supplyAsync(current::textOrFailure, later);
    }
  }

  /** Writes the result of each run to a file. */
  @EnableAutoConfiguration
  @EnableConfigurationProperties(Greeting.class)
  @EnableScheduling
  public record Worker(Live<Greeting> greeting, @Value("${result-file}") String file) {
    @Scheduled(fixedDelay = 500)
    public void greet() throws Exception {
      var current = greeting.get();
      var result = "";
      try {
        Thread.sleep(current.delayMs());
        result = current.textOrFailure();
      } finally {
        var written = Files.writeString(Path.of(file + ".new"), result);
        Files.move(written, Path.of(file), StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }
}

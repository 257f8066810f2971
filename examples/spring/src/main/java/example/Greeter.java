package example;

import invalid.configguardian.Live;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves a greeting from live properties. */
@SpringBootApplication
@ConfigurationPropertiesScan
@RestController
public class Greeter {
  private final Live<Greeting> greeting;

  Greeter(Live<Greeting> greeting) {
    this.greeting = greeting;
  }

  /** Starts the service. */
  public static void main(String[] args) {
    SpringApplication.run(Greeter.class, args);
  }

  @GetMapping(path = "/", produces = "text/plain")
  ResponseEntity<String> greet() throws InterruptedException {
    Greeting current = greeting.get();
    Thread.sleep(current.delayMs());
    if (ThreadLocalRandom.current().nextInt(100) < current.failPercent()) {
      return ResponseEntity.internalServerError().body("Failed\n");
    }
    return ResponseEntity.ok(current.text() + "\n");
  }
}

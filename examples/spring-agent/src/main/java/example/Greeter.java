package example;

import java.util.concurrent.ThreadLocalRandom;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves a greeting from the config that the agent provides. */
@SpringBootApplication
@RestController
public class Greeter {
  private final Greeting greeting;

  Greeter(Greeting greeting) {
    this.greeting = greeting;
  }

  public static void main(String[] args) {
    SpringApplication.run(Greeter.class, args);
  }

  /** Spring binds the bean on first use. Using it here makes an invalid value fail the refresh. */
  @EventListener(RefreshScopeRefreshedEvent.class)
  void bindGreeting() {
    greeting.getText();
  }

  @GetMapping(path = "/", produces = "text/plain")
  ResponseEntity<String> greet() throws InterruptedException {
    Thread.sleep(greeting.getDelayMs());
    if (ThreadLocalRandom.current().nextInt(100) < greeting.getFailPercent()) {
      return ResponseEntity.internalServerError().body("Failed\n");
    }
    return ResponseEntity.ok(greeting.getText() + "\n");
  }
}

package interop;

import java.lang.management.ManagementFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Starts once, and prints the JVM's age and a property. The startup benchmark runs it. */
@EnableAutoConfiguration
public class Startup {
  public static void main(String[] args) {
    try (var context = SpringApplication.run(Startup.class, args)) {
      var uptimeMs = ManagementFactory.getRuntimeMXBean().getUptime();
      System.out.println("ready " + uptimeMs + " " + context.getEnvironment().getProperty("text"));
    }
  }
}

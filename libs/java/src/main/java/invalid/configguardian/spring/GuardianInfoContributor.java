package invalid.configguardian.spring;

import invalid.configguardian.Status;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.springframework.boot.actuate.info.Info;
import org.springframework.boot.actuate.info.InfoContributor;

/**
 * Reports to {@code /actuator/info}. A health check would let an outage of the nodes restart pods.
 */
record GuardianInfoContributor(GuardianLifecycle lifecycle) implements InfoContributor {
  @Override
  public void contribute(Info.Builder builder) {
    Status status = lifecycle.configs().guardian().status();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("source", status.source().name().toLowerCase(Locale.ROOT));
    details.put("index", status.index());
    status.age().ifPresent(age -> details.put("ageMs", age.toMillis()));
    lifecycle.usage().ifPresent(usage -> details.put("pendingRestart", usage.pendingNames()));
    builder.withDetail("configGuardian", details);
  }
}

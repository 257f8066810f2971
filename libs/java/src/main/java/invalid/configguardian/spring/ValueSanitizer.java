package invalid.configguardian.spring;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

/** Masks the API key and the configs' values in Actuator's {@code env} and {@code configprops}. */
record ValueSanitizer(ConfigValueMatcher values) implements SanitizingFunction {
  @Override
  public SanitizableData apply(SanitizableData data) {
    return data.getValue() != null && mayBeSecret(data) ? data.withSanitizedValue() : data;
  }

  private boolean mayBeSecret(SanitizableData data) {
    return data.getPropertySource() instanceof GuardianPropertySource
        || data.getKey().equals("CG_API_KEY")
        || PropertyNames.isAtOrBelow(data.getKey(), "cg.api-key")
        || values.setsProperty(data.getKey())
        || values.occursIn(data.getValue().toString());
  }
}

package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import invalid.configguardian.OutgoingCall;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import java.util.Set;

/** Counts the calls of the HTTP clients that Actuator observes. */
record CallCounter(Guardian guardian) implements ObservationHandler<Observation.Context> {
  /** These are names, because an application may have either library or none. */
  private static final Set<String> CONTEXTS =
      Set.of(
          "org.springframework.http.client.observation.ClientRequestObservationContext",
          "org.springframework.web.reactive.function.client.ClientRequestObservationContext");

  @Override
  public boolean supportsContext(Observation.Context context) {
    return CONTEXTS.contains(context.getClass().getName());
  }

  @Override
  public void onStart(Observation.Context context) {
    context.put(OutgoingCall.class, guardian.beginCall());
  }

  @Override
  public void onStop(Observation.Context context) {
    OutgoingCall call = context.get(OutgoingCall.class);
    KeyValue status = context.getLowCardinalityKeyValue("status");
    // A custom convention may omit the status, and the call is then not measured.
    if (call == null || status == null) {
      return;
    }
    String text = status.getValue();
    if (text.length() == 3 && text.chars().allMatch(Character::isDigit)) {
      end(call, Integer.parseInt(text), context.getError() != null);
    } else if (context.getError() != null) {
      call.fail();
    } else {
      call.cancel();
    }
  }

  /** Clients throw for a status from 400 on. With a lower one, the body has failed or timed out. */
  private static void end(OutgoingCall call, int status, boolean hasThrown) {
    if (hasThrown && status < 400) {
      call.fail();
    } else {
      call.end(status);
    }
  }
}

package invalid.configguardian;

import static invalid.configguardian.GuardianException.invalidOption;

import invalid.configguardian.internal.Json;
import java.time.Duration;
import java.util.regex.Pattern;

/** The validated arguments of {@link Options#restartInTurns}. */
record TurnSettings(String maxUnavailable, Duration unreadyFor) {
  private static final Pattern COUNT_OR_PERCENTAGE =
      Pattern.compile("[1-9]\\d{0,3}|([1-9]\\d?|100)%");

  TurnSettings {
    if (!COUNT_OR_PERCENTAGE.matcher(maxUnavailable).matches()) {
      throw invalidOption(
          "max-unavailable must be a count from 1 to 9999, or a percentage from 1% to 100%. It is "
              + Json.from(maxUnavailable)
              + ".");
    }
    if (unreadyFor.isNegative()) {
      throw invalidOption("unready-for must not be negative. Use a duration such as 10s.");
    }
  }
}

package invalid.configguardian;

/** The senders of the three kinds of reports. */
record Reporters(AppliedReporter applied, Rollouts rollouts, WindowReporter window) {
  Reporters(Session session) {
    this(new AppliedReporter(session), new Rollouts(session), new WindowReporter(session));
  }
}

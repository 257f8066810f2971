package invalid.configguardian;

/**
 * Work in progress, such as a scheduled task. The process counts as stalled while jobs of one name
 * have been running for ten seconds without any of them ending. That applies only to a name whose
 * jobs have succeeded before, each within ten seconds.
 */
public interface Job {
  /** Counts the result. Call it on every path, from any thread. Only the first call counts. */
  void end(boolean ok);
}

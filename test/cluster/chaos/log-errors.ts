/** The period from an injected fault until recovery, in wall-clock time to match the logs. */
export interface FaultWindow {
  readonly fault: string;
  readonly from: number;
  readonly to: number;
}

interface Line {
  readonly level: number;
  readonly time: number;
  readonly msg: string;
  readonly res?: { readonly status: number };
}

const errorLevel = 50;
/** Requests that were waiting during a fault may log an error for this long afterwards. */
const graceMs = 10_000;
/** The statuses returned by a node that cannot reach a leader. Clients retry them. */
const retryableStatuses: readonly number[] = [503, 504];
/** The startup banner that a node prints in addition to its log. */
const banner = /^(Config Guardian|API docs|Data in|Log in as) {2,}/;
/** Other errors that each fault is expected to cause. */
const expectedErrors: Readonly<Record<string, RegExp>> = {
  'database-crash': /^embedded PostgreSQL exited \(SIGKILL\); restarting it$/,
};

/** Returns the log lines at level error or above, and any non-log output, that no injected fault explains. */
export function unexplainedErrors(log: string, faultWindows: readonly FaultWindow[]): readonly string[] {
  return log.split('\n').filter((text) => {
    // Skip empty lines, the banner, and the test harness's notes about the process.
    if (text === '' || text.startsWith('--- ') || banner.test(text)) return false;
    const line = parseLine(text);
    if (line === undefined) return true;
    return line.level >= errorLevel && !isExplained(line, faultWindows);
  });
}

function isExplained({ level, time, msg, res }: Line, faultWindows: readonly FaultWindow[]): boolean {
  if (level > errorLevel) return false;
  const isRetryable = msg === 'request failed' && retryableStatuses.includes(res?.status ?? 0);
  return faultWindows.some(
    ({ fault, from, to }) =>
      time >= from && time <= to + graceMs && (isRetryable || (expectedErrors[fault]?.test(msg) ?? false)),
  );
}

function parseLine(text: string): Line | undefined {
  try {
    const line = JSON.parse(text) as Partial<Line>;
    return typeof line.level === 'number' && typeof line.time === 'number' ? (line as Line) : undefined;
  } catch {
    return undefined;
  }
}

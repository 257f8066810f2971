// Recognizes the processes that a rollout may have harmed. A rollout gives an unpublished value (its candidate) to some
// instances (its holders), and judges them itself. Their failures are no evidence against a published change, unless
// that change had not been seen to work before their candidate.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { loadAt } from '../../judging/agents.rules';
import { clockToleranceMs, type WatchedProcess, type WindowEvidence } from './evidence.rules';
import { reportMs } from './window.rules';

/** A request that hangs counts as failed after 30 s, and so may outlast the candidate that it began with. */
const candidateAftermathMs = 35_000;

/** A start can take this long to fail, for example while a connection pool waits for its database. */
const maxStartMs = 180_000;

/**
 * Returns whether the process runs the candidate of a halted rollout until it restarts. `haltedKeys` are the configs of
 * the candidates that it started with, and `unreadKeys` those whose current values it uses only after a restart.
 */
const keepsCandidate = ({ haltedKeys, unreadKeys = [] }: WatchedProcess): boolean =>
  unreadKeys.some((key) => haltedKeys?.includes(key));

/** These apps are not reported as working well, because their good work may not have used the published values. */
export function findAppsWithHaltedCandidate({ processes }: WindowEvidence): ReadonlySet<string> {
  const keepers = processes.filter((process) => process.isConnected && keepsCandidate(process));
  return new Set(keepers.map(({ app }) => app));
}

/** Returns whether a failure of the process at that time may be due to a rollout's candidate. */
export function isInRollout(process: WatchedProcess, at: number): boolean {
  if (loadAt(process, at)?.candidates.length) return true;
  const { heldCandidateAt, haltedKeys, isAgent, loads, startedAt } = process;
  const sinceCandidateMs = at - (heldCandidateAt ?? -Infinity);
  // An agent's loads show when its service has dropped the candidate.
  if (isAgent && loads) return sinceCandidateMs < clockToleranceMs;
  const mayStillBeStarting = haltedKeys !== undefined && at - startedAt < maxStartMs;
  return sinceCandidateMs < candidateAftermathMs || mayStillBeStarting || keepsCandidate(process);
}

/** Returns the configs of which the process had a candidate, and not the published value, in its latest work. */
export function findHiddenKeys(process: WatchedProcess, { candidateKeys = [] }: WindowEvidence): readonly string[] {
  const { loads, heldCandidateAt, lastSeenAt, unreadKeys = [] } = process;
  // A report covers one interval, and can be one interval old.
  const since = lastSeenAt - 2 * reportMs;
  if (!loads) {
    const wasHolder = heldCandidateAt !== null && heldCandidateAt >= since;
    // A holder that needs a restart for a candidate still runs the value that it started with.
    return wasHolder ? candidateKeys.filter((key) => !unreadKeys.includes(key)) : [];
  }
  const latestLoads = loads.filter((load) => load.at > since || load === loadAt(process, since));
  return latestLoads.flatMap(({ candidates }) => candidates.map(({ key }) => key));
}

/** Presents a current or former holder of the newest rollout as a process that has only published values. */
export function withoutCandidate<Process extends WatchedProcess>(
  process: Process,
  rolloutStartedAt = Infinity,
): Process {
  if (process.lastSeenAt < rolloutStartedAt) return process;
  const loads = process.loads?.map((load) => ({ ...load, candidates: [] }));
  return { ...process, heldCandidateAt: null, haltedKeys: undefined, loads };
}

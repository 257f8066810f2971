// Decides which published configs to blame when the agent's service fails, and passes them to the SDK's reports.
//
// - A check is one way of noticing a failure: a health probe, a write of the files, a reload, a start, or the service's exit.
// - A suspect is a config that the service uses, and whose published value it got in the last ten minutes. Suspects are
//   chosen when a failure begins, so a later change, which may be the fix, is not among them. It is added only if a
//   write or a start then fails with it too.
// - A candidate is a value that a rollout is trying. A failure under one halts that rollout, and has no suspects.
// - A change is untried while the service waits for its turn to restart with it. It is no suspect until then.
// - The window is the time in which the cluster watches the app after a change. It lists changes that the agent missed.
import type { ConfigChange } from '@config-guardian/client';
import { type FailureKind, ReadKeys, type Runtime, type ServiceClient } from '../../../../libs/client/src/connect';
import type { RunningValues } from './turns/running-values';

type Client = Pick<ServiceClient, 'values' | 'windows'>;

/** Knows which changes the service has been given. */
type Running = Pick<RunningValues, 'findTriedAt' | 'isUntried' | 'runsWithdrawnCandidate'>;

/** Without turns, a change reaches the service within seconds. */
const runsEveryChange: Running = {
  findTriedAt: (_key, changedAt) => changedAt,
  isUntried: () => false,
  runsWithdrawnCandidate: false,
};

interface Project extends Client {
  /** When each config last got a new published value. */
  readonly changedAt: Map<string, number>;
  /** The published version of each config with a candidate. A return to that version is a withdrawal, not a change. */
  readonly candidateVersions: Map<string, number | null>;
}

interface Suspect {
  readonly project: Project;
  readonly key: string;
  /** When the change arrived. For one that is known only from the window, this is when the agent started. */
  readonly changedAt: number;
}

type KeyAndTime = readonly [key: string, changedAt: number];

/** The kind is the cause that the SDK reports for each suspect. */
interface Failure {
  readonly kind: FailureKind;
  readonly suspects: readonly Suspect[];
}

/** If several checks fail for one config, the last of them is reported. */
const checks = ['health', 'write', 'reload', 'start', 'exit'] as const;
type Check = (typeof checks)[number];

const maxSuspectAgeMs = 600_000;
/** A service may still fail because of a candidate for this long after its withdrawal. */
const candidateEffectMs = 60_000;

export class ServiceFailures {
  /** The configs that the service was given, or has asked for. */
  readonly #received = new ReadKeys();
  readonly #projects = new Map<object, Project>();
  readonly #failuresByCheck = new Map<Check, Failure>();
  readonly #startedAt: number;
  #suspectsAtFirstBadProbe: readonly Suspect[] | undefined;
  /** The service has worked with all changes up to this time. */
  #appliedUpTo = -Infinity;
  /** When a candidate that the service had run with was last withdrawn. */
  #candidateWithdrawnAt = -Infinity;
  #running = runsEveryChange;

  constructor(private readonly clock: Runtime['clock']) {
    this.#startedAt = clock.now();
  }

  /** Returns the hooks for a project's client. A later client of the same project replaces it. */
  serviceFor(projectSettings: object): { hasReceived(key: string): boolean; onConnected(client: Client): void } {
    return {
      hasReceived: (key) => this.#received.has(key),
      onConnected: ({ values, windows }) => {
        const project: Project = { values, windows, changedAt: new Map(), candidateVersions: new Map() };
        for (const [key, { version }] of values.configs)
          if (values.isCandidate(key)) project.candidateVersions.set(key, version);
        this.#projects.set(projectSettings, project);
        // A passive listener does not count as a use of the configs.
        const isPassive = true;
        values.listeners.addGlobal((changes) => this.#recordChanges(project, changes), isPassive);
      },
    };
  }

  /** From now on, a change that waits for a turn is no suspect. */
  trackTurns(running: Running): void {
    this.#running = running;
  }

  /** Records that the service was given this config, or asked for it in vain. */
  markReceived(key: string, exists: boolean): void {
    this.#received.add(key, exists);
  }

  /** Records that the service works with all changes up to this time. */
  markApplied(upTo: number): void {
    this.#appliedUpTo = upTo;
  }

  /**
   * `invalidKeys` are the configs that failed `--validate`, or do not fit the format of their files. A suspect stays one
   * for as long as it is invalid, even after the ten minutes.
   */
  onWrite(invalidKeys: readonly string[]): void {
    const earlier = this.#failuresByCheck.get('write')?.suspects ?? [];
    // Files are written without waiting for a turn, so an untried change can fail here too.
    const current = this.#findSuspects(runsEveryChange);
    const added = current.filter(({ key }) => !earlier.some((suspect) => suspect.key === key));
    const suspects = [...earlier, ...added].filter(({ key }) => invalidKeys.includes(key));
    this.#failuresByCheck.set('write', { kind: 'parse', suspects });
    this.#report();
  }

  onReloadFailed(): void {
    this.#beginFailure('reload', { kind: 'reload', suspects: this.#unapplied(this.#findSuspects()) });
  }

  onReloaded(): void {
    this.#endFailure('reload');
  }

  onProbe(isGood: boolean): void {
    if (isGood) {
      this.#suspectsAtFirstBadProbe = undefined;
      this.#endFailure('health');
      this.#endFailure('start');
    } else this.#suspectsAtFirstBadProbe ??= this.#findSuspects();
  }

  /** Reports `reload` if the service has never been healthy with a suspect, and otherwise `crash`. */
  onUnhealthy(): void {
    const suspects = this.#suspectsAtFirstBadProbe ?? [];
    const unapplied = this.#unapplied(suspects);
    if (unapplied.length > 0) this.#beginFailure('health', { kind: 'reload', suspects: unapplied });
    else this.#beginFailure('health', { kind: 'crash', suspects });
  }

  /**
   * The failure lasts until the next good probe. Each further start adds the changes that it has failed with. They go
   * last, also if they were suspects before, because a report holds only the last failures.
   */
  onFailedStart(): void {
    const earlier = this.#failuresByCheck.get('start')?.suspects ?? [];
    const current = this.#findSuspects();
    const isCurrent = ({ project, key }: Suspect): boolean =>
      current.some((suspect) => suspect.project === project && suspect.key === key);
    const suspects = [...earlier.filter((suspect) => !isCurrent(suspect)), ...current];
    this.#failuresByCheck.set('start', { kind: 'crash', suspects });
    this.#suspectsAtFirstBadProbe = undefined;
    this.#report();
  }

  onCrash(): void {
    this.#beginFailure('exit', { kind: 'crash', suspects: this.#findSuspects() });
  }

  #recordChanges(project: Project, changes: readonly ConfigChange[]): void {
    const { values, changedAt, candidateVersions } = project;
    const now = this.clock.now();
    this.#forgetOldChanges(project, now);
    for (const { key, version } of changes) {
      if (values.isCandidate(key)) {
        candidateVersions.set(key, version);
        continue;
      }
      const isWithdrawal = candidateVersions.get(key) === version;
      candidateVersions.delete(key);
      if (isWithdrawal) this.#recordWithdrawal(project, key, now);
      else changedAt.set(key, now);
    }
  }

  #recordWithdrawal(project: Project, key: string, now: number): void {
    const hasRunWithCandidate = this.#isUsed(project, key) && !this.#running.isUntried(key);
    if (hasRunWithCandidate) this.#candidateWithdrawnAt = now;
  }

  #forgetOldChanges({ changedAt }: Project, now: number): void {
    for (const [key, at] of changedAt) {
      const triedAt = this.#running.findTriedAt(key, at);
      if (triedAt !== undefined && now - triedAt > maxSuspectAgeMs) changedAt.delete(key);
    }
  }

  #findSuspects(running = this.#running): readonly Suspect[] {
    const projects = [...this.#projects.values()];
    if (running.runsWithdrawnCandidate) return [];
    if (projects.some((project) => this.#usesCandidate(project, running))) return [];
    const suspects = projects.flatMap((project) => this.#suspectsIn(project, running));
    if (this.clock.now() - this.#candidateWithdrawnAt >= candidateEffectMs) return suspects;
    // The candidate may still be the cause, so only changes after its withdrawal are blamed.
    return suspects.filter(({ changedAt }) => changedAt > this.#candidateWithdrawnAt);
  }

  /** The newest come last, because a report holds only the last failures. */
  #suspectsIn(project: Project, running: Running): readonly Suspect[] {
    // A config in both lists gets the time of the change that the agent saw.
    const changeTimes = new Map([...this.#changesInWindow(project, running), ...this.#recentChanges(project, running)]);
    const suspects = Array.from(changeTimes, ([key, changedAt]) => ({ project, key, changedAt }));
    return suspects.sort((a, b) => a.changedAt - b.changedAt);
  }

  /** The window decides for itself which changes are recent, and which configs are used. It has no times. */
  #changesInWindow({ windows, changedAt }: Project, running: Running): readonly KeyAndTime[] {
    const isUntried = (key: string): boolean => {
      const seenAt = changedAt.get(key);
      return running.isUntried(key) || (seenAt !== undefined && running.findTriedAt(key, seenAt) === undefined);
    };
    return windows.usedKeys.filter((key) => !isUntried(key)).map((key) => [key, this.#startedAt]);
  }

  /** The changes that the agent saw, and that the service has recently been given and uses. */
  #recentChanges(project: Project, running: Running): readonly KeyAndTime[] {
    return [...project.changedAt].filter(([key, changedAt]) => {
      const triedAt = running.findTriedAt(key, changedAt);
      return triedAt !== undefined && this.clock.now() - triedAt <= maxSuspectAgeMs && this.#isUsed(project, key);
    });
  }

  #unapplied(suspects: readonly Suspect[]): readonly Suspect[] {
    return suspects.filter(({ changedAt }) => changedAt > this.#appliedUpTo);
  }

  #usesCandidate(project: Project, running: Running): boolean {
    const keys = [...project.candidateVersions.keys()].filter((key) => !running.isUntried(key));
    return keys.some((key) => project.values.isCandidate(key) && this.#isUsed(project, key));
  }

  /** The agent never reads a config that is hidden by one in an earlier project. */
  #isUsed({ values }: Project, key: string): boolean {
    return this.#received.has(key) && values.isUsed(key);
  }

  #beginFailure(check: Check, failure: Failure): void {
    if (this.#failuresByCheck.has(check)) return;
    this.#failuresByCheck.set(check, failure);
    this.#report();
  }

  #endFailure(check: Check): void {
    if (this.#failuresByCheck.delete(check)) this.#report();
  }

  #report(): void {
    const failures = checks.flatMap((check) => this.#failuresByCheck.get(check) ?? []);
    for (const project of this.#projects.values()) {
      const kinds = new Map<string, FailureKind>();
      for (const { kind, suspects } of failures)
        for (const suspect of suspects) if (suspect.project === project) kinds.set(suspect.key, kind);
      project.values.failures.setExternal(kinds);
    }
  }
}

// Decides which published configs to blame when the agent's service fails, and passes them to the SDK's reports.
//
// - A check is one way of noticing a failure: a health probe, a write of the files, a reload, a start, or the service's exit.
// - A suspect is a config that the service uses, and whose published value it got in the last ten minutes. Suspects are
//   chosen when a failure begins, so a later change, which may be the fix, is never among them.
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
  readonly #failuresByCheck = new Map<Check, { readonly kind: FailureKind; readonly suspects: readonly Suspect[] }>();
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
        values.listeners.addGlobal((changes) => this.#recordChanges(project, changes), true);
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

  /** `invalidKeys` are the configs that failed `--validate`, or do not fit the format of their files. */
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
    this.#beginFailure('reload', 'reload', this.#unapplied(this.#findSuspects()));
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
    if (unapplied.length > 0) this.#beginFailure('health', 'reload', unapplied);
    else this.#beginFailure('health', 'crash', suspects);
  }

  /** The failure lasts until the next good probe. Each further start adds the changes that it has failed with. */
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
    this.#beginFailure('exit', 'crash', this.#findSuspects());
  }

  #recordChanges(project: Project, changes: readonly ConfigChange[]): void {
    const { values, changedAt, candidateVersions } = project;
    const now = this.clock.now();
    this.#forgetOldChanges(project, now);
    for (const { key, version } of changes) {
      const isWithdrawal = candidateVersions.get(key) === version;
      candidateVersions.delete(key);
      if (values.isCandidate(key)) candidateVersions.set(key, version);
      else if (!isWithdrawal) changedAt.set(key, now);
      else if (this.#isUsed(project, key) && !this.#running.isUntried(key)) this.#candidateWithdrawnAt = now;
    }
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
    const windowKeys = project.windows.usedKeys.filter((key) => !running.isUntried(key));
    const changeTimes = new Map(windowKeys.map((key) => [key, this.#startedAt]));
    for (const [key, at] of project.changedAt) {
      const triedAt = running.findTriedAt(key, at);
      if (triedAt === undefined) changeTimes.delete(key);
      else if (this.clock.now() - triedAt <= maxSuspectAgeMs && this.#isUsed(project, key)) changeTimes.set(key, at);
    }
    const suspects = Array.from(changeTimes, ([key, changedAt]) => ({ project, key, changedAt }));
    return suspects.sort((a, b) => a.changedAt - b.changedAt);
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

  #beginFailure(check: Check, kind: FailureKind, suspects: readonly Suspect[]): void {
    if (this.#failuresByCheck.has(check)) return;
    this.#failuresByCheck.set(check, { kind, suspects });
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

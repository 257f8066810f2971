import type { ConfigChange } from '@config-guardian/client';
import type { FailureKind, Runtime, ServiceClient } from '../../../../libs/client/src/connect';
import { ReadKeys } from '../../../../libs/client/src/connect';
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
  /** The version beneath each candidate, which tells a withdrawal from a published change. */
  readonly candidateVersions: Map<string, number | null>;
}

/** A config that the service uses, and that was published recently. */
interface Suspect {
  readonly project: Project;
  readonly key: string;
  /** The agent's start time for a change that it knows only from the window, such as one before that start. */
  readonly changedAt: number;
}

/** If several checks fail for one config, the last of them is reported. */
const checks = ['health', 'write', 'reload', 'exit'] as const;
type Check = (typeof checks)[number];

const suspectForMs = 600_000;
/** A service may still fail because of a candidate for this long after its withdrawal. */
const candidateEffectMs = 60_000;

/**
 * Reports which published configs the service fails on. The suspects of a failure are chosen when it begins, so a later
 * change, which may be the fix, is never among them.
 */
export class ServiceFailures {
  readonly #received = new ReadKeys();
  readonly #projects = new Map<object, Project>();
  readonly #failing = new Map<Check, { readonly kind: FailureKind; readonly suspects: readonly Suspect[] }>();
  readonly #startedAt: number;
  #suspectsAtFirstBadProbe: readonly Suspect[] | undefined;
  #appliedUpTo = -Infinity;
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
    const earlier = this.#failing.get('write')?.suspects ?? [];
    // A write does not wait for a turn.
    const current = this.#findSuspects(runsEveryChange);
    const added = current.filter(({ key }) => !earlier.some((suspect) => suspect.key === key));
    const suspects = [...earlier, ...added].filter(({ key }) => invalidKeys.includes(key));
    this.#failing.set('write', { kind: 'parse', suspects });
    this.#report();
  }

  onReloadFailed(): void {
    this.#begin('reload', 'reload', this.#unapplied(this.#findSuspects()));
  }

  onReloaded(): void {
    this.#end('reload');
  }

  onProbe(isGood: boolean): void {
    if (isGood) {
      this.#suspectsAtFirstBadProbe = undefined;
      this.#end('health');
    } else this.#suspectsAtFirstBadProbe ??= this.#findSuspects();
  }

  /** A service that was never healthy with a change has failed to reload it. Any other has stopped working. */
  onUnhealthy(): void {
    const suspects = this.#suspectsAtFirstBadProbe ?? [];
    const unapplied = this.#unapplied(suspects);
    if (unapplied.length > 0) this.#begin('health', 'reload', unapplied);
    else this.#begin('health', 'crash', suspects);
  }

  onCrash(): void {
    this.#begin('exit', 'crash', this.#findSuspects());
  }

  #recordChanges(project: Project, changes: readonly ConfigChange[]): void {
    const { values, changedAt, candidateVersions } = project;
    const now = this.clock.now();
    for (const [key, at] of changedAt)
      if (now - (this.#running.findTriedAt(key, at) ?? now) > suspectForMs) changedAt.delete(key);
    for (const { key, version } of changes) {
      const isWithdrawal = candidateVersions.get(key) === version;
      candidateVersions.delete(key);
      if (values.isCandidate(key)) candidateVersions.set(key, version);
      else if (!isWithdrawal) changedAt.set(key, now);
      else if (this.#isUsed(project, key) && !this.#running.isUntried(key)) this.#candidateWithdrawnAt = now;
    }
  }

  /** A failure under a candidate halts its rollout, and says nothing about the published values. */
  #findSuspects(running = this.#running): readonly Suspect[] {
    const projects = [...this.#projects.values()];
    if (running.runsWithdrawnCandidate || projects.some((project) => this.#usesCandidate(project, running))) return [];
    const suspects = projects.flatMap((project) => this.#suspectsIn(project, running));
    if (this.clock.now() - this.#candidateWithdrawnAt >= candidateEffectMs) return suspects;
    return suspects.filter(({ changedAt }) => changedAt > this.#candidateWithdrawnAt);
  }

  /** The newest come last, because a report holds only the last failures. */
  #suspectsIn(project: Project, running: Running): readonly Suspect[] {
    const windowKeys = project.windows.usedKeys.filter((key) => !running.isUntried(key));
    const times = new Map(windowKeys.map((key) => [key, this.#startedAt]));
    for (const [key, at] of project.changedAt) {
      const triedAt = running.findTriedAt(key, at);
      if (triedAt === undefined) times.delete(key);
      else if (this.clock.now() - triedAt <= suspectForMs && this.#isUsed(project, key)) times.set(key, at);
    }
    const suspects = Array.from(times, ([key, changedAt]) => ({ project, key, changedAt }));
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

  #begin(check: Check, kind: FailureKind, suspects: readonly Suspect[]): void {
    if (this.#failing.has(check)) return;
    this.#failing.set(check, { kind, suspects });
    this.#report();
  }

  #end(check: Check): void {
    if (this.#failing.delete(check)) this.#report();
  }

  #report(): void {
    const failures = checks.flatMap((check) => this.#failing.get(check) ?? []);
    for (const project of this.#projects.values()) {
      const kinds = new Map<string, FailureKind>();
      for (const { kind, suspects } of failures)
        for (const suspect of suspects) if (suspect.project === project) kinds.set(suspect.key, kind);
      project.values.failures.setExternal(kinds);
    }
  }
}

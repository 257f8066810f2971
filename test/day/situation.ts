import { type Step, takesTurns } from './history';
import {
  type ConfigKey,
  configKeys,
  type EditName,
  type Edits,
  type InstanceEvent,
  type Observation,
  type Plan,
  type Publish,
  type Sicken,
  type Statements,
} from './world';

/** The operator's knowledge of the app: from its own actions, the product's statements and the complaints of users. */
export class Situation {
  published: Edits = [];
  isStopped = false;
  private statements: Statements | undefined;
  private incidentEndsAt = 0;
  private readonly sicknesses = new Map<string, Sicken & { readonly endsAt: number }>();
  private readonly publishes = new Map<EditName, Publish>();
  private readonly indexes = new Map<EditName, number>();
  /** The running rollouts, by their ID. A rollout that an undo or a Restore started has no `Publish`. */
  private readonly rollouts = new Map<string, Publish | undefined>();
  private readonly fleet = new Map<string, { edits: Edits; isReady: boolean }>();
  /** The event that each instance has yet to have before the current deployment or restart is complete. */
  private readonly awaited = new Map<string, 'ready' | 'stopped'>();

  constructor(private readonly plan: Plan) {}

  get instances(): readonly string[] {
    return [...this.fleet.keys()];
  }

  get publishedCulprit(): Publish | undefined {
    return this.published.map((edit) => this.publishes.get(edit)).find((publish) => publish?.effect !== 'harmless');
  }

  get hasAlarm(): boolean {
    return this.statements?.changes.some(({ state }) => state === 'worse') ?? false;
  }

  get hasRollout(): boolean {
    return this.rollouts.size > 0;
  }

  get isOperating(): boolean {
    return this.awaited.size > 0;
  }

  /** Whether the product is restarting instances in turns, or is about to. */
  get hasTurns(): boolean {
    if (!takesTurns(this.plan.setup)) return false;
    const isRestarting = [...this.fleet.values()].some(({ edits, isReady }) => !isReady || !this.isPublished(edits));
    return isRestarting || this.hasRollout || this.statements?.restarts !== undefined;
  }

  /** Whether an instance runs or tries a bad value, or the restarts have stopped. */
  get hasBadValues(): boolean {
    const candidates = [...this.rollouts.values()].flatMap((publish) => publish?.edit ?? []);
    const edits = [...this.published, ...candidates, ...[...this.fleet.values()].flatMap((state) => state.edits)];
    return edits.some((edit) => this.isBad(edit)) || this.statements?.restarts?.state === 'stopped';
  }

  /** The configs that no rollout locks. */
  get freeKeys(): readonly ConfigKey[] {
    const publishes = [...this.rollouts.values()];
    return configKeys.filter((key) => publishes.every((publish) => publish !== undefined && publish.key !== key));
  }

  /** The instances that still run a bad value that has been withdrawn. */
  get staleInstances(): readonly string[] {
    const current = [...this.published, ...[...this.rollouts.values()].map((publish) => publish?.edit)];
    const isStale = (edit: EditName): boolean => this.isBad(edit) && !current.includes(edit);
    return [...this.fleet].filter(([, { edits, isReady }]) => isReady && edits.some(isStale)).map(([name]) => name);
  }

  /** The log index of the newest published edit, unless it was a fix, whose undo would bring the culprit back. */
  get undoableIndex(): number | undefined {
    const [edit, index] = [...this.indexes].at(-1) ?? [];
    return edit && this.published.includes(edit) && !this.publishes.get(edit)?.removes ? index : undefined;
  }

  indexOf(edit: EditName): number | undefined {
    return this.indexes.get(edit);
  }

  hasIncident(now: number): boolean {
    return now < this.incidentEndsAt;
  }

  /** Whether the restarts have stopped for an instance that cannot end its turn, because it is sick or no longer exists. */
  needsManualStart(now: number): boolean {
    const { stop, blockers = [], waitingCount = 0 } = this.statements?.restarts ?? {};
    const sick = this.listSickInstances(now);
    // A starter that never becomes ready reports no further failure, so it shows as a blocker.
    const isBlocked = blockers.some(({ instance, reason }) => reason === 'failed' && sick.includes(instance));
    if (stop === undefined) return isBlocked && waitingCount > 0;
    return stop.kind !== 'worse' && (!this.fleet.has(stop.instance) || sick.includes(stop.instance));
  }

  listSickInstances(now: number): readonly string[] {
    return [...this.sicknesses.values()].filter(({ endsAt }) => now < endsAt).map(({ instance }) => instance);
  }

  isReady(instance: string, now: number): boolean {
    const sickness = this.sicknesses.get(instance);
    const failsProbe = sickness?.failedProbe !== undefined && now < sickness.endsAt;
    return (this.fleet.get(instance)?.isReady ?? false) && !failsProbe;
  }

  hasTrouble(now: number): boolean {
    return this.hasBadValues || this.hasIncident(now) || this.listSickInstances(now).length > 0;
  }

  observe({ truth, statements }: Observation): void {
    for (const event of truth.instanceEvents) this.follow(event);
    for (const { index, edits } of truth.publications) {
      for (const edit of edits) if (!this.indexes.has(edit)) this.indexes.set(edit, index);
      this.published = edits;
    }
    this.statements = statements ?? this.statements;
    for (const { id, state } of statements?.rollouts ?? [])
      if (state === 'finished' || state === 'halted') this.rollouts.delete(id);
  }

  record({ at, action, outcome }: Step): void {
    if (action.kind === 'publish') this.publishes.set(action.edit, action);
    if (outcome.rollout !== undefined)
      this.rollouts.set(outcome.rollout, action.kind === 'publish' ? action : undefined);
    if (action.kind === 'incident') this.incidentEndsAt = at + action.durationMs;
    if (action.kind === 'sicken') this.sicknesses.set(action.instance, { ...action, endsAt: at + action.durationMs });
    if (action.kind === 'deploy') for (const name of this.instances) this.awaited.set(name, 'stopped');
    if (action.kind === 'restart') for (const name of action.instances) this.awaited.set(name, 'ready');
    if (action.kind === 'stop-app') this.awaited.clear();
    if (action.kind === 'stop-app' || action.kind === 'start-app') this.isStopped = action.kind === 'stop-app';
  }

  private follow(event: InstanceEvent): void {
    const { instance } = event;
    const edits = this.fleet.get(instance)?.edits ?? [];
    if (this.awaited.get(instance) === event.kind) this.awaited.delete(instance);
    if (event.kind === 'started' || event.kind === 'applied')
      this.fleet.set(instance, { edits: event.edits, isReady: event.kind === 'applied' });
    else if (event.kind === 'stopped' || (event.kind === 'ended' && event.cause === 'stop'))
      this.fleet.delete(instance);
    else if (this.fleet.has(instance)) this.fleet.set(instance, { edits, isReady: event.kind === 'ready' });
  }

  private isBad(edit: EditName): boolean {
    return this.publishes.get(edit)?.effect !== 'harmless';
  }

  private isPublished(edits: Edits): boolean {
    return edits.length === this.published.length && edits.every((edit) => this.published.includes(edit));
  }
}

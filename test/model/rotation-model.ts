// Change requests that rotate a secret, in the reference model.
import {
  type Config,
  hasParticipants,
  type Intent,
  type Model,
  type Person,
  type Project,
  Refusal,
  refuse,
  type Reviewer,
  roleOf,
  roles,
  type Write,
} from './model';

export interface RotationOptions {
  readonly hasStages: boolean;
  readonly publishOnApproval: boolean;
  readonly keeps: boolean;
}

export class Rotation {
  /** The node's identifiers. */
  ids = { id: '', hash: '' };
  stage: 'pending' | 'failed' | 'rejected' | 'withdrawn' | 'published' = 'pending';
  rolloutState: 'running' | 'halted' | undefined;
  /** The candidates of its rollout. */
  writes: readonly Write[] = [];
  readonly resolve = (name: string): string | undefined =>
    name === this.secret ? this.value : this.project.resolve(name);
  readonly #approvers = new Set<Reviewer>();
  #isOutdated = false;

  constructor(
    private readonly model: Model,
    readonly project: Project,
    readonly author: Person,
    readonly secret: string,
    private readonly value: string,
    readonly options: RotationOptions,
  ) {
    this.#requireFittingStages();
    for (const earlier of project.rotations)
      if (earlier.author === author && earlier.secret === secret && !earlier.isClosed) earlier.withdraw();
    if (!project.isProtected && options.publishOnApproval) this.proceed();
    project.rotations.push(this);
  }

  get name(): string {
    return `rotation ${this.project.rotations.indexOf(this)} of ${this.project.name}`;
  }
  get isActive(): boolean {
    return this.rolloutState === 'running';
  }
  /** Whether an undo could be meant for this rotation, which has reached instances but was never published. */
  get blocksUndo(): boolean {
    return this.rolloutState !== undefined && this.stage !== 'rejected' && !this.#isOutdated;
  }
  get isClosed(): boolean {
    return this.stage === 'withdrawn' || this.stage === 'published';
  }
  get #isApproved(): boolean {
    return !this.project.isProtected || [...this.#approvers].some(this.project.letsReview);
  }
  /** The state that the API reports. */
  get state(): string {
    if (this.stage !== 'pending') return this.stage;
    return this.#isApproved ? 'approved' : 'open';
  }
  get #users(): readonly Config[] {
    return this.project.ownConfigs.filter(({ content }) => content?.['/password'] === this.secret);
  }

  #requireFittingStages(): void {
    const { protectsSecrets, requiresStages, configs } = this.project;
    const isUsed = this.#users.length > 0;
    const isTried = configs.some(({ candidate }) => candidate?.['/password'] === this.secret);
    if (this.options.hasStages && !isUsed) refuse('nothing to roll out');
    if (!this.options.hasStages && protectsSecrets && requiresStages && (isUsed || isTried)) refuse('needs stages');
  }

  #requireReviewer(person: Reviewer): void {
    if (this.isClosed) refuse('closed');
    if (!roleOf(person, this.project) || !this.project.letsReview(person)) refuse('may not review');
  }

  approve(by: Reviewer): void {
    this.#requireReviewer(by);
    if (by === this.author || this.stage === 'rejected') refuse('cannot approve');
    const isRepeated = this.#approvers.has(by);
    this.#approvers.add(by);
    if (!this.options.publishOnApproval || this.rolloutState || (isRepeated && this.stage === 'failed')) return;
    try {
      this.proceed();
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      if (!isRepeated) this.stage = 'failed';
    }
  }

  reject(by: Reviewer): void {
    this.#requireReviewer(by);
    this.halt();
    this.stage = 'rejected';
  }

  withdraw(): void {
    if (this.isClosed) refuse('closed');
    this.rolloutState = undefined;
    this.stage = 'withdrawn';
  }

  /** Publishes it, or starts its rollout. */
  proceed(): void {
    if (this.isClosed || this.stage === 'rejected' || !this.#isApproved) refuse('not approved');
    if (this.#isOutdated) refuse('the secret has changed');
    this.#requireFittingStages();
    if (!this.options.hasStages) return this.#publish();
    if (this.#users.some(({ rollout }) => rollout)) refuse('in a rollout');
    if (!hasParticipants(this.#users)) refuse('no participants');
    this.writes = this.#users.map((config) => ({ config, after: config.content }));
    // A config of an earlier attempt may no longer use the secret.
    for (const config of this.project.configs) if (config.lastRollout === this) config.lastRollout = undefined;
    for (const config of this.#users) config.lastRollout = this;
    this.stage = 'pending';
    this.rolloutState = 'running';
  }

  finish(intent: Intent): void {
    if (!this.isActive) refuse('no rollout');
    if (this.project.requiresStages && !isAllowedEmergency(intent)) refuse('needs all stages');
    this.#publish(intent.isEmergency);
  }

  #publish(isEmergency = false): void {
    this.stage = 'published';
    this.rolloutState = undefined;
    this.model.setSecret(this.project, this.secret, this.value, { ...this.options, isEmergency });
  }

  halt(): void {
    if (this.isActive) this.rolloutState = 'halted';
  }

  outdate(): void {
    this.#isOutdated = true;
    this.halt();
  }
}

export const isAllowedEmergency = ({ by, isEmergency }: Intent): boolean =>
  isEmergency === true && by !== undefined && roles[by] === 'admin';

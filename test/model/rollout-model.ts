// Rollouts in the reference model. Their stages outlast a sequence, so only an operation ends one.
import { type Intent, type Model, type Project, Refusal, refuse, roles, type Write } from './model';
import type { ChangeRequest } from './request-model';

export type RolloutAction = 'pause' | 'resume' | 'halt' | 'finish';

/** One attempt to roll out a change request. The candidates are the writes that publishing would have made. */
export class Rollout {
  state: 'running' | 'paused' | 'halted' | 'finished' = 'running';
  readonly project: Project;
  readonly wasProtected: boolean;

  constructor(
    private readonly model: Model,
    readonly request: ChangeRequest,
    readonly writes: readonly Write[],
    private readonly undoes: Intent['undoes'],
  ) {
    this.project = writes[0]!.config.project;
    this.wasProtected = this.project.isProtected;
    for (const { config } of writes) {
      config.rollout?.halt();
      config.lastRollout = this;
    }
  }

  get isActive(): boolean {
    return this.state === 'running' || this.state === 'paused';
  }

  halt(): void {
    if (this.isActive) this.state = 'halted';
  }

  control(action: RolloutAction, { by, isEmergency }: Required<Pick<Intent, 'by' | 'isEmergency'>>): void {
    if (action === 'halt' && this.state !== 'finished') return this.halt();
    if (!this.isActive) refuse('the rollout has ended');
    if (action !== 'finish') this.state = action === 'pause' ? 'paused' : 'running';
    else if (this.project.requiresStages && !(isEmergency && roles[by] === 'admin')) refuse('needs all stages');
    else this.finish();
  }

  /** Roles and approvals were checked at the start. It halts if the candidates can no longer be published. */
  finish(): void {
    const { model, request, writes, undoes } = this;
    this.state = 'finished';
    try {
      if (writes.some(({ restores }) => restores?.some((owned) => !owned.request.isRunning(model.now))))
        refuse('an expiry that it would restore has passed');
      request.change = model.commit(writes, { by: request.author, request, undoes, finishes: this });
      request.stage = 'published';
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      this.state = 'halted';
    }
  }
}

import { setTimeout as wait } from 'node:timers/promises';
import type { RolloutDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { eventually } from '../../support/common/eventually';
import { poll } from '../../support/common/poll';
import type { Administrator } from './administrator';

export const hasEnded = ({ endedAt }: RolloutDto): boolean => endedAt !== null;

/** A change request with stages, and its rollout. Every request is retried until a node gives a definite response. */
export class Rollout {
  private constructor(
    private readonly admin: Administrator,
    /** The ID of the change request, which is also that of the rollout. */
    readonly id: string,
    private readonly hash: string,
  ) {}

  /** Opens the change request without starting its rollout. A rotation has another path. */
  static async open(admin: Administrator, request: object, path = '/v1/requests'): Promise<Rollout> {
    const { id, hash } = await admin.do('POST', path, request);
    return new Rollout(admin, String(id), String(hash));
  }

  static async start(admin: Administrator, request: object): Promise<Rollout> {
    const rollout = await Rollout.open(admin, request);
    await rollout.start();
    return rollout;
  }

  async start(): Promise<void> {
    await this.admin.do('POST', '/v1/rollouts', { requestId: this.id, hash: this.hash });
  }

  /** Tries again for as long as the refusal contains this text. */
  async startDespite(temporaryRefusal: string, timeoutMs?: number): Promise<void> {
    const hasStarted = async (seen: (message: string) => string): Promise<boolean> => {
      try {
        await this.start();
        return true;
      } catch (error) {
        if (!seen(String(error)).includes(temporaryRefusal)) throw error;
        return wait(1_000, false);
      }
    };
    await eventually('the rollout starts', hasStarted, timeoutMs);
  }

  async control(action: 'pause' | 'resume' | 'halt'): Promise<void> {
    await this.admin.do('POST', `/v1/rollouts/${this.id}/${action}`, {});
  }

  async get(query = ''): Promise<RolloutDto> {
    return (await this.admin.do('GET', `/v1/rollouts/${this.id}${query}`)) as unknown as RolloutDto;
  }

  /** Fails after a timeout. */
  until(description: string, isReached: (state: RolloutDto) => boolean, timeoutMs?: number): Promise<RolloutDto> {
    const find = async (seen: (state: RolloutDto) => RolloutDto): Promise<RolloutDto | false> => {
      const state = seen(await this.get());
      return isReached(state) && state;
    };
    return eventually(`rollout ${this.id} ${description}`, find, timeoutMs);
  }

  untilEnded(timeoutMs?: number): Promise<RolloutDto> {
    return this.until('has ended', hasEnded, timeoutMs);
  }

  /** Returns the state in this stage, at the end, or after the timeout, so that the caller can report what it waits for. */
  pollUntilStage(stage: number, timeoutMs: number, intervalMs?: number): Promise<RolloutDto> {
    const isReached = (state: RolloutDto): boolean => state.stage >= stage || hasEnded(state);
    return poll(() => this.get(), isReached, timeoutMs, intervalMs);
  }

  pollUntilEnded(timeoutMs: number, intervalMs?: number): Promise<RolloutDto> {
    return this.pollUntilStage(Infinity, timeoutMs, intervalMs);
  }
}

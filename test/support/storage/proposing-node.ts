import { type CommittedEntry, LogError } from '@config-guardian/raft-node';
import { Deadline } from '../../../apps/server/src/common/deadline';
import type { RequestContext } from '../../../apps/server/src/common/http/request-context';
import type { CommandDefinition } from '../../../apps/server/src/storage/consensus/command';
import type { ConsensusNode } from '../../../apps/server/src/storage/consensus/consensus-node';
import { LogClock } from '../../../apps/server/src/storage/consensus/log/log-clock';
import { ConsensusService, type Executed } from '../../../apps/server/src/storage/consensus/consensus.service';
import type { Outcome } from '../../../apps/server/src/storage/consensus/outcome-window';
import type { RowChange } from '../../../apps/server/src/storage/consensus/state/transaction';
import { type AppliedEntry, StateMachine } from '../../../apps/server/src/storage/consensus/state-machine';
import { createRegistry } from '../node/every-feature';

/** A command to propose. */
export interface Attempt {
  readonly command: CommandDefinition;
  readonly payload: object;
  /** The user ID, or null for an anonymous request. Ignored if `isSystem` is set. */
  readonly actor: string | null;
  readonly isSystem?: boolean;
  /** The API token that the actor authenticated with. */
  readonly tokenId?: string | undefined;
  readonly commandId: string;
  readonly fingerprint: string;
}

type Result = Promise<Executed<object | null>>;

interface PendingProposal {
  readonly data: Uint8Array;
  resolve(value: { index: number; term: number; result: AppliedEntry }): void;
  reject(error: unknown): void;
}

/**
 * The real ConsensusService and state machine over an in-memory log that commits on demand. All commands proposed
 * between two commits dry-run against the same state, like concurrent requests.
 */
export class ProposingNode {
  readonly log: CommittedEntry[] = [];
  readonly applied: AppliedEntry[] = [];
  readonly service: ConsensusService;
  #pending: PendingProposal[] = [];
  #atMs = Date.UTC(2026, 0, 1);

  constructor(
    readonly machine = new StateMachine(createRegistry()),
    findUnstorable: (changes: readonly RowChange[]) => string | undefined = () => undefined,
  ) {
    const index = (): number => machine.position.index;
    const node = {
      machine,
      applied: {
        get value() {
          return index();
        },
      },
      persister: { findUnstorable },
      clock: new LogClock(() => undefined),
      log: {
        propose: (data: Uint8Array) => new Promise((resolve, reject) => this.#pending.push({ data, resolve, reject })),
      },
    };
    this.service = new ConsensusService(node as unknown as ConsensusNode);
  }

  /**
   * Dry-runs and proposes the command. Settles after the next commit, or immediately if the command never reaches the
   * log.
   */
  propose(proposed: Attempt): Result {
    const { command, payload, isSystem = false } = proposed;
    if (isSystem) return this.service.executeAsSystem(command, payload);
    return this.service.execute(command, payload, toRequestContext(proposed));
  }

  /** Returns the outcome that the command would have in the current state. */
  dryRun(proposed: Attempt): Outcome {
    return this.service.dryRun(proposed.command, proposed.payload, toRequestContext(proposed));
  }

  /** Applies the pending entries as if a snapshot had been installed, so the proposers never learn their outcomes. */
  installSnapshot(): void {
    const unknownOutcome = new LogError('outcome-unknown', 'timed out waiting for the entry to commit');
    for (const pending of this.#pending) pending.resolve = () => pending.reject(unknownOutcome);
    this.commit();
  }

  /** Commits and applies all pending proposals in order. Rethrows any error that would halt the node. */
  commit(elapsedMs = 1): void {
    const pending = this.#pending;
    this.#pending = [];
    for (const proposal of pending) {
      const { data, reject } = proposal;
      this.#atMs += elapsedMs;
      const index = this.machine.position.index + 1;
      const entry = { index, term: 1, at: this.#atMs, data };
      this.log.push(entry);
      try {
        const result = this.machine.apply(entry);
        this.applied.push(result);
        proposal.resolve({ index, term: 1, result });
      } catch (error) {
        reject(error);
        throw error;
      }
    }
  }
}

function toRequestContext({ actor, tokenId, commandId, fingerprint }: Attempt): RequestContext {
  const token = tokenId === undefined ? {} : { token: { tokenId } };
  const context = { requestId: commandId, trace: null, actorId: actor, ...token, commandId, fingerprint };
  return { ...context, deadline: Deadline.after(60_000) } as RequestContext;
}

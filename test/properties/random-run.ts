import * as fc from 'fast-check';
import { Rejected } from '../../apps/server/src/common/problems/rejected';
import { commandName } from '../../apps/server/src/storage/consensus/command';
import { tokens } from '../../apps/server/src/access/tokens/tokens.table';
import { users } from '../../apps/server/src/access/users/users.table';
import type { Attempt, ProposingNode } from '../support/storage/proposing-node';
import type { ProposalGenerator, Proposal } from './proposal-generator';
import { swapUniqueValues, generators, weightedGenerators } from './command-generators';
import { Pick } from './pick';
import { GeneratorContext } from './generator-context';
import { isUnstorable } from './random-strings';

/** A group of commands that are proposed before any of them is applied. */
export interface Burst {
  readonly seed: number;
  readonly size: number;
}

export const bursts = (length: number): fc.Arbitrary<readonly Burst[]> =>
  fc.array(fc.record({ seed: fc.integer(), size: fc.integer({ min: 1, max: 6 }) }), {
    minLength: 1,
    maxLength: length,
    size: 'max',
  });

export interface Tally {
  applied: number;
  rejected: number;
  repeated: number;
  /** Rejected before reaching the log, because the database could not store it. */
  unstorable: number;
  readonly commands: Map<string, number>;
  readonly codes: Set<string>;
}

export const emptyTally = (): Tally => ({
  applied: 0,
  rejected: 0,
  repeated: 0,
  unstorable: 0,
  commands: new Map(),
  codes: new Set(),
});

const preflightErrors =
  /^the command contains a NUL or a lone surrogate$|^an envelope field is too long$|^the command would write a value that the database cannot store: /;

/** Drives the node with commands generated from the seeds, and calls `after` once each burst is applied. */
export class RandomRun {
  readonly #generatedIds = new Map<string, string[]>();
  readonly #history: (Attempt & { readonly proposedAtIndex: number })[] = [];
  #attemptCount = 0;

  constructor(
    readonly node: ProposingNode,
    readonly tally: Tally,
    /** The generators to pick from. Repeat one to increase its weight. */
    readonly choices: readonly ProposalGenerator[] = weightedGenerators,
  ) {}

  async play(list: readonly Burst[], after: () => void | Promise<void> = () => undefined): Promise<void> {
    for (const burst of list) {
      await this.#burst(burst);
      await after();
    }
  }

  async #burst({ seed, size }: Burst): Promise<void> {
    const pick = new Pick(seed);
    const attempts = Array.from({ length: size }, () => this.#attempts(pick)).flat();
    const results = attempts.map((attempt) => this.#settle(attempt));
    this.node.commit(pick.chance(0.03) ? 86_400_000 : pick.of([0, 1, 1_000, 30_000]));
    await Promise.all(results);
  }

  #attempts(pick: Pick): readonly Attempt[] {
    const { machine } = this.node;
    const { index, lastAtMs } = machine.position;
    const context = new GeneratorContext(
      pick,
      machine.state,
      index,
      this.#generatedIds,
      ++this.#attemptCount,
      lastAtMs,
    );
    // Retry only recent commands. Once an outcome has left the deduplication window, a retry is prepared again with new
    // IDs, so it is not a duplicate.
    const recent = this.#history.filter(({ proposedAtIndex }) => proposedAtIndex > index - machine.window.length / 2);
    if (recent.length > 0 && pick.chance(0.08)) {
      const retry = pick.of(recent);
      return [pick.chance(0.8) ? retry : { ...retry, fingerprint: 'another request' }];
    }
    const hasNoUsers = machine.state.of(users).size === 0;
    const proposals: readonly Proposal[] = pick.chance(0.06)
      ? swapUniqueValues(context)
      : [hasNoUsers && generators[0] ? generators[0](context) : pick.of(this.choices)(context)];
    return proposals.map((proposal, n) => this.#attempt(proposal, context, `${this.#attemptCount}.${n}`));
  }

  #attempt(
    { command, payload, isSystem = false, actor, tokenId }: Proposal,
    context: GeneratorContext,
    name: string,
  ): Attempt {
    const identity = { commandId: `command ${name}`, fingerprint: `request ${name}` };
    const attempt = {
      command,
      payload,
      isSystem,
      tokenId,
      ...pickCaller(command, context, isSystem, actor),
      ...identity,
    };
    if (!isSystem) this.#history.push({ ...attempt, proposedAtIndex: this.node.machine.position.index });
    return attempt;
  }

  /** An API token must never allow more than its user is allowed. */
  #checkTokenPermissions(attempt: Attempt): void {
    if (attempt.tokenId === undefined || isUnstorable(attempt.payload)) return;
    if (this.node.dryRun(attempt).status === 'rejected') return;
    const withoutToken = this.node.dryRun({ ...attempt, tokenId: undefined });
    if (withoutToken.status === 'rejected')
      throw new Error(
        `${attempt.command.type} is allowed with an API token but denied to its user: ${withoutToken.code}`,
      );
  }

  async #settle(attempt: Attempt): Promise<void> {
    const { tally } = this;
    const { type, version } = attempt.command;
    const name = commandName(type, version);
    try {
      this.#checkTokenPermissions(attempt);
      const { repeated } = await this.node.propose(attempt);
      // Below cluster version 10, a session's `client` is dropped from the command.
      if (isUnstorable({ ...attempt.payload, content: '', client: null }))
        throw new Error(`${type} accepted a value that the database cannot store`);
      tally[repeated ? 'repeated' : 'applied'] += 1;
      if (!repeated) tally.commands.set(name, (tally.commands.get(name) ?? 0) + 1);
    } catch (error) {
      if (error instanceof Rejected) {
        tally.rejected += 1;
        tally.codes.add(error.code);
      } else if (error instanceof Error && preflightErrors.test(error.message)) tally.unstorable += 1;
      else throw error;
    }
  }
}

/** Makes some of the authenticated callers use an API token. */
function pickCaller(
  { requires }: Proposal['command'],
  context: GeneratorContext,
  isSystem: boolean,
  actor: string | undefined,
): { readonly actor: string | null; readonly tokenId?: string } {
  if (isSystem || requires.rule === 'anyone') return { actor: null };
  const existing = actor === undefined && context.pick.chance(0.15) ? [...context.state.of(tokens).all()] : [];
  if (existing.length === 0) return { actor: actor ?? context.actor() };
  const { id: tokenId, userId } = context.pick.of(existing);
  return { actor: userId, tokenId };
}

import fc from 'fast-check';
import { Rejected } from '../../apps/server/src/common/problems/rejected';
import { commandName } from '../../apps/server/src/consensus/command';
import { tokens } from '../../apps/server/src/tokens/tokens.table';
import { users } from '../../apps/server/src/users/users.table';
import type { Attempt, ProposingNode } from '../support/proposing-node';
import type { Maker, Proposal } from './attempt';
import { exchange, makers, weightedMakers } from './attempts';
import { Pick } from './pick';
import { Surroundings } from './surroundings';
import { isHostile } from './texts';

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
  refused: number;
  readonly commands: Map<string, number>;
  readonly codes: Set<string>;
}

export const emptyTally = (): Tally => ({
  applied: 0,
  rejected: 0,
  repeated: 0,
  refused: 0,
  commands: new Map(),
  codes: new Set(),
});

const refusals =
  /^the command contains a NUL or a lone surrogate$|^an envelope field is too long$|^the command would write a value that the database cannot store: /;

/** Drives the node with commands generated from the seeds, and calls `after` once each burst is applied. */
export class RandomRun {
  readonly #minted = new Map<string, string[]>();
  readonly #past: (Attempt & { readonly madeAt: number })[] = [];
  #number = 0;

  constructor(
    readonly node: ProposingNode,
    readonly tally: Tally,
    /** The generators to pick from. Repeat one to increase its weight. */
    readonly choices: readonly Maker[] = weightedMakers,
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
    const around = new Surroundings(pick, machine.state, index, this.#minted, ++this.#number, lastAtMs);
    // Retry only recent commands. Once an outcome has left the deduplication window, a retry is prepared again with new
    // IDs, so it is not a duplicate.
    const recent = this.#past.filter(({ madeAt }) => madeAt > index - machine.window.length / 2);
    if (recent.length > 0 && pick.chance(0.08)) {
      const again = pick.of(recent);
      return [pick.chance(0.8) ? again : { ...again, fingerprint: 'another request' }];
    }
    const first = machine.state.of(users).size === 0;
    const proposals: readonly Proposal[] = pick.chance(0.06)
      ? exchange(around)
      : [first && makers[0] ? makers[0](around) : pick.of(this.choices)(around)];
    return proposals.map((proposal, n) => this.#attempt(proposal, around, `${this.#number}.${n}`));
  }

  #attempt({ command, payload, isSystem = false, actor }: Proposal, around: Surroundings, name: string): Attempt {
    const identity = { commandId: `command ${name}`, fingerprint: `request ${name}` };
    const attempt = { command, payload, isSystem, ...callerOf(command, around, isSystem, actor), ...identity };
    if (!isSystem) this.#past.push({ ...attempt, madeAt: this.node.machine.position.index });
    return attempt;
  }

  /** An API token must never allow more than its user is allowed. */
  #requireNoMoreThanItsUser(attempt: Attempt): void {
    if (attempt.tokenId === undefined || isHostile(attempt.payload)) return;
    if (this.node.dryRun(attempt).status === 'rejected') return;
    const own = this.node.dryRun({ ...attempt, tokenId: undefined });
    if (own.status === 'rejected')
      throw new Error(`${attempt.command.type} is allowed with an API token but denied to its user: ${own.code}`);
  }

  async #settle(attempt: Attempt): Promise<void> {
    const { tally } = this;
    const { type, version } = attempt.command;
    const name = commandName(type, version);
    try {
      this.#requireNoMoreThanItsUser(attempt);
      const { repeated } = await this.node.propose(attempt);
      if (isHostile({ ...attempt.payload, content: '' }))
        throw new Error(`${type} accepted a value that the database cannot store`);
      tally[repeated ? 'repeated' : 'applied'] += 1;
      if (!repeated) tally.commands.set(name, (tally.commands.get(name) ?? 0) + 1);
    } catch (error) {
      if (error instanceof Rejected) {
        tally.rejected += 1;
        tally.codes.add(error.code);
      } else if (error instanceof Error && refusals.test(error.message)) tally.refused += 1;
      else throw error;
    }
  }
}

/** Makes some of the authenticated callers use an API token. */
function callerOf(
  { requires }: Proposal['command'],
  around: Surroundings,
  isSystem: boolean,
  actor: string | undefined,
): { readonly actor: string | null; readonly tokenId?: string } {
  if (isSystem || requires.rule === 'anyone') return { actor: null };
  const held = actor === undefined && around.pick.chance(0.15) ? [...around.state.of(tokens).all()] : [];
  if (held.length === 0) return { actor: actor ?? around.actor() };
  const { id: tokenId, userId } = around.pick.of(held);
  return { actor: userId, tokenId };
}

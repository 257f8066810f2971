import 'reflect-metadata';
import { hash } from 'node:crypto';
import { decodeEnvelope, encodeEnvelope, type Envelope } from '../../../apps/server/src/storage/consensus/envelope';
import { type AppliedEntry, StateMachine } from '../../../apps/server/src/storage/consensus/state-machine';
import type { CommittedEntry } from '../../../libs/raft-node/src';
import { createRegistry } from '../../support/node/every-feature';
import { omitSentences, rewordableSince } from '../golden-log';

/** A log entry. Steps carry their index and cluster version, so any of them can be left out. */
export interface Step {
  readonly index: number;
  readonly at: number;
  readonly clusterVersion: number;
  readonly envelope: Envelope;
}

export interface RecordedStep extends Step {
  /** A short hash of everything that is stored after the step: the state, the new history rows and the outcome. */
  readonly digest: string;
}

const registry = createRegistry();

/** A state machine that keeps the steps that it applies. */
export class LoggingMachine extends StateMachine {
  readonly steps: Step[] = [];

  constructor() {
    super(registry);
  }

  override apply(entry: CommittedEntry): AppliedEntry {
    const { index, at, data } = entry;
    if (data) this.steps.push({ index, at, clusterVersion: this.state.clusterVersion, envelope: decodeEnvelope(data) });
    return super.apply(entry);
  }
}

/** Returns the cluster version that introduced the command, or Infinity if this build lacks it. */
export function sinceOf({ type, version }: Envelope): number {
  const command = registry.command(type, version);
  return command ? (command.since ?? 1) : Infinity;
}

/** The database stores neither the order of a row's properties nor a difference between null and a missing one. */
const columnsOf = (row: object): readonly unknown[] =>
  Object.entries(row)
    .filter(([, value]) => value !== null && value !== undefined)
    .sort(([one], [other]) => (one < other ? -1 : 1));

function digestOf(machine: StateMachine, { envelope }: Step, { outcome, changes }: AppliedEntry): string {
  const isRewordable = outcome?.status === 'rejected' && sinceOf(envelope) >= rewordableSince;
  const historyRows = changes
    .filter(({ table }) => table.kind === 'history' && !(isRewordable && table.name === 'command_outcomes'))
    .map(({ table, after }) => JSON.stringify([table.name, columnsOf(after!)]))
    .sort();
  const outcomeText = JSON.stringify(outcome, isRewordable ? omitSentences : undefined);
  return hash('sha256', [machine.hash, outcomeText, ...historyRows].join('\n')).slice(0, 8);
}

export const createMachine = (): StateMachine => new StateMachine(registry);

export function applyStep(machine: StateMachine, { index, at, clusterVersion, envelope }: Step): AppliedEntry {
  machine.restore({ ...machine.position, index: index - 1, clusterVersion }, '');
  return machine.apply({ index, term: 1, at, data: encodeEnvelope(envelope) });
}

/** Adds this build's digests. The log ends before a step that throws, which no node would have proposed. */
export function record(log: readonly Step[]): readonly RecordedStep[] {
  const machine = createMachine();
  const recorded: RecordedStep[] = [];
  for (const step of log) {
    try {
      recorded.push({ ...step, digest: digestOf(machine, step, applyStep(machine, step)) });
    } catch {
      break;
    }
  }
  return recorded;
}

/** Describes the first step after which this build stores something other than what was recorded. */
export function findDifference(log: readonly RecordedStep[]): string | undefined {
  const machine = createMachine();
  for (const step of log) {
    const applied = applyStep(machine, step);
    if (digestOf(machine, step, applied) === step.digest) continue;
    const rows = applied.changes.map(({ table, key, after }) => [table.name, after ?? `${key} is deleted`]);
    return JSON.stringify({ ...step, outcome: applied.outcome, rows }, null, 2);
  }
  return undefined;
}

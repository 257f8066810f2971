import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeEnvelope, type Envelope } from '../../apps/server/src/storage/consensus/envelope';
import type { Outcome } from '../../apps/server/src/storage/consensus/outcome-window';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { createRegistry } from '../support/node/every-feature';

/** An immutable log entry and its expected outcome. `data` is base64, or null for an entry without a command. */
export interface GoldenEntry {
  readonly index: number;
  readonly term: number;
  readonly at: number;
  readonly data: string | null;
  readonly outcome: Outcome | null;
  readonly duplicate: boolean;
}

/** The expected state hash after the preceding entries. */
export interface GoldenHash {
  readonly hashAt: number;
  readonly stateHash: string;
}

export type GoldenLine = GoldenEntry | GoldenHash;

/** Tests and tools run from the repository root. */
export const goldenPath = join(process.cwd(), 'test', 'golden', 'commands.jsonl');

export const isEntry = (line: GoldenLine): line is GoldenEntry => 'data' in line;

export const linesOf = (text: string): readonly GoldenLine[] =>
  text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as GoldenLine);

export const goldenLines = (): readonly GoldenLine[] => linesOf(readFileSync(goldenPath, 'utf8'));

export const bytesOf = ({ data }: GoldenEntry): Buffer | null => (data === null ? null : Buffer.from(data, 'base64'));

export function envelopeOf(entry: GoldenEntry): Envelope | undefined {
  const data = bytesOf(entry);
  return data === null ? undefined : decodeEnvelope(data);
}

export interface GoldenReplay {
  readonly machine: StateMachine;
  /** Describes each outcome or hash that differs from the recorded one. */
  readonly differences: readonly string[];
}

/** Commands from this cluster version on can reword their rejections. Only the code and the parameters are frozen. */
export const rewordableSince = 5;

export const omitSentences = (field: string, value: unknown): unknown =>
  typeof value === 'string' && ['detail', 'message', 'cause'].includes(field) ? undefined : value;

/** Applies the log to this build's state machine and compares the results with the recorded ones. */
export function replayGolden(lines: readonly GoldenLine[], registry = createRegistry()): GoldenReplay {
  const machine = new StateMachine(registry);
  const differences: string[] = [];
  for (const line of lines) {
    if (isEntry(line)) {
      const { index, term, at, outcome, duplicate } = line;
      const applied = machine.apply({ index, term, at, data: bytesOf(line) });
      const rejected = outcome?.status === 'rejected' ? envelopeOf(line) : undefined;
      const since = (rejected && registry.command(rejected.type, rejected.version)?.since) ?? 1;
      const [expected, actual] = [
        { outcome, duplicate },
        { outcome: applied.outcome, duplicate: applied.duplicate },
      ].map((result) => JSON.stringify(result, since >= rewordableSince ? omitSentences : undefined));
      if (expected !== actual) differences.push(`entry ${index}: ${actual} instead of ${expected}`);
    } else if (machine.position.index !== line.hashAt || machine.hash !== line.stateHash) {
      differences.push(`state hash at ${machine.position.index}: ${machine.hash} instead of ${line.stateHash}`);
    }
  }
  return { machine, differences };
}

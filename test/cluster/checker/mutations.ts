import type { Random } from '../../sim/random';
import type { Operation } from './operation';
import { isUnknown } from './operation';
import type { GeneratedHistory } from './sequential-config';

/** Mutates a valid history so that it is certainly invalid. Returns undefined if the mutation does not apply. */
export type Mutation = (history: GeneratedHistory, random: Random) => readonly Operation[] | undefined;

type Done = Operation & { readonly outcome: { readonly type: 'done'; readonly version: number } };
type Found = Operation & {
  readonly outcome: { readonly type: 'found'; readonly version: number; readonly value: string };
};

const isDone = (operation: Operation): operation is Done =>
  operation.outcome.type === 'done' && operation.outcome.version !== null;
const isFound = (operation: Operation): operation is Found => operation.outcome.type === 'found';
const replaceOperation = (
  operations: readonly Operation[],
  old: Operation,
  replacement: Operation,
): readonly Operation[] => operations.map((operation) => (operation === old ? replacement : operation));

export const mutations: Readonly<Record<string, Mutation>> = {
  'a read of a version that was overwritten before the read started': ({ operations, object }, random) => {
    const candidates = operations.filter(isFound).flatMap((read) => {
      const newest = Math.max(
        0,
        ...operations
          .filter(isDone)
          .filter(({ returned }) => returned < read.called)
          .map(versionOf),
      );
      return [...object.contents]
        .filter(([version, value]) => version < newest && value !== null)
        .map(([version, value]) => ({ read, outcome: { type: 'found', version, value: value ?? '' } as const }));
    });
    const candidate = random.pick(candidates);
    return candidate && replaceOperation(operations, candidate.read, { ...candidate.read, outcome: candidate.outcome });
  },
  'a read of a version that was never written': ({ operations, object }, random) => {
    const read = random.pick(operations.filter(isFound));
    const version = object.version + operations.length;
    return read && replaceOperation(operations, read, { ...read, outcome: { ...read.outcome, version } });
  },
  'a read of content that was never written': ({ operations }, random) => {
    const read = random.pick(operations.filter(isFound));
    return read && replaceOperation(operations, read, { ...read, outcome: { ...read.outcome, value: 'nonsense' } });
  },
  'a read that ended before its content was written': ({ operations, createdBy }, random) => {
    const read = random.pick(operations.filter(isFound));
    const called = (createdBy.get(read?.outcome.version ?? 0)?.called ?? 0) - 2e-6;
    return read && replaceOperation(operations, read, { ...read, called: called - 1, returned: called });
  },
  'two writes that returned the same version': ({ operations }, random) => {
    const [first, other] = random.shuffle(operations.filter(isDone));
    return first && other && replaceOperation(operations, first, { ...first, outcome: other.outcome });
  },
  'a read of a write that was reported as failed': ({ operations, createdBy }, random) => {
    const writes = operations.filter(isFound).flatMap(({ outcome }) => createdBy.get(outcome.version) ?? []);
    const write = random.pick(writes);
    return write && operations.filter((operation) => operation !== write);
  },
  'a write that reuses the version of an acknowledged write': ({ operations, createdBy }, random) => {
    const write = random.pick(
      operations.filter((operation) => !isUnknown(operation) && isDone(operation)).filter(isDone),
    );
    const successor = write && createdBy.get(write.outcome.version + 1);
    if (write === undefined || successor === undefined || !isDone(successor)) return undefined;
    return replaceOperation(operations, successor, { ...successor, outcome: write.outcome });
  },
};

function versionOf({ outcome }: Done): number {
  return outcome.version;
}

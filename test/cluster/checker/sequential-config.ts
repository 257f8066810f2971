import type { Random } from '../../sim/random';
import type { Action, Operation, Outcome } from './operation';

/** The sequential model of one config. A linearizable service must behave like this. */
export class SequentialConfig {
  version = 0;
  value: string | null = null;
  /** The content of each version. */
  readonly contents = new Map<number, string | null>();

  execute(action: Action): Outcome {
    if (action.type === 'read')
      return this.value === null ? { type: 'missing' } : { type: 'found', version: this.version, value: this.value };
    if (action.type === 'create') return this.value === null ? this.#change(action.value) : { type: 'taken' };
    if (this.value === null) return { type: 'missing' };
    if (action.expectedVersion !== null && action.expectedVersion !== this.version)
      return { type: 'conflict', currentVersion: this.version };
    return this.#change(action.type === 'delete' ? null : action.value);
  }

  #change(value: string | null): Outcome {
    this.version += 1;
    this.value = value;
    this.contents.set(this.version, value);
    return { type: 'done', version: value === null ? null : this.version };
  }
}

export interface GeneratedHistory {
  readonly operations: readonly Operation[];
  readonly object: SequentialConfig;
  /** The operation that created each version. */
  readonly createdBy: ReadonlyMap<number, Operation>;
}

interface Plan {
  readonly client: string;
  readonly called: number;
  readonly returned: number;
  readonly executed: number;
  readonly isUnknown: boolean;
}

/**
 * Generates a valid history. Each operation takes effect at one instant between its call and its return. Some get no
 * response, and take effect on time, much later, or never.
 */
export function generateHistory(random: Random, length: number, clients: number): GeneratedHistory {
  const object = new SequentialConfig();
  const createdBy = new Map<number, Operation>();
  const plans = Array.from({ length: clients }, (_, n) => plansOf(`c${n}`, random, Math.ceil(length / clients))).flat();
  let values = 0;
  const operations = plans
    .sort((a, b) => a.executed - b.executed)
    .map((plan): Operation => {
      const action = anAction(random, object, () => `v${++values}`);
      const before = object.version;
      const outcome: Outcome = plan.executed === Infinity ? { type: 'unknown' } : object.execute(action);
      const operation: Operation = {
        client: plan.client,
        node: 'node-1',
        key: 'k',
        action,
        called: plan.called,
        calledMs: plan.called,
        outcome: plan.isUnknown ? { type: 'unknown' } : outcome,
        returned: plan.isUnknown ? Infinity : plan.returned,
        returnedMs: plan.isUnknown ? Infinity : plan.returned,
      };
      if (object.version !== before) createdBy.set(object.version, operation);
      return operation;
    });
  return { operations, object, createdBy };
}

function plansOf(client: string, random: Random, length: number): Plan[] {
  let now = random.next() * 5;
  return Array.from({ length }, () => {
    const called = (now += random.next());
    const returned = (now += random.next() * 4);
    const isUnknown = random.happens(0.1);
    const timingIndex = isUnknown ? random.below(3) : 0;
    const inTime = called + random.next() * (returned - called);
    return {
      client,
      called,
      returned,
      isUnknown,
      executed: [inTime, returned + random.next() * 20, Infinity][timingIndex] ?? 0,
    };
  });
}

function anAction(random: Random, { version, value }: SequentialConfig, newValue: () => string): Action {
  const expectedVersion = random.happens(0.2) ? null : random.happens(0.7) ? version : random.between(1, version + 1);
  const kind = random.next();
  if (kind < 0.4) return { type: 'read' };
  if (kind < (value === null ? 0.8 : 0.45)) return { type: 'create', value: newValue() };
  if (kind < 0.92) return { type: 'write', value: newValue(), expectedVersion };
  return { type: 'delete', expectedVersion };
}

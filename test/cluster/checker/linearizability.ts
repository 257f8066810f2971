import type { Specification } from './versioned-config';

/** The part of an operation that the search needs. Call and return times define the history's real-time order. */
export interface Interval {
  readonly called: number;
  /** `Infinity` if the outcome is unknown: the operation may take effect at any time after the call, or never. */
  readonly returned: number;
}

export type Verdict<State, Op> =
  /** An execution order that explains every response. */
  | { readonly type: 'linearizable'; readonly order: readonly Op[]; readonly configurations: number }
  /** No such order exists. `order` explains as many responses as possible, and leads to `state`. */
  | {
      readonly type: 'not-linearizable';
      readonly order: readonly Op[];
      readonly state: State;
      readonly configurations: number;
    }
  /** The search reached its limit. That proves nothing, so it counts as a failure. */
  | { readonly type: 'undecided'; readonly configurations: number };

/** The maximum number of configurations that a search may visit. Each takes about 200 bytes. */
export const defaultLimit = 500_000;

/**
 * Searches for an execution order that explains the history of one object (Wing and Gong 1993). A configuration is the
 * set of executed operations plus the state, and is visited only once (Lowe, "Testing for linearizability", 2017). Two
 * more rules prune the search. A completed operation that changes nothing is executed as soon as its response matches,
 * because moving it there keeps any linearization valid. Operations with unknown outcomes need not be executed.
 */
export function searchLinearization<State, Op extends Interval>(
  specification: Specification<State, Op>,
  history: readonly Op[],
  limit = defaultLimit,
): Verdict<State, Op> {
  return new Search(specification, history, limit).run();
}

interface Choice<State> {
  readonly position: number;
  readonly state: State;
}

interface Frame<State> {
  readonly state: State;
  readonly executed: number;
  readonly choices: readonly Choice<State>[];
  next: number;
}

class Search<State, Op extends Interval> {
  readonly #operations: readonly Op[];
  /** The positions of the completed and the pending operations, in call order. */
  readonly #completed: readonly number[];
  readonly #pending: readonly number[];
  readonly #isExecuted: Uint8Array;
  readonly #visited = new Set<string>();
  /** The positions of the executed operations, in execution order. */
  readonly #order: number[] = [];
  #completedLeft: number;
  /** All operations before this position in `#completed` have been executed. */
  #firstOpen = 0;
  #longest: { readonly order: readonly number[]; readonly state: State; readonly left: number };

  constructor(
    private readonly specification: Specification<State, Op>,
    history: readonly Op[],
    private readonly limit: number,
  ) {
    this.#operations = [...history].sort((a, b) => a.called - b.called);
    const positions = [...this.#operations.keys()];
    this.#completed = positions.filter((position) => this.#operation(position).returned !== Infinity);
    this.#pending = positions.filter((position) => this.#operation(position).returned === Infinity);
    this.#isExecuted = new Uint8Array(positions.length);
    this.#completedLeft = this.#completed.length;
    this.#longest = { order: [], state: specification.initial, left: this.#completedLeft };
  }

  run(): Verdict<State, Op> {
    const frames: Frame<State>[] = [];
    let choices = this.#explore(this.specification.initial);
    let state = this.specification.initial;
    for (;;) {
      if (this.#completedLeft === 0) return this.#verdict('linearizable', this.#order, state);
      if (this.#visited.size > this.limit) return { type: 'undecided', configurations: this.#visited.size };
      frames.push({ state, executed: this.#order.length, choices, next: 0 });
      const choice = this.#nextChoice(frames);
      if (choice === undefined) return this.#verdict('not-linearizable', this.#longest.order, this.#longest.state);
      this.#execute(choice.position);
      state = choice.state;
      choices = this.#explore(state);
    }
  }

  #verdict(
    type: 'linearizable' | 'not-linearizable',
    positions: readonly number[],
    state: State,
  ): Exclude<Verdict<State, Op>, { type: 'undecided' }> {
    const order = positions.map((position) => this.#operation(position));
    return { type, order, state, configurations: this.#visited.size };
  }

  #operation(position: number): Op {
    return this.#operations[position] as Op;
  }

  /** Backtracks to the most recent configuration with an untried choice, and returns that choice. */
  #nextChoice(frames: Frame<State>[]): Choice<State> | undefined {
    for (let frame = frames.at(-1); frame !== undefined; frame = frames.at(-1)) {
      this.#rememberLongest(frame.state);
      while (this.#order.length > frame.executed) this.#undo();
      const choice = frame.choices[frame.next++];
      if (choice !== undefined) return choice;
      frames.pop();
    }
    return undefined;
  }

  #rememberLongest(state: State): void {
    if (this.#completedLeft >= this.#longest.left) return;
    this.#longest = { order: [...this.#order], state, left: this.#completedLeft };
  }

  /**
   * Executes the operations that change nothing, then returns the possible next ones. Returns none if this
   * configuration was already visited.
   */
  #explore(state: State): readonly Choice<State>[] {
    let choices = this.#enabled(state);
    for (
      let readOnly = readOnlyChoices(choices, state);
      readOnly.length > 0;
      readOnly = readOnlyChoices(choices, state)
    ) {
      for (const { position } of readOnly) this.#execute(position);
      choices = this.#enabled(state);
    }
    const key = this.#keyOf(state);
    if (this.#visited.has(key)) return [];
    this.#visited.add(key);
    return choices;
  }

  /** Returns the operations that can execute now: those called before any remaining completed operation returned. */
  #enabled(state: State): readonly Choice<State>[] {
    const enabledChoices: Choice<State>[] = [];
    const add = (position: number): void => {
      const next = this.specification.step(state, this.#operation(position));
      if (next !== undefined) enabledChoices.push({ position, state: next });
    };
    let firstReturn = Infinity;
    for (let n = this.#firstOpen; n < this.#completed.length; n++) {
      const position = this.#completed[n] as number;
      if (this.#isExecuted[position] === 1) continue;
      const { called, returned } = this.#operation(position);
      if (called > firstReturn) break;
      firstReturn = Math.min(firstReturn, returned);
      add(position);
    }
    for (const position of this.#pending) {
      if (this.#operation(position).called > firstReturn) break;
      if (this.#isExecuted[position] === 0) add(position);
    }
    return enabledChoices;
  }

  #execute(position: number): void {
    this.#isExecuted[position] = 1;
    this.#order.push(position);
    if (this.#operation(position).returned === Infinity) return;
    this.#completedLeft--;
    while (
      this.#firstOpen < this.#completed.length &&
      this.#isExecuted[this.#completed[this.#firstOpen] as number] === 1
    )
      this.#firstOpen++;
  }

  #undo(): void {
    const position = this.#order.pop() as number;
    this.#isExecuted[position] = 0;
    if (this.#operation(position).returned === Infinity) return;
    this.#completedLeft++;
    while (this.#firstOpen > 0 && (this.#completed[this.#firstOpen - 1] as number) >= position) this.#firstOpen--;
  }

  /** Uses the full configuration rather than a hash, because a collision could hide a linearization. */
  #keyOf(state: State): string {
    const ahead: number[] = [];
    for (let n = this.#firstOpen, left = this.#completed.length - this.#completedLeft - n; left > 0; n++) {
      const position = this.#completed[n] as number;
      if (this.#isExecuted[position] === 0) continue;
      ahead.push(position);
      left--;
    }
    const pending = this.#pending.filter(
      (position) => this.#isExecuted[position] === 1 && !this.specification.isSpent(state, this.#operation(position)),
    );
    return `${this.specification.keyOf(state)} ${this.#firstOpen} ${ahead.join()} ${pending.join()}`;
  }
}

function readOnlyChoices<State>(choices: readonly Choice<State>[], state: State): readonly Choice<State>[] {
  return choices.filter((choice) => choice.state === state);
}

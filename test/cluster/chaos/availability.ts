/** Availability as clients see it: an operation that exceeds their timeout has failed, even if it completes later. */
export class Availability {
  readonly #latenciesMs: number[] = [];
  #dueCount = 0;

  constructor(
    readonly label: string,
    private readonly timeoutMs: number,
  ) {}

  add(latenciesMs: readonly number[]): void {
    for (const time of latenciesMs) this.#latenciesMs.push(time);
  }

  /** Sets the number of operations that were due. Any that never completed count as failed. */
  expect(count: number): void {
    this.#dueCount = count;
  }

  get operations(): number {
    return Math.max(this.#dueCount, this.#latenciesMs.length);
  }

  /** The fraction of successful operations, from 0 to 1. */
  get share(): number {
    return this.#shareWithin(this.timeoutMs);
  }

  get text(): string {
    const sorted = this.#latenciesMs.toSorted((a, b) => a - b);
    const quantile = (q: number): string => `${(sorted[Math.floor(q * (sorted.length - 1))] ?? 0).toFixed(0)} ms`;
    return (
      `${this.label}: ${this.operations} operations, ${percent(this.share)} within ${this.timeoutMs} ms, ` +
      `${percent(this.#shareWithin(1_000))} within 1000 ms; median ${quantile(0.5)}, p99 ${quantile(0.99)}, ` +
      `p99.9 ${quantile(0.999)}, slowest ${quantile(1)}`
    );
  }

  #shareWithin(ms: number): number {
    return this.operations === 0 ? 0 : this.#latenciesMs.filter((time) => time <= ms).length / this.operations;
  }
}

/** Rounded down, because 99.9996 % is not 100 %. */
export const percent = (share: number): string => `${(Math.floor(share * 100_000) / 1_000).toFixed(3)} %`;

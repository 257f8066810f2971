/** Upper bounds of the request duration histogram buckets, in seconds. */
export const durationBuckets = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10] as const;

export interface ReadLabels {
  readonly method: string;
  readonly route: string;
  readonly status: string;
}

/** Reads with the same labels and the same duration bucket. */
export interface CountedReads extends ReadLabels {
  count: number;
  /** The sum of their durations. */
  seconds: number;
}

export type ReadCounts = readonly CountedReads[];

/** Counts the reads that a worker has served since its last report to the node. */
export class WorkerCounts {
  #counts = new Map<string, CountedReads>();

  add({ method, route, status }: ReadLabels, seconds: number): void {
    const bucket = durationBuckets.findIndex((bound) => seconds <= bound);
    const key = `${method} ${route} ${status} ${bucket}`;
    const entry = this.#counts.get(key);
    if (entry) {
      entry.count += 1;
      entry.seconds += seconds;
    } else this.#counts.set(key, { method, route, status, count: 1, seconds });
  }

  drain(): ReadCounts {
    const counts = [...this.#counts.values()];
    this.#counts = new Map();
    return counts;
  }
}

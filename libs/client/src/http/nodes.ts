/** The nodes in random order, which spreads clients across the cluster. A client stays with one node until it fails. */
export class Nodes {
  readonly #urls: readonly URL[];
  #position = 0;
  #attempts = 1;

  constructor(urls: readonly URL[], random: () => number) {
    this.#urls = urls
      .map((url) => ({ url, rank: random() }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ url }) => url);
  }

  get count(): number {
    return this.#urls.length;
  }

  get current(): URL {
    return this.#urls[this.#position] as URL;
  }

  /** All nodes, starting with the current one. */
  fromCurrent(): readonly URL[] {
    return [...this.#urls.slice(this.#position), ...this.#urls.slice(0, this.#position)];
  }

  /** Whether every node has been tried since the last success. */
  get allTried(): boolean {
    return this.#attempts > this.count;
  }

  advance(): void {
    this.#position = (this.#position + 1) % this.count;
    this.#attempts += 1;
  }

  /** Restarts the count of tried nodes; see `allTried`. */
  beginRound(): void {
    this.#attempts = 1;
  }
}

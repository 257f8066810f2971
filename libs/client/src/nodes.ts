/** The nodes in random order, which spreads clients across the cluster. A client stays with one node until it fails. */
export class Nodes {
  readonly #urls: readonly URL[];
  #place = 0;
  #asked = 1;

  constructor(urls: readonly URL[], random: () => number) {
    this.#urls = urls
      .map((url) => ({ url, rank: random() }))
      .sort((one, other) => one.rank - other.rank)
      .map(({ url }) => url);
  }

  get count(): number {
    return this.#urls.length;
  }

  get current(): URL {
    return this.#urls[this.#place] as URL;
  }

  /** All nodes, starting with the current one. */
  fromCurrent(): readonly URL[] {
    return [...this.#urls.slice(this.#place), ...this.#urls.slice(0, this.#place)];
  }

  /** Whether every node has been tried since the last success. */
  get wereAllAsked(): boolean {
    return this.#asked > this.count;
  }

  moveOn(): void {
    this.#place = (this.#place + 1) % this.count;
    this.#asked += 1;
  }

  beginRound(): void {
    this.#asked = 1;
  }
}

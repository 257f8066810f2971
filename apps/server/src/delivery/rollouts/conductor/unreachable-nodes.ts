/** By then the node's clients have moved to other nodes, or have dropped their candidates. */
const ignoreAfterMs = 75_000;

/** Remembers for how long each node has been unreachable. */
export class UnreachableNodes {
  #since = new Map<string, number>();

  /** Takes the nodes that did not respond just now, and returns those that may still have holders. */
  update(nodeIds: readonly string[], now: number): readonly string[] {
    this.#since = new Map(nodeIds.map((id) => [id, this.#since.get(id) ?? now]));
    return [...this.#since].flatMap(([id, since]) => (now - since < ignoreAfterMs ? id : []));
  }
}

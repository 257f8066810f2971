/** After this time, the node's clients have moved to other nodes, or have dropped the values of their rollouts. */
const ignoreAfterMs = 75_000;

/**
 * A rollout waits while a node does not respond, because that node's instances may be failing unseen. This class limits
 * that wait. `RolloutSurvey` calls `update` after each request to the other nodes.
 */
export class UnreachableNodes {
  #since = new Map<string, number>();

  /** Takes the nodes that did not respond just now, and returns those that are still worth waiting for. */
  update(nodeIds: readonly string[], now: number): readonly string[] {
    this.#since = new Map(nodeIds.map((id) => [id, this.#since.get(id) ?? now]));
    const recent = [...this.#since].filter(([, since]) => now - since < ignoreAfterMs);
    return recent.map(([id]) => id);
  }
}

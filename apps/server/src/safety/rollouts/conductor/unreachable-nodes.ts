/**
 * After this time, an unreachable node's clients have moved to other nodes, or have returned to the published values,
 * which they do after a minute without a node.
 */
const ignoreAfterMs = 75_000;

/**
 * A rollout waits while a node does not respond, because that node's instances may be failing unseen. This class limits
 * that wait. `RolloutSurvey` calls `update` after each request to the other nodes.
 */
export class UnreachableNodes {
  /** When each unreachable node first failed to respond, by node ID. */
  #since = new Map<string, number>();

  /**
   * Takes the nodes that did not respond just now, and returns those that are still worth waiting for. `now` is from
   * `performance.now`.
   */
  update(nodeIds: readonly string[], now: number): readonly string[] {
    this.#since = new Map(nodeIds.map((id) => [id, this.#since.get(id) ?? now]));
    const recent = [...this.#since].filter(([, since]) => now - since < ignoreAfterMs);
    return recent.map(([id]) => id);
  }
}

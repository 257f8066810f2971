import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LinkProxy } from './link-proxy';

/** The network between the nodes: one proxy for each pair and direction. */
export class Links {
  readonly #addresses = new Map<string, string>();
  /** Keyed by the connecting node, then by its target. */
  readonly #proxies = new Map<string, Map<string, LinkProxy>>();

  constructor(private readonly directory: string) {}

  /** Adds a node that others reach at this address. Any previous address of the node stops working. */
  async add(nodeId: string, address: string): Promise<void> {
    await this.remove(nodeId);
    this.#addresses.set(nodeId, address);
    this.#proxies.set(nodeId, new Map());
    for (const other of this.#addresses.keys()) {
      if (other === nodeId) continue;
      this.#proxies.get(other)?.set(nodeId, await LinkProxy.to(address));
      this.#proxies.get(nodeId)?.set(other, await LinkProxy.to(this.#addressOf(other)));
    }
    this.#write();
  }

  async remove(nodeId: string): Promise<void> {
    const links = [...(this.#proxies.get(nodeId)?.values() ?? [])];
    this.#proxies.delete(nodeId);
    this.#addresses.delete(nodeId);
    for (const others of this.#proxies.values()) {
      const link = others.get(nodeId);
      if (link !== undefined) links.push(link);
      others.delete(nodeId);
    }
    await Promise.all(links.map((link) => link.close()));
    this.#write();
  }

  /** The environment variables that make a node connect through its links. */
  variablesOf(nodeId: string): Readonly<Record<string, string>> {
    return {
      CLUSTER_LINKS: this.#fileOf(nodeId),
      NODE_OPTIONS: `--require ${JSON.stringify(join(process.cwd(), 'test/cluster/links/redirect-connections.cjs'))}`,
    };
  }

  /** Returns the link through which `from` connects to `to`. */
  link(from: string, to: string): LinkProxy {
    const link = this.#proxies.get(from)?.get(to);
    if (link === undefined) throw new Error(`there is no link from ${from} to ${to}`);
    return link;
  }

  /** Drops everything that `from` sends to `to`, on all connections. `from` still receives what `to` sends. */
  cutOneWay(from: string, to: string): void {
    this.link(from, to).cut('forward');
    this.link(to, from).cut('backward');
  }

  cut(nodeId: string, other: string): void {
    this.cutOneWay(nodeId, other);
    this.cutOneWay(other, nodeId);
  }

  /** Isolates these nodes from all others. */
  partition(side: readonly string[]): void {
    for (const nodeId of side)
      for (const other of this.#addresses.keys()) if (!side.includes(other)) this.cut(nodeId, other);
  }

  /** Gives every connection from and to this node the round-trip time, as if the node were in another region. */
  setRoundTrip(nodeId: string, roundTripMs: number): void {
    for (const other of this.#addresses.keys()) {
      if (other === nodeId) continue;
      this.link(nodeId, other).delay(roundTripMs / 2);
      this.link(other, nodeId).delay(roundTripMs / 2);
    }
  }

  healAll(): void {
    for (const links of this.#proxies.values())
      for (const link of links.values()) {
        link.heal();
        link.delay(0);
      }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#proxies.values()].flatMap((links) => [...links.values()].map((link) => link.close())));
  }

  #addressOf(nodeId: string): string {
    return this.#addresses.get(nodeId) ?? '';
  }

  #fileOf(nodeId: string): string {
    return join(this.directory, `links-of-${nodeId}.json`);
  }

  /** Replaces each file atomically, because nodes may read it at any time. */
  #write(): void {
    for (const [nodeId, links] of this.#proxies) {
      const table = [...links].map(([other, link]) => [this.#addressOf(other), link.address]);
      writeFileSync(`${this.#fileOf(nodeId)}.new`, JSON.stringify(Object.fromEntries(table)));
      renameSync(`${this.#fileOf(nodeId)}.new`, this.#fileOf(nodeId));
    }
  }
}

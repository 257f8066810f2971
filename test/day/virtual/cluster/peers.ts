import type { PeerMethod } from '../../../../apps/server/src/storage/consensus/peers/peer-network';
import type { VirtualProcess } from '../system/scheduler';
import { incarnation } from './replica';

/** Takes the place of the server's `PeerNetwork`. Requests take no time, and a node that is down refuses them. */
export class Peers {
  readonly hasPeers = true;
  readonly identity: { readonly nodeId: string; readonly incarnation: string };
  readonly #methods = new Map<string, PeerMethod>();

  constructor(
    private readonly process: VirtualProcess,
    private readonly findPeer: (nodeId: string) => Peers | undefined,
  ) {
    this.identity = { nodeId: process.name, incarnation };
  }

  on(method: string, handler: PeerMethod): void {
    this.#methods.set(method, handler);
  }

  request(nodeId: string, method: string, body: unknown): Promise<unknown> {
    const peer = this.findPeer(nodeId);
    const text = JSON.stringify(body);
    return new Promise((resolve, reject) => {
      const fail = (error: unknown): void => void this.process.after(0, () => reject(error));
      if (!peer || peer.process.hasExited) return fail(new Error(`${nodeId} is unreachable`));
      const forgetPeer = peer.process.onExit(() => fail(new Error(`${nodeId} has closed the connection`)));
      peer.process.after(0, () => {
        void peer
          .#handle(method, text, this)
          .then((response) => this.process.after(0, () => resolve(JSON.parse(response))), fail)
          .then(forgetPeer);
      });
    });
  }

  async #handle(method: string, text: string, from: Peers): Promise<string> {
    const handler = this.#methods.get(method);
    if (!handler) throw new Error(`no handler for ${method}`);
    return JSON.stringify((await handler(JSON.parse(text), from.identity as never)) ?? {});
  }
}

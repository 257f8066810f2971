import type { OutgoingFrame } from './outgoing-frame';
import { PeerError } from './transport';

/** Node's timers fire immediately if given a longer delay. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;

interface PendingRequest {
  readonly frame: OutgoingFrame;
  readonly timer: NodeJS.Timeout;
  readonly resolve: (body: Uint8Array) => void;
  readonly reject: (error: PeerError) => void;
}

/** The requests on one connection that are still waiting for a response. */
export class PendingRequests {
  private readonly pending = new Map<number, PendingRequest>();
  private lastId = 0;

  get size(): number {
    return this.pending.size;
  }

  /** `remainingMs` is negative if connecting took longer than the request's timeout. */
  add(frameOf: (id: number) => OutgoingFrame, remainingMs: number, onSettled: () => void) {
    const timeoutMs = Math.max(0, remainingMs);
    const id = (this.lastId += 1);
    const frame = frameOf(id);
    const response = new Promise<Uint8Array>((resolve, reject) => {
      const timer = setTimeout(() => this.onTimeout(id, timeoutMs), Math.min(timeoutMs, MAX_TIMEOUT_MS));
      this.pending.set(id, { frame, timer, resolve, reject });
    });
    return { frame, response: response.finally(onSettled) };
  }

  onResponse(id: number, body: Uint8Array): void {
    this.remove(id)?.resolve(body);
  }

  onFailure(id: number, error: PeerError): void {
    this.remove(id)?.reject(error);
  }

  onConnectionClose(reason: string): void {
    for (const [id, { frame }] of [...this.pending]) {
      this.onFailure(id, new PeerError(frame.sent === true ? 'disconnected' : 'unreachable', reason));
    }
  }

  private onTimeout(id: number, timeoutMs: number): void {
    const frame = this.pending.get(id)!.frame;
    frame.cancelled = true;
    const code = frame.sent === true ? 'timeout' : 'unreachable';
    this.onFailure(id, new PeerError(code, `no response within ${Math.round(timeoutMs)} ms`));
  }

  private remove(id: number): PendingRequest | undefined {
    const pending = this.pending.get(id);
    if (pending !== undefined) {
      clearTimeout(pending.timer);
      this.pending.delete(id);
    }
    return pending;
  }
}

import type { Socket } from 'node:net';
import { DenseSet } from '../../../common/dense-set';

/** Maximum disconnects handled per turn of the event loop. Each costs about 0.1 ms. */
const maxEndsPerTurn = 50;

interface TrackedSocket {
  readonly socket: Socket;
  isFlowing: boolean;
}

/**
 * Throttles disconnect handling for all streams. When a load balancer or network fails, thousands of connections end at
 * once, and the event loop would process them all before any other work. So after the first batch, the remaining
 * sockets are paused, and a few are resumed in each following turn.
 */
export class StreamSockets {
  readonly #open = new DenseSet<TrackedSocket>();
  #endsThisTurn = 0;
  #paused: TrackedSocket[] = [];
  #isTurnScheduled = false;

  add(socket: Socket): void {
    const slot = this.#open.add({ socket, isFlowing: true });
    let hasEnded = false;
    // Listen for `end` too, because `close` fires only after the event loop has processed all other sockets.
    const end = (): void => {
      if (hasEnded) return;
      hasEnded = true;
      this.#open.remove(slot);
      this.#onEnd();
    };
    socket.once('end', end).once('error', end).once('close', end);
  }

  #onEnd(): void {
    this.#endsThisTurn += 1;
    this.#scheduleTurn();
    if (this.#endsThisTurn % maxEndsPerTurn !== 0) return;
    for (const tracked of this.#open.all()) {
      if (!tracked.isFlowing) continue;
      tracked.isFlowing = false;
      tracked.socket.pause();
      this.#paused.push(tracked);
    }
  }

  #scheduleTurn(): void {
    if (this.#isTurnScheduled) return;
    this.#isTurnScheduled = true;
    setImmediate(() => this.#nextTurn());
  }

  #nextTurn(): void {
    this.#isTurnScheduled = false;
    this.#endsThisTurn = 0;
    for (const tracked of this.#paused.splice(-maxEndsPerTurn)) {
      tracked.isFlowing = true;
      tracked.socket.resume();
    }
    if (this.#paused.length > 0) this.#scheduleTurn();
  }
}

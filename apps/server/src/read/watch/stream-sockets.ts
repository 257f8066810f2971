import type { Socket } from 'node:net';
import { DenseSet } from '../../common/dense-set';

/** Maximum disconnects handled per turn of the event loop. Each costs about 0.1 ms. */
const mostEnds = 50;

interface Heard {
  readonly socket: Socket;
  isHeard: boolean;
}

/**
 * Throttles disconnect handling for all streams. When a load balancer or network fails, thousands of connections end at
 * once, and the event loop would process them all before any other work. So after the first batch, the remaining
 * sockets are paused, and a few are resumed in each following turn.
 */
export class StreamSockets {
  readonly #open = new DenseSet<Heard>();
  #ends = 0;
  #unheard: Heard[] = [];
  #isTurnAhead = false;

  add(socket: Socket): void {
    const place = this.#open.add({ socket, isHeard: true });
    let hasEnded = false;
    // Listen for `end` too, because `close` fires only after the event loop has processed all other sockets.
    const end = (): void => {
      if (hasEnded) return;
      hasEnded = true;
      this.#open.remove(place);
      this.#onEnd();
    };
    socket.once('end', end).once('error', end).once('close', end);
  }

  #onEnd(): void {
    this.#ends += 1;
    this.#awaitTurn();
    if (this.#ends % mostEnds !== 0) return;
    for (const one of this.#open.all()) {
      if (!one.isHeard) continue;
      one.isHeard = false;
      one.socket.pause();
      this.#unheard.push(one);
    }
  }

  #awaitTurn(): void {
    if (this.#isTurnAhead) return;
    this.#isTurnAhead = true;
    setImmediate(() => this.#nextTurn());
  }

  #nextTurn(): void {
    this.#isTurnAhead = false;
    this.#ends = 0;
    for (const one of this.#unheard.splice(-mostEnds)) {
      one.isHeard = true;
      one.socket.resume();
    }
    if (this.#unheard.length > 0) this.#awaitTurn();
  }
}

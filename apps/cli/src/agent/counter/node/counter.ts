// Runs in a Node process of the service. It counts as the SDK does, and sends the totals to the agent. It must never
// throw, block, print, or keep the process alive.
import { writeSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { systemClock } from '../../../../../../libs/client/src/common/clock';
import { prependListenerQuietly, subscribeSafely } from '../../../../../../libs/client/src/signals/channels';
import { ProcessSignals } from '../../../../../../libs/client/src/signals/process-signals';
import type { CounterMessage } from '../counter-message';

const intervalMs = 1_000;

class Counter {
  readonly #signals: ProcessSignals;
  #socket: Socket | undefined;
  #hasSent = false;
  #isBusy = false;

  constructor(
    private readonly socketPath: string,
    private readonly token: string,
    probePaths: readonly string[],
  ) {
    this.#signals = ProcessSignals.acquire(systemClock, probePaths);
  }

  /** A request may kill the process before the next regular message, so the agent learns of the first one immediately. */
  onRequest(): void {
    if (!this.#isBusy && this.#signals.countUnanswered() > 0) this.send();
  }

  send(): void {
    try {
      const unanswered = this.#signals.countUnanswered();
      this.#isBusy = unanswered > 0;
      const message: CounterMessage = { totals: this.#signals.read(), unanswered };
      // The first line break ends a line that was only partly written.
      this.#write(`\n${JSON.stringify({ ...message, token: this.token })}\n`);
    } catch {
      // The agent is stopped or gone. If it returns, the next message has all counts.
    }
  }

  /** `socket.write` would queue what a stopped agent does not read, and a queued write keeps the process alive. */
  #write(line: string): void {
    // The agent takes a new connection for a new process, and would count the totals again.
    if (!this.#socket || (this.#socket.destroyed && !this.#hasSent))
      this.#socket = connect(this.socketPath)
        .on('error', () => undefined)
        .unref();
    const { _handle: handle } = this.#socket as { readonly _handle?: { readonly fd: number } | null };
    if (!handle) return;
    writeSync(handle.fd, line);
    this.#hasSent = true;
  }
}

export function startCounter(socketPath: string, token: string, probePaths: readonly string[]): void {
  const counter = new Counter(socketPath, token, probePaths);
  subscribeSafely('http.server.request.start', () => counter.onRequest());
  subscribeSafely('http2.server.stream.start', () => counter.onRequest());
  setInterval(() => counter.send(), intervalMs).unref();
  prependListenerQuietly(process, 'exit', () => counter.send());
  counter.send();
}

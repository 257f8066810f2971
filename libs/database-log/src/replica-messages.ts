import { PeerError, type PeerIdentity } from '@config-guardian/raft-node';
import { randomUUID } from 'node:crypto';
import type { Row } from './prepared-query';
import type { Session } from './session';
import { messageChannel, receiveMessages, sendMessages } from './statements';
import { bytesArray, textArray } from './text-array';

interface Message {
  readonly id: string;
  readonly receiver: string;
  /** A method name for a request, or `answer` or `error` for a response. */
  readonly kind: string;
  readonly body: Buffer;
}

interface PendingRequest {
  readonly timer: NodeJS.Timeout;
  readonly resolve: (body: Uint8Array) => void;
  readonly reject: (error: PeerError) => void;
}

export interface ReplicaMessagesOptions {
  readonly member: string;
  readonly handleRequest: (method: string, body: Uint8Array, from: PeerIdentity) => Promise<Uint8Array>;
  readonly peerOf: (member: string) => PeerIdentity | undefined;
}

const [responseKind, errorKind] = ['answer', 'error'];

/**
 * Sends requests to other replicas without a direct network connection: messages are rows in a table, and a NOTIFY
 * wakes the receiver. Messages queued during a statement are sent together with the next one. If a message is lost, its
 * request times out.
 */
export class ReplicaMessages {
  readonly #requests = new Map<string, PendingRequest>();
  #outgoing: Message[] = [];
  #isSending = false;
  #isReceiving = false;
  #hasMore = false;
  #session: Session | undefined;

  constructor(private readonly options: ReplicaMessagesOptions) {}

  async setSession(session: Session): Promise<void> {
    this.#session = session;
    session.onNotification((receiver) => {
      if (receiver === this.options.member) void this.#receive();
    });
    await session.run(`LISTEN ${messageChannel}`).catch(() => undefined);
    void this.#receive();
    void this.#send();
  }

  request(receiver: string, method: string, body: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    const id = randomUUID();
    return new Promise((resolve, reject) => {
      const onTimeout = (): void => {
        this.#requests.delete(id);
        reject(new PeerError('timeout', `no response within ${Math.round(timeoutMs)} ms`));
      };
      this.#requests.set(id, { timer: setTimeout(onTimeout, timeoutMs), resolve, reject });
      this.#enqueue({ id, receiver, kind: method, body: Buffer.from(body) });
    });
  }

  end(): void {
    this.#session = undefined;
    for (const { timer, reject } of this.#requests.values()) {
      clearTimeout(timer);
      reject(new PeerError('disconnected', 'the log is stopped'));
    }
    this.#requests.clear();
  }

  #enqueue(message: Message): void {
    this.#outgoing.push(message);
    void this.#send();
  }

  async #send(): Promise<void> {
    const session = this.#session;
    if (this.#isSending || this.#outgoing.length === 0 || session === undefined || session.closeReason) return;
    this.#isSending = true;
    const messages = this.#outgoing.splice(0);
    try {
      await session.query(sendMessages, [
        textArray(messages.map(({ id }) => id)),
        textArray(messages.map(({ receiver }) => receiver)),
        textArray(messages.map(() => this.options.member)),
        textArray(messages.map(({ kind }) => kind)),
        bytesArray(messages.map(({ body }) => body)),
      ]);
    } catch {
      // The lost requests will time out.
    }
    this.#isSending = false;
    void this.#send();
  }

  /** Fetches again if a notification arrives during a fetch, because that fetch may not see the new message. */
  async #receive(): Promise<void> {
    this.#hasMore = true;
    if (this.#isReceiving) return;
    this.#isReceiving = true;
    try {
      while (this.#hasMore && this.#session && !this.#session.closeReason) {
        this.#hasMore = false;
        for (const row of await this.#session.query(receiveMessages, [this.options.member])) void this.#handle(row);
      }
    } catch {
      // The messages are fetched on the next connection.
    }
    this.#isReceiving = false;
  }

  async #handle([id, sender, kind, text]: Row): Promise<void> {
    const body = Buffer.from(String(text).slice(2), 'hex');
    if (kind !== responseKind && kind !== errorKind)
      return this.#respond(String(id), String(sender), String(kind), body);
    const request = this.#requests.get(String(id));
    if (request === undefined) return;
    this.#requests.delete(String(id));
    clearTimeout(request.timer);
    if (kind === responseKind) return request.resolve(body);
    const { code, message } = JSON.parse(body.toString()) as { readonly code: string; readonly message: string };
    request.reject(new PeerError(code, message));
  }

  async #respond(id: string, sender: string, method: string, request: Buffer): Promise<void> {
    const from = this.options.peerOf(sender);
    if (from === undefined) return;
    try {
      const body = Buffer.from(await this.options.handleRequest(method, request, from));
      this.#enqueue({ id, receiver: sender, kind: responseKind, body });
    } catch (error) {
      const { code, message } = error instanceof PeerError ? error : { code: 'failed', message: String(error) };
      this.#enqueue({ id, receiver: sender, kind: errorKind, body: Buffer.from(JSON.stringify({ code, message })) });
    }
  }
}

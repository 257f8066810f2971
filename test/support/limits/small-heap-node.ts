import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { NodeProcess } from '../node/node-process';
import { temporaryDirectory } from '../postgres/postgres-directory';
import { adminPassword } from '../node/remote-world';
import { RawClient, type RawResponse } from './raw-client';

export const mebibyte = 1024 ** 2;
/** The default of MAX_RESPONSE_BYTES. */
export const maxResponseBytes = 8 * mebibyte;

const variables = {
  NODE_OPTIONS: '--max-old-space-size=512',
  ADMIN_PASSWORD: adminPassword,
  ACCESS_TOKEN_TTL: '1d',
  SECRETS_KEYS: `test:${'k'.repeat(32)}`,
};

/** A node with a 512 MB heap. */
export class SmallHeapNode {
  client!: RawClient;
  readonly #directory = temporaryDirectory();
  #node: NodeProcess | undefined;

  constructor(private readonly extraVariables: Readonly<Record<string, string>> = {}) {}

  get pid(): number {
    if (!this.#node) throw new Error('the node has not been started');
    return this.#node.pid;
  }

  get output(): string {
    return this.#node?.output ?? '';
  }

  /** Starts a new node unless the last one is ready, so that a crash fails only the test that caused it. */
  async ensureReady(): Promise<void> {
    if (await this.#node?.isReady()) return;
    await this.#node?.kill();
    this.#node = await NodeProcess.onTestServer(mkdtempSync(join(this.#directory.path, 'node-')), {
      ...variables,
      ...this.extraVariables,
    });
    await this.#node.start();
    this.client = await RawClient.logIn(this.#node.url, adminPassword);
  }

  readonly get = (path: string): Promise<RawResponse> => this.client.sendUntilServed({ method: 'GET', path });

  readonly post = (path: string, body: string | object): Promise<RawResponse> =>
    this.client.sendUntilServed({ method: 'POST', path, body: typeof body === 'string' ? body : JSON.stringify(body) });

  /** `ensureReady` then starts a new node. */
  async stop(): Promise<void> {
    await this.#node?.kill();
  }

  async close(): Promise<void> {
    await this.stop();
    this.#directory.remove();
  }
}

/** Checks the size first, so that a failure does not print megabytes. */
export function bodyOf({ status, bytes, text }: RawResponse, expectedStatus: number, maxBytes = maxResponseBytes) {
  expect(bytes).toBeLessThanOrEqual(maxBytes);
  expect({ status, text: text.slice(0, 500) }).toMatchObject({ status: expectedStatus });
  return JSON.parse(text);
}

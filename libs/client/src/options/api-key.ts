import { createHash } from 'node:crypto';

/** Holds the API key, and reloads it when a node rejects it, in case it was rotated. */
export class ApiKey {
  #currentKey: string | undefined;
  #lastAcceptedKey: string | undefined;
  /** The current key's project, as reported by a node. */
  #reportedProject: { readonly apiKey: string | undefined; readonly project: string } | undefined;

  constructor(
    private readonly loadKey: () => Promise<string>,
    private readonly warn: (message: string) => void,
  ) {}

  /** Loads the key on first use. Until that succeeds, each call retries and rejects with the error. */
  async current(): Promise<string> {
    return (this.#currentKey ??= await this.loadKey());
  }

  get loaded(): string {
    return this.#currentKey ?? '';
  }

  /** Reloads the key. Resolves with true if it has changed. */
  async reload(): Promise<boolean> {
    const before = this.#currentKey;
    try {
      this.#currentKey = await this.loadKey();
    } catch (error) {
      this.warn(`Cannot reload the API key: ${error instanceof Error ? error.message : String(error)}`);
    }
    return this.#currentKey !== before;
  }

  /** Records that a node has accepted the key. Returns true the first time for each key. */
  markAccepted(): boolean {
    const isFirst = this.#lastAcceptedKey !== this.#currentKey;
    this.#lastAcceptedKey = this.#currentKey;
    return isFirst;
  }

  /**
   * Returns an identifier of the key's project that is stable across key rotation. Keys issued by older nodes do not
   * encode their project, so the key's hash is used until a node reports it.
   */
  async project(): Promise<string> {
    const apiKey = await this.current();
    return this.#reportedProject?.apiKey === apiKey
      ? this.#reportedProject.project
      : (projectPrefix.exec(apiKey)?.[1] ?? hashOf(apiKey));
  }

  /** Records the project that a node, or this key's cache file, reports. */
  recordProject(project: string): void {
    this.#reportedProject = { apiKey: this.#currentKey, project };
  }

  /** Identifies the key in the cache file without revealing it. */
  async hash(): Promise<string> {
    return hashOf(await this.current());
  }
}

/** All keys that read the same configs of a project share this prefix. */
const projectPrefix = /^cfg_([0-9a-f]{12})/;

const hashOf = (apiKey: string): string => createHash('sha256').update(apiKey).digest('hex');

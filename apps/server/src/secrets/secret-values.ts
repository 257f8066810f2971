import { Inject, Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { reject, Rejected } from '../common/problems/rejected';
import { kidOf } from '../common/sealing';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { ConsensusService } from '../consensus/consensus.service';
import { DomainEvents } from '../consensus/domain-events';
import type { StateView } from '../consensus/state/state';
import { Keyring } from '../encryption/keyring';
import { purposeOf } from './encrypted-secrets';
import type { SecretPlace } from './encrypted-secrets';
import { referencesIn, secretsIn, withValues } from './secret-references';
import type { SecretEntity } from './secret.entity';
import { secretPut } from './secret.events';
import type { MayUseSecrets } from './secret.rules';
import { secretOf, versionsIn } from './secret.rules';
import { secrets } from './secrets.table';

/** The parts of a config version needed to resolve its secret references. */
interface Referring extends MayUseSecrets {
  readonly projectId: string;
  readonly content: string;
}

/** Large enough for the log entries of one batch. */
const recentBytes = 32 * 1024 ** 2;

/** Encrypts secret values and resolves secret references in configs. Only services receive resolved configs. */
@Injectable()
export class SecretValues {
  readonly #longestContent: number;
  /** Rows are immutable, so they can be cache keys: a rotation creates a new row object. */
  readonly #opened = new WeakMap<SecretEntity, string | undefined>();
  readonly #filled = new WeakMap<Referring, Referring>();
  /**
   * Recent secret versions, for readers that hold an older config row, and for listeners that handle an event after the
   * state has moved on.
   */
  readonly #recent = new LRUCache<string, SecretEntity>({
    maxSize: recentBytes,
    sizeCalculation: ({ sealed }) => 300 + (sealed?.length ?? 0),
  });

  constructor(
    private readonly consensus: ConsensusService,
    events: DomainEvents,
    private readonly keyring: Keyring,
    @Inject(ENVIRONMENT) { maxContentBytes }: Pick<Environment, 'maxContentBytes'>,
  ) {
    this.#longestContent = maxContentBytes;
    events.on(secretPut, ({ payload: { secret, before } }) => {
      for (const row of [before, secret]) if (row?.sealed) this.#recent.set(purposeOf(row), row);
    });
  }

  seal(place: SecretPlace, value: string): string {
    return this.keyring.encrypt(value, purposeOf(place));
  }

  /** Rejects if any of the configs references a secret that this node cannot decrypt. */
  requireKeys(projectId: string, referring: () => Iterable<MayUseSecrets>): void {
    const lost: SecretEntity[] = [];
    for (const { row } of this.consensus.state.of(secrets).walk('byProject', [projectId]))
      if (row.sealed !== null && this.tryOpen(row) === undefined) lost.push(row);
    if (lost.length === 0) return;
    for (const config of referring()) {
      const used = versionsIn(config);
      const needed = lost.find(({ name }) => Object.hasOwn(used, name));
      if (needed) this.#refuseUndecryptable(needed);
    }
  }

  open(secret: SecretEntity): string {
    return this.tryOpen(secret) ?? this.#refuseUndecryptable(secret);
  }

  /** Returns undefined if this node lacks the encryption key. */
  tryOpen(secret: SecretEntity): string | undefined {
    if (!this.#opened.has(secret))
      this.#opened.set(secret, this.keyring.decrypt(secret.sealed ?? '', purposeOf(secret)));
    return this.#opened.get(secret);
  }

  /**
   * Returns the config with its references resolved to the secret versions that it was stored with. Returns the same
   * row if it has no references. Rejects if an encryption key is missing.
   */
  fill<Row extends Referring>(row: Row): Row {
    if (!row.secrets) return row;
    const kept = this.#filled.get(row);
    if (kept) return kept as Row;
    const versions = versionsIn(row);
    const values = new Map(
      secretsIn(row.content).map((name) => [name, this.open(this.#secretOf(row.projectId, name, versions[name] ?? 0))]),
    );
    const filled = {
      ...row,
      // Computed on each access and never cached: a config of a few hundred bytes can expand to a megabyte.
      get content(): string {
        return withValues(row.content, (name) => values.get(name) ?? '');
      },
    };
    this.#filled.set(row, filled);
    return filled;
  }

  /**
   * Like `resolve`, but returns undefined if an encryption key is missing, so that the route can report the error.
   * Callers that cache the result pass `maxGrowth`, and also get undefined if the values would add more characters than
   * that.
   */
  tryFill<Row extends Referring>(row: Row, maxGrowth?: number): Row | undefined {
    if (!row.secrets) return row;
    try {
      return maxGrowth !== undefined && this.#growsBeyond(row, maxGrowth) ? undefined : this.fill(row);
    } catch (error) {
      if (error instanceof Rejected) return undefined;
      throw error;
    }
  }

  #growsBeyond(row: Referring, maxGrowth: number): boolean {
    const versions = versionsIn(row);
    let growth = 0;
    for (const name of referencesIn(row.content)) {
      growth += this.open(this.#secretOf(row.projectId, name, versions[name] ?? 0)).length;
      if (growth > maxGrowth) return true;
    }
    return false;
  }

  /**
   * Resolves references, substituting an empty string for each secret that this node cannot decrypt. `undecryptable`
   * lists those secrets.
   */
  fillOthers(row: Referring): { readonly content: string; readonly lost: ReadonlySet<string> } {
    const versions = versionsIn(row);
    const lost = new Set<string>();
    const content = withValues(row.content, (name) => {
      const value = this.tryOpen(this.#secretOf(row.projectId, name, versions[name] ?? 0));
      if (value === undefined) lost.add(name);
      return value ?? '';
    });
    return { content, lost };
  }

  #secretOf(projectId: string, name: string, version: number): SecretEntity {
    // Include soft-deleted projects: their configs must stay valid, because they can be restored.
    const present = this.consensus.state.withDeleted(secrets).get(projectId, name);
    const secret = present?.version === version ? present : this.#recent.get(purposeOf({ projectId, name, version }));
    return secret ?? reject('secret-not-found', `Version ${version} of the secret ${name} is no longer available.`);
  }

  /**
   * Resolves references with the current values, or with `pending` values that are about to be stored. Rejects a result
   * over the content size limit, because a few references can expand to gigabytes.
   */
  fillText(state: StateView, projectId: string, content: string, other: Readonly<Record<string, string>> = {}): string {
    let characters = 0;
    const values = new Map(Object.entries(other));
    const text = withValues(content, (name) => {
      const value = values.get(name) ?? this.#present(state, projectId, name);
      values.set(name, value);
      characters += value.length;
      if (characters > this.#longestContent) this.#refuseLength();
      return value;
    });
    return Buffer.byteLength(text) > this.#longestContent ? this.#refuseLength() : text;
  }

  #present(state: StateView, projectId: string, name: string): string {
    const secret = secretOf(state, projectId, name);
    return secret
      ? this.open(secret)
      : reject('secret-not-found', `The secret ${JSON.stringify(name)} does not exist in this project.`);
  }

  #refuseUndecryptable({ name, sealed }: SecretEntity): never {
    const kid = kidOf(sealed ?? '');
    const cause = this.keyring.keyIds.some((key) => key.kid === kid)
      ? 'which has a different value in SECRETS_KEYS on this node'
      : 'which is missing from SECRETS_KEYS on this node';
    const detail = `The secret ${name} is encrypted with the key ${JSON.stringify(kid)}, ${cause}.`;
    return reject('secrets-key-missing', { detail, retryAfterSeconds: 30 });
  }

  #refuseLength(): never {
    const allowed = `MAX_CONTENT_BYTES allows ${this.#longestContent} bytes`;
    return reject('payload-too-large', `The content is too large after resolving its secrets: ${allowed}.`);
  }
}

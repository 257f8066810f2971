import { Inject, Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { reject, Rejected } from '../../common/problems/rejected';
import { kidOf } from '../../common/string-cipher';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { DomainEvents } from '../../storage/consensus/domain-events';
import type { StateView } from '../../storage/consensus/state/state';
import { Keyring } from '../../storage/encryption/keyring';
import { type EncryptedSecret, purposeOf, type SecretIdentity } from './encrypted-secrets';
import { referencesIn, secretNamesIn, resolveReferences } from './secret-references';
import type { SecretEntity } from './secret.entity';
import { secretPut } from './secret.events';
import {
  everLinkedOwnersOf,
  hasTemplates,
  pendingVersion,
  secretOf,
  type SecretScope,
  secretsProjectOf,
  type SecretVersionsField,
  secretVersionsOf,
} from './secret.rules';
import { secrets, pendingSecrets } from './secrets.table';
import { createPlaceholderLookup, hideTemplates, placeholdersIn, resolveTemplates } from './templates';

/** The parts of a config version needed to resolve its secret references. */
interface ConfigWithSecrets extends SecretScope, SecretVersionsField {
  readonly content: string;
  /** Set for a candidate of a rollout. */
  readonly requestId?: string;
}

/** Large enough to hold the secrets rotated by one batch of log entries. */
const recentCacheBytes = 32 * 1024 ** 2;

/** Encrypts secret values and resolves secret references in configs. Only services receive resolved configs. */
@Injectable()
export class SecretValues {
  readonly #maxContentBytes: number;
  /** Rows are immutable, so they can be cache keys: a rotation creates a new row object. */
  readonly #decrypted = new WeakMap<EncryptedSecret, string | undefined>();
  readonly #resolved = new WeakMap<ConfigWithSecrets, ConfigWithSecrets>();
  /**
   * Recent secret versions, for readers that hold an older config row, and for listeners that handle an event after the
   * state has moved on.
   */
  readonly #recent = new LRUCache<string, SecretEntity>({
    maxSize: recentCacheBytes,
    sizeCalculation: ({ sealed }) => 300 + (sealed?.length ?? 0),
  });

  constructor(
    private readonly consensus: ConsensusService,
    events: DomainEvents,
    private readonly keyring: Keyring,
    @Inject(SETTINGS) { maxContentBytes }: Pick<Settings, 'maxContentBytes'>,
  ) {
    this.#maxContentBytes = maxContentBytes;
    events.on(secretPut, ({ payload: { secret, before } }) => {
      for (const row of [before, secret]) if (row?.sealed) this.#recent.set(purposeOf(row), row);
    });
  }

  encrypt(secret: SecretIdentity, value: string): string {
    return this.keyring.encrypt(value, purposeOf(secret));
  }

  /** Rejects if any of the configs references a secret that this node cannot decrypt. */
  requireKeys(projectId: string, listConfigs: () => Iterable<SecretVersionsField & Partial<SecretScope>>): void {
    const { state } = this.consensus;
    const undecryptable: SecretEntity[] = [];
    for (const id of [projectId, ...everLinkedOwnersOf(state, projectId)])
      for (const { row } of state.of(secrets).walk('byProject', [id]))
        if (row.sealed !== null && this.tryDecrypt(row) === undefined) undecryptable.push(row);
    if (undecryptable.length === 0) return;
    for (const config of listConfigs()) {
      const usedVersions = secretVersionsOf(config);
      const ownerId = config.sourceProjectId ?? projectId;
      const undecryptableSecret = undecryptable.find(
        (secret) => secret.projectId === ownerId && Object.hasOwn(usedVersions, secret.name),
      );
      if (undecryptableSecret) this.#rejectUndecryptable(undecryptableSecret);
    }
  }

  decrypt(secret: EncryptedSecret): string {
    return this.tryDecrypt(secret) ?? this.#rejectUndecryptable(secret);
  }

  /** Returns undefined if this node lacks the encryption key. */
  tryDecrypt(secret: EncryptedSecret): string | undefined {
    if (!this.#decrypted.has(secret))
      this.#decrypted.set(secret, this.keyring.decrypt(secret.sealed ?? '', purposeOf(secret)));
    return this.#decrypted.get(secret);
  }

  /**
   * Returns the config with its references and templates resolved to the secret versions that it was stored with. Returns the same
   * row if it has no references. Rejects if an encryption key is missing.
   */
  resolve<Row extends ConfigWithSecrets>(row: Row): Row {
    if (!row.secrets) return row;
    const cached = this.#resolved.get(row);
    if (cached) return cached as Row;
    const versions = secretVersionsOf(row);
    const values = new Map(
      secretNamesIn(row.content, hasTemplates(row)).map((name) => [
        name,
        this.decrypt(this.#findVersion(row, name, versions[name] ?? 0)),
      ]),
    );
    const resolved = {
      ...row,
      // Computed on each access and never cached: a config of a few hundred bytes can expand to a megabyte.
      get content(): string {
        const valueOf = (name: string): string => values.get(name) ?? '';
        // References go last, or one that is the value of a "$template" field would be parsed as a template.
        const content = hasTemplates(row)
          ? resolveTemplates(row.content, createPlaceholderLookup(valueOf))
          : row.content;
        return resolveReferences(content, valueOf);
      },
    };
    this.#resolved.set(row, resolved);
    return resolved;
  }

  /**
   * Like `resolve`, but returns undefined if an encryption key is missing, so that the route can report the error.
   * Callers that cache the result pass `maxGrowth`, and also get undefined if the values would add more characters than
   * that.
   */
  tryResolve<Row extends ConfigWithSecrets>(row: Row, maxGrowth?: number): Row | undefined {
    if (!row.secrets) return row;
    try {
      return maxGrowth !== undefined && this.#growsBeyond(row, maxGrowth) ? undefined : this.resolve(row);
    } catch (error) {
      if (error instanceof Rejected) return undefined;
      throw error;
    }
  }

  #growsBeyond(row: ConfigWithSecrets, maxGrowth: number): boolean {
    const versions = secretVersionsOf(row);
    const textOf = createPlaceholderLookup((name) => this.decrypt(this.#findVersion(row, name, versions[name] ?? 0)));
    let growth = 0;
    for (const name of referencesIn(row.content)) if ((growth += textOf({ name }).length) > maxGrowth) return true;
    if (!hasTemplates(row)) return false;
    for (const placeholder of placeholdersIn(row.content))
      if ((growth += textOf(placeholder).length) > maxGrowth) return true;
    return false;
  }

  /**
   * Resolves references, substituting an empty string for each secret that this node cannot decrypt. `undecryptable`
   * lists those secrets.
   */
  resolvePartially(row: ConfigWithSecrets): { readonly content: string; readonly undecryptable: ReadonlySet<string> } {
    const versions = secretVersionsOf(row);
    const undecryptable = new Set<string>();
    const content = resolveReferences(row.content, (name) => {
      const value = this.tryDecrypt(this.#findVersion(row, name, versions[name] ?? 0));
      if (value === undefined) undecryptable.add(name);
      return value ?? '';
    });
    return { content, undecryptable };
  }

  #findVersion(config: ConfigWithSecrets, name: string, version: number): EncryptedSecret {
    const { requestId } = config;
    const projectId = secretsProjectOf(config);
    if (version === pendingVersion && requestId !== undefined) {
      const pending = this.consensus.state.withDeleted(pendingSecrets).get(requestId);
      if (pending?.name === name) return pending;
    }
    // Include soft-deleted projects: their configs must stay valid, because they can be restored.
    const current = this.consensus.state.withDeleted(secrets).get(projectId, name);
    const secret = current?.version === version ? current : this.#recent.get(purposeOf({ projectId, name, version }));
    return secret ?? reject('secret-not-found', `Version ${version} of the secret ${name} is no longer available.`);
  }

  /**
   * Returns the text to validate: references are resolved with the current values, or with `pending` values that are
   * about to be stored, and templates are hidden. Rejects if services would get more than the content size limit,
   * because a few references or placeholders can expand to gigabytes.
   */
  resolveForValidation(
    state: StateView,
    config: ConfigWithSecrets,
    pending: Readonly<Record<string, string>> = {},
  ): string {
    const pendingValues = new Map(Object.entries(pending));
    const textOf = createPlaceholderLookup(
      (name) => pendingValues.get(name) ?? this.#currentValue(state, config.projectId, name),
    );
    let characters = 0;
    const count = (text: string): string =>
      (characters += text.length) > this.#maxContentBytes ? this.#rejectTooLarge() : text;
    const text = resolveReferences(config.content, (name) => count(textOf({ name })));
    const served = hasTemplates(config) ? resolveTemplates(text, (placeholder) => count(textOf(placeholder))) : text;
    if (Buffer.byteLength(served) > this.#maxContentBytes) this.#rejectTooLarge();
    return hasTemplates(config) ? hideTemplates(text) : text;
  }

  #currentValue(state: StateView, projectId: string, name: string): string {
    const secret = secretOf(state, projectId, name);
    return secret
      ? this.decrypt(secret)
      : reject('secret-not-found', `The secret ${JSON.stringify(name)} does not exist in this project.`);
  }

  #rejectUndecryptable({ name, sealed }: EncryptedSecret): never {
    const kid = kidOf(sealed ?? '');
    const cause = this.keyring.keyIds.some((key) => key.kid === kid)
      ? 'which has a different value in SECRETS_KEYS on this node'
      : 'which is missing from SECRETS_KEYS on this node';
    const detail = `The secret ${name} is encrypted with the key ${JSON.stringify(kid)}, ${cause}.`;
    return reject('secrets-key-missing', { detail, retryAfterSeconds: 30 });
  }

  #rejectTooLarge(): never {
    const limitText = `MAX_CONTENT_BYTES allows ${this.#maxContentBytes} bytes`;
    return reject('payload-too-large', `The content is too large after resolving its secrets: ${limitText}.`);
  }
}

import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import type { ApiKeyGrant, PermittedConfigs } from '../../access/projects/api-key-grant';
import { Deadline } from '../../common/deadline';
import { copiesIn } from '../../content/configs/copies/copy.rules';
import { configs, configTombstones } from '../../content/configs/tables/configs.table';
import type { EncryptedSecret } from '../../content/secret-values/encrypted-secrets';
import { SecretValues } from '../../content/secret-values/secret-values';
import {
  hasHadSharedSecrets,
  hasSecrets,
  secretNamesOf,
  secretsProjectOf,
} from '../../content/secret-values/secret.rules';
import { keptSecrets, secrets, pendingSecrets } from '../../content/secret-values/secrets.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { maxOutcomeNameLength } from './counters.dto';
import { createShortTextCheck, quotesSecret, toBoundedText, withheldText } from './reason.rules';

const withheldName = '***';
const maxCacheEntries = 1_000;
const historyTimeoutMs = 1_000;

/** The check of a project's outcome names, and the secrets that the project had at `appliedIndex`. */
interface NameCheck {
  readonly appliedIndex: number;
  readonly rows: readonly EncryptedSecret[];
  readonly quotesSecret: (name: string) => boolean;
}

/** Matches a reference to a secret, one in a template, and pruned or erased content. A false match only withholds a text. */
const mayUseSecretSql = `(content LIKE '%"$secret"%' OR content LIKE '%"$template"%secret%' OR content_removed IS NOT NULL)`;
/**
 * Returns a row if a version or a candidate of the configs ($2) may have used a secret. The candidates of a copy are in
 * its owner's history, so every copy counts if an owner has secrets ($3).
 */
const pastUseSql = `
  SELECT 1 FROM config_revisions WHERE project_id = $1 AND key = ANY ($2)
    AND (${mayUseSecretSql} OR ($3 AND source_project_id IS NOT NULL))
  UNION ALL
  SELECT 1 FROM request_events JOIN request_items USING (index, project_id)
  WHERE project_id = $1 AND key = ANY ($2) AND ${mayUseSecretSql}
    AND request_events.request_id IN (SELECT request_id FROM rollout_events WHERE project_id = $1)
  LIMIT 1`;

/**
 * Keeps secrets out of the texts that instances report, which every viewer of the project can read.
 *
 * Searching a text finds neither a fragment, as in `Unexpected token "hunt"`, nor a value that was replaced or deleted.
 * And a process can hold a value long after it has applied a newer one. So a reason is withheld if the instance may
 * ever have received a secret.
 *
 * A text is shown or withheld as a whole. If only the secret were masked, an editor could guess it letter by letter,
 * by creating secrets that overlap it and watching the mask grow.
 */
@Injectable()
export class ReportTexts {
  // Many instances report the same text with the same API key. The cache keys include the log index, so an entry is not
  // used after a change.
  readonly #quotations = new LRUCache<string, boolean>({ max: maxCacheEntries });
  readonly #pastUses = new LRUCache<string, Promise<boolean>>({ max: maxCacheEntries });
  readonly #nameChecks = new LRUCache<string, NameCheck>({ max: maxCacheEntries });

  constructor(
    private readonly consensus: ConsensusService,
    private readonly secretValues: SecretValues,
    private readonly history: History,
  ) {}

  /** Sanitizes an instance's reason for rejecting a candidate, or for failing to apply a change. */
  async sanitizeReason(reason: string, grant: ApiKeyGrant): Promise<string> {
    // A service may also know a secret from another source, such as its environment.
    const isWithheld = this.#quotesSecret(reason, grant.projectId) || (await this.#mayHoldSecret(grant));
    return isWithheld ? withheldText : toBoundedText(reason);
  }

  /** For a caller that cannot wait for the history. It assumes that the API key can read every config. */
  sanitizeReasonImmediately(reason: string, projectId: string): string {
    return this.#hasAnySecrets(projectId) ? withheldText : toBoundedText(reason);
  }

  sanitizeOutcomeName(name: string, projectId: string): string {
    return this.#nameCheckOf(projectId).quotesSecret(name) ? withheldName : toBoundedText(name);
  }

  /** Rows are immutable, so a write that leaves the secrets alone costs only one comparison of their rows. */
  #nameCheckOf(projectId: string): NameCheck {
    const { appliedIndex } = this.consensus;
    const cached = this.#nameChecks.get(projectId);
    if (cached?.appliedIndex === appliedIndex) return cached;
    const rows = this.#listSecrets(projectId);
    const isCurrent = cached?.rows.length === rows.length && rows.every((row, n) => row === cached.rows[n]);
    const check = isCurrent ? cached.quotesSecret : createShortTextCheck(this.#decrypt(rows), maxOutcomeNameLength);
    const nameCheck = { appliedIndex, rows, quotesSecret: check };
    this.#nameChecks.set(projectId, nameCheck);
    return nameCheck;
  }

  #hasAnySecrets(projectId: string): boolean {
    const { state } = this.consensus;
    return hasSecrets(state, projectId) || hasHadSharedSecrets(state, projectId);
  }

  /** To be safe, this returns true if the history cannot be read. */
  async #mayHoldSecret({ projectId, apiKeyHash, permitted }: ApiKeyGrant): Promise<boolean> {
    if (!this.#hasAnySecrets(projectId)) return false;
    if (!permitted) return true;
    const cacheKey = `${this.consensus.appliedIndex} ${apiKeyHash}`;
    const pastUse = this.#pastUses.get(cacheKey) ?? this.#hasEverUsedSecret(projectId, permitted);
    this.#pastUses.set(cacheKey, pastUse);
    try {
      return await pastUse;
    } catch {
      this.#pastUses.delete(cacheKey);
      return true;
    }
  }

  async #hasEverUsedSecret(projectId: string, permitted: PermittedConfigs): Promise<boolean> {
    const { state, appliedIndex } = this.consensus;
    const current = [...permitted.select(state.of(configs), projectId)];
    if (current.some((config) => secretNamesOf(config).length > 0)) return true;
    const deleted = permitted.select(state.of(configTombstones), projectId);
    const keys = [...current, ...deleted].map(({ key }) => key);
    const uses = await this.history.at(appliedIndex, Deadline.after(historyTimeoutMs), (transaction) =>
      transaction.query<unknown[]>(pastUseSql, [projectId, keys, hasHadSharedSecrets(state, projectId)]),
    );
    return uses.length > 0;
  }

  #quotesSecret(text: string, projectId: string): boolean {
    const cacheKey = `${this.consensus.appliedIndex} ${projectId} ${text}`;
    const isQuoted = this.#quotations.get(cacheKey) ?? quotesSecret(text, this.#decrypt(this.#listSecrets(projectId)));
    this.#quotations.set(cacheKey, isQuoted);
    return isQuoted;
  }

  /**
   * Returns the current values, the previous ones that are kept for an undo, and those that wait in change requests.
   * Of an owner's secrets, it returns only those that the project can read. Otherwise it could test guesses of the rest.
   */
  #listSecrets(projectId: string): readonly EncryptedSecret[] {
    const { state } = this.consensus;
    const rows = [
      ...state.of(secrets).list('byProject', [projectId]),
      ...state.of(keptSecrets).list('byProject', [projectId]),
      ...state.of(pendingSecrets).list('byProject', [projectId]),
      ...copiesIn(state, projectId).flatMap((copy) =>
        secretNamesOf(copy).flatMap((name) => state.of(secrets).get(secretsProjectOf(copy), name) ?? []),
      ),
    ];
    return rows.filter(({ sealed: encryptedValue }) => encryptedValue !== null);
  }

  #decrypt(rows: readonly EncryptedSecret[]): readonly string[] {
    return rows.flatMap((row) => this.secretValues.tryDecrypt(row) ?? []);
  }
}

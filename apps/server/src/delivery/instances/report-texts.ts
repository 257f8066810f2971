import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import type { ApiKeyGrant } from '../../access/projects/api-key-grant';
import { Deadline } from '../../common/deadline';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { configs } from '../../content/configs/tables/configs.table';
import { SecretValues } from '../../content/secret-values/secret-values';
import { secretNamesOf } from '../../content/secret-values/secret.rules';
import type { SecretVersionsField } from '../../content/secret-values/secret.rules';
import { keptSecrets, secrets, pendingSecrets } from '../../content/secret-values/secrets.table';
import { keysOf } from '../../content/write-gate/rollout.rules';
import type { Rollout } from '../../content/write-gate/tables/rollout.entity';
import { candidates, rollouts } from '../../content/write-gate/tables/rollouts.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { ProjectRevisions } from '../read/project-revisions';
import type { ProjectRevision } from '../read/project-revisions';
import { sanitizeReason } from './reason.rules';

const withheldText = "See the instance's log. The reason is not shown here, because a changed config uses a secret.";
const maxCachedTexts = 1_000;
const historyTimeoutMs = 1_000;
/**
 * Lists a project's rollouts that halted after a log index, and whether a candidate of each used a secret. The patterns
 * find a reference to a secret, or one in a template. A false match only withholds a text.
 */
const haltsSql = `
  SELECT keys, EXISTS (
    SELECT FROM request_events JOIN request_items USING (index)
    WHERE request_events.request_id = halt.request_id
      AND (content LIKE '%"$secret"%' OR content LIKE '%"$template"%secret%')
  ) AS "candidateUsedSecret"
  FROM rollout_events halt WHERE halt.project_id = $1 AND halt.index > $2 AND halt.type = 'halted'`;

interface Halt extends Pick<Rollout, 'keys'> {
  readonly candidateUsedSecret: boolean;
}

const usesAnySecret = (row: SecretVersionsField | undefined): boolean =>
  row !== undefined && secretNamesOf(row).length > 0;

/**
 * Keeps secrets out of the error texts that instances report, which every viewer of the project can read.
 *
 * Masking replaces the complete values of secrets, but cannot recognize a fragment, as in `Unexpected token "hunt"`. So
 * a text is withheld entirely if it may be about a config that uses a secret. All other texts are masked.
 */
@Injectable()
export class ReportTexts {
  // Many instances report the same text, so these caches save a scan of all secrets or configs for each report. Their
  // keys include the log index or the project's revision, so an entry is not used after a change.
  readonly #maskedTexts = new LRUCache<string, string>({ max: maxCachedTexts });
  readonly #halts = new LRUCache<string, Promise<readonly Halt[]>>({ max: maxCachedTexts });
  readonly #configsWithSecrets = new WeakMap<ProjectRevision, readonly ConfigEntity[]>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly secretValues: SecretValues,
    private readonly revisions: ProjectRevisions,
    private readonly history: History,
  ) {}

  /** Sanitizes an instance's reason for rejecting a rollout's candidates. */
  sanitizeRejection(reason: string, { projectId, requestId }: Pick<Rollout, 'projectId' | 'requestId'>): string {
    const rejected = [...this.consensus.state.of(candidates).list('byRequest', [requestId])];
    const mayQuoteSecret = rejected.some((candidate) => this.#involvesSecret(candidate));
    return mayQuoteSecret ? withheldText : this.mask(reason, projectId);
  }

  /**
   * Sanitizes an instance's reason for failing to apply an update. `instanceIndex` is the last log index that it has
   * applied. The report does not name a config, so the text is withheld in each of these cases:
   * 1. A running rollout changes a config that has a secret.
   * 2. A rollout, even a halted one, has tried a secret's new value, which is still unpublished.
   * 3. A config with a secret has changed after `instanceIndex`.
   * 4. A rollout that involved a secret has halted after `instanceIndex`.
   */
  async sanitizeProblem(
    problem: string,
    { projectId, permitted }: ApiKeyGrant,
    instanceIndex: number,
  ): Promise<string> {
    const canRead = (key: string): boolean => permitted?.has(key) ?? true;
    const configsWithSecrets = this.#listConfigsWithSecrets(projectId).filter(({ key }) => canRead(key));
    const currentCandidates = [...this.consensus.state.of(candidates).list('byProject', [projectId])];

    const mayQuoteCandidate = currentCandidates.some(
      (candidate) => canRead(candidate.key) && this.#involvesSecret(candidate),
    );
    const mayQuotePendingSecret = this.#listKeysInRotations(projectId).some(canRead);
    const mayQuoteChangedConfig = configsWithSecrets.some(
      ({ modIndex: changedAtIndex }) => changedAtIndex > instanceIndex,
    );
    if (mayQuoteCandidate || mayQuotePendingSecret || mayQuoteChangedConfig) return withheldText;

    // The text is masked before the history query, during which a secret could be replaced.
    const masked = this.mask(problem, projectId);
    const mayQuoteHaltedRollout = await this.#mayQuoteHaltedRollout(instanceIndex, projectId, configsWithSecrets);
    return mayQuoteHaltedRollout ? withheldText : masked;
  }

  mask(text: string, projectId: string): string {
    const cacheKey = `${this.consensus.appliedIndex} ${projectId} ${text}`;
    const masked = this.#maskedTexts.get(cacheKey) ?? sanitizeReason(text, this.#listSecretValues(projectId));
    this.#maskedTexts.set(cacheKey, masked);
    return masked;
  }

  /** The published config counts too, because a service's change listener receives both the old and the new value. */
  #involvesSecret(candidate: SecretVersionsField & Pick<ConfigEntity, 'projectId' | 'key'>): boolean {
    const published = this.consensus.state.of(configs).get(candidate.projectId, candidate.key);
    return usesAnySecret(candidate) || usesAnySecret(published);
  }

  /** Lists the configs in which a running or halted rollout has tried a secret's unpublished value. */
  #listKeysInRotations(projectId: string): readonly string[] {
    const { state } = this.consensus;
    const pending = [...state.of(pendingSecrets).list('byProject', [projectId])];
    return pending.flatMap(({ requestId }) => {
      const rollout = state.of(rollouts).get(requestId);
      return rollout ? keysOf(rollout) : [];
    });
  }

  /**
   * Whether a rollout that involved a secret, in a candidate or a published config, was halted after `index`. An
   * instance repeats its error until it recovers, even if the change request and its secret value have been discarded,
   * and then only the history shows the halt. To be safe, this returns true if the history cannot be read.
   */
  async #mayQuoteHaltedRollout(
    index: number,
    projectId: string,
    configsWithSecrets: readonly ConfigEntity[],
  ): Promise<boolean> {
    const { state, appliedIndex } = this.consensus;
    // A deleted secret keeps its row, so this skips only the projects that never had one.
    const [anySecret] = state.of(secrets).list('byProject', [projectId]);
    if (!anySecret) return false;
    const cacheKey = `${appliedIndex} ${projectId} ${index}`;
    const halts =
      this.#halts.get(cacheKey) ??
      this.history.at(appliedIndex, Deadline.after(historyTimeoutMs), (transaction) =>
        transaction.query<Halt[]>(haltsSql, [projectId, index]),
      );
    this.#halts.set(cacheKey, halts);
    try {
      const keysWithSecrets = new Set(configsWithSecrets.map(({ key }) => key));
      // The query does not say which candidate used a secret, so this ignores the API key's permitted configs.
      return (await halts).some(
        (halt) => halt.candidateUsedSecret || keysOf(halt).some((key) => keysWithSecrets.has(key)),
      );
    } catch {
      this.#halts.delete(cacheKey);
      return true;
    }
  }

  /**
   * Returns the current values, the previous ones that are kept for an undo, and those that wait in change requests.
   */
  #listSecretValues(projectId: string): readonly string[] {
    const { state } = this.consensus;
    const rows = [
      ...state.of(secrets).list('byProject', [projectId]),
      ...state.of(keptSecrets).list('byProject', [projectId]),
      ...state.of(pendingSecrets).list('byProject', [projectId]),
    ];
    const rowsWithValue = rows.filter(({ sealed: encryptedValue }) => encryptedValue !== null);
    return rowsWithValue.flatMap((row) => this.secretValues.tryDecrypt(row) ?? []);
  }

  #listConfigsWithSecrets(projectId: string): readonly ConfigEntity[] {
    const revision = this.revisions.of(projectId);
    const rows =
      this.#configsWithSecrets.get(revision) ??
      [...this.consensus.state.of(configs).list('byProject', [projectId])].filter(usesAnySecret);
    this.#configsWithSecrets.set(revision, rows);
    return rows;
  }
}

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
const haltsSql = "SELECT keys FROM rollout_events WHERE project_id = $1 AND index > $2 AND type = 'halted'";

const usesAnySecret = (row: SecretVersionsField | undefined): boolean =>
  row !== undefined && secretNamesOf(row).length > 0;

/**
 * Decides how much of an instance's text the project's viewers see. An error about a config can quote any part of its
 * secrets, which masking cannot hide, so such a text is withheld. All other texts have complete secrets masked.
 */
@Injectable()
export class ReportTexts {
  // The instances of a fleet repeat the same texts, so a report must not cost a scan of all secrets or configs.
  readonly #maskedTexts = new LRUCache<string, string>({ max: maxCachedTexts });
  readonly #halts = new LRUCache<string, Promise<readonly Pick<Rollout, 'keys'>[]>>({ max: maxCachedTexts });
  readonly #configsWithSecrets = new WeakMap<ProjectRevision, readonly ConfigEntity[]>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly secretValues: SecretValues,
    private readonly revisions: ProjectRevisions,
    private readonly history: History,
  ) {}

  /** The published versions count too, because a listener receives both values. */
  sanitizeRejection(reason: string, { projectId, requestId }: Pick<Rollout, 'projectId' | 'requestId'>): string {
    const { state } = this.consensus;
    const mayQuoteSecret = [...state.of(candidates).list('byRequest', [requestId])].some(
      (candidate) => usesAnySecret(candidate) || usesAnySecret(state.of(configs).get(projectId, candidate.key)),
    );
    return mayQuoteSecret ? withheldText : this.mask(reason, projectId);
  }

  /** A problem can be about any candidate, or any config that changed after the index that the instance has applied. */
  async sanitizeProblem(problem: string, { projectId, permitted }: ApiKeyGrant, appliedIndex: number): Promise<string> {
    const isPermitted = (key: string): boolean => permitted?.has(key) ?? true;
    const withSecrets = this.#listConfigsWithSecrets(projectId).filter(({ key }) => isPermitted(key));
    const offered = [...this.consensus.state.of(candidates).list('byProject', [projectId])];
    const mayQuoteSecret =
      offered.some((candidate) => isPermitted(candidate.key) && usesAnySecret(candidate)) ||
      this.#listRotatedKeys(projectId).some(isPermitted) ||
      withSecrets.some(({ modIndex }) => modIndex > appliedIndex);
    if (mayQuoteSecret) return withheldText;
    const masked = this.mask(problem, projectId);
    return (await this.#mayHaveHaltedAfter(appliedIndex, projectId, withSecrets)) ? withheldText : masked;
  }

  mask(text: string, projectId: string): string {
    const cacheKey = `${this.consensus.appliedIndex} ${projectId} ${text}`;
    const masked = this.#maskedTexts.get(cacheKey) ?? sanitizeReason(text, this.#listSecretValues(projectId));
    this.#maskedTexts.set(cacheKey, masked);
    return masked;
  }

  /** A halt removes the candidates of a rotation, but their former holders may still report errors about its value. */
  #listRotatedKeys(projectId: string): readonly string[] {
    const { state } = this.consensus;
    const pending = [...state.of(pendingSecrets).list('byProject', [projectId])];
    return pending.flatMap(({ requestId }) => state.of(rollouts).get(requestId) ?? []).flatMap(keysOf);
  }

  /**
   * An instance repeats its problem until it recovers. By then, a withdrawal or a rejection may have deleted the pending
   * value, so only the history shows that a rollout of these configs was halted. Returns true if it cannot be read.
   */
  async #mayHaveHaltedAfter(index: number, projectId: string, rows: readonly ConfigEntity[]): Promise<boolean> {
    if (rows.length === 0) return false;
    const { appliedIndex } = this.consensus;
    const cacheKey = `${appliedIndex} ${projectId} ${index}`;
    const halts =
      this.#halts.get(cacheKey) ??
      this.history.at(appliedIndex, Deadline.after(historyTimeoutMs), (transaction) =>
        transaction.query<Pick<Rollout, 'keys'>[]>(haltsSql, [projectId, index]),
      );
    this.#halts.set(cacheKey, halts);
    try {
      const haltedKeys = new Set((await halts).flatMap(keysOf));
      return rows.some(({ key }) => haltedKeys.has(key));
    } catch {
      this.#halts.delete(cacheKey);
      return true;
    }
  }

  #listSecretValues(projectId: string): readonly string[] {
    const { state } = this.consensus;
    const rows = [
      ...state.of(secrets).list('byProject', [projectId]),
      ...state.of(keptSecrets).list('byProject', [projectId]),
      ...state.of(pendingSecrets).list('byProject', [projectId]),
    ];
    return rows.flatMap((row) => (row.sealed === null ? [] : (this.secretValues.tryDecrypt(row) ?? [])));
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

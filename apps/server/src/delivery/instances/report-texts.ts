import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import type { ApiKeyGrant } from '../../access/projects/api-key-grant';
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
import { ProjectRevisions } from '../read/project-revisions';
import type { ProjectRevision } from '../read/project-revisions';
import { sanitizeReason } from './reason.rules';

const withheldText = "See the instance's log. The reason is not shown here, because a changed config uses a secret.";
const maxCachedTexts = 1_000;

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
  readonly #configsWithSecrets = new WeakMap<ProjectRevision, readonly ConfigEntity[]>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly secretValues: SecretValues,
    private readonly revisions: ProjectRevisions,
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
  sanitizeProblem(problem: string, { projectId, permitted }: ApiKeyGrant, appliedIndex: number): string {
    const isPermitted = (key: string): boolean => permitted?.has(key) ?? true;
    const offered = [...this.consensus.state.of(candidates).list('byProject', [projectId])];
    const mayQuoteSecret =
      offered.some((candidate) => isPermitted(candidate.key) && usesAnySecret(candidate)) ||
      this.#listRotatedKeys(projectId).some(isPermitted) ||
      this.#listConfigsWithSecrets(projectId).some(({ key, modIndex }) => modIndex > appliedIndex && isPermitted(key));
    return mayQuoteSecret ? withheldText : this.mask(problem, projectId);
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

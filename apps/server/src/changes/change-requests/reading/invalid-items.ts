import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import type { EntityManager } from 'typeorm';
import { contentJobs } from '../../changesets/content-jobs';
import { Rejected } from '../../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { ChangeValidator } from '../../../content/configs/change-validator';
import { configs } from '../../../content/configs/tables/configs.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { schemas } from '../../../content/schemas/schemas.table';
import { secrets } from '../../../content/secret-values/secrets.table';
import { guardsOf } from './outdated-items';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { requiredRolesOf } from '../../../content/write-gate/change-request.rules';
import { RequestItemEntity } from '../../../content/pending-changes/request-item.entity';

/** Selects the items to validate: all if a schema has changed (`$2`), otherwise those that may use a secret. */
const itemsSql = `SELECT place FROM request_items
  WHERE index = $1 AND content IS NOT NULL AND ($2 OR has_templates OR strpos(content, '"$secret"') > 0) ORDER BY place`;

/** Detects open change requests that a later change of a schema or secret has made invalid. */
@Injectable()
export class InvalidItems {
  /** Lists are polled, so a valid change request is checked again only after a schema or secret has changed. */
  readonly #validFingerprints = new WeakMap<ChangeRequestEntity, string>();
  #lastSchemaChange = { index: 0, foundAtIndex: -1 };

  constructor(
    private readonly consensus: ConsensusService,
    private readonly validator: ChangeValidator,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxDepth'>,
  ) {}

  async hasAny(transaction: EntityManager, changeRequest: ChangeRequestEntity): Promise<boolean> {
    if (changeRequest.state !== 'open') return false;
    const { state } = this.consensus;
    const { contentIndex: index } = changeRequest;
    const allSecrets = requiredRolesOf(state, changeRequest).flatMap(({ projectId }) => [
      ...state.of(secrets).list('byProject', [projectId]),
    ]);
    const lastSchemaChangeIndex = this.#findLastSchemaChange();
    // Changes whenever a schema or secret is written. The count detects a deleted secret.
    const fingerprint = [lastSchemaChangeIndex, maxModIndex(allSecrets), allSecrets.length].join();
    if (this.#validFingerprints.get(changeRequest) === fingerprint) return false;
    const hasSchemaChanged = lastSchemaChangeIndex > index;
    // Load one item at a time, because the contents can be large.
    for (const { place } of await transaction.query<{ place: number }[]>(itemsSql, [index, hasSchemaChanged])) {
      const item = await transaction.findOneByOrFail(RequestItemEntity, { index, place });
      if (await this.#isInvalid(item, changeRequest)) return true;
    }
    this.#validFingerprints.set(changeRequest, fingerprint);
    return false;
  }

  /** Scans the schemas once for a whole list, instead of once for each of its change requests. */
  #findLastSchemaChange(): number {
    const { state, appliedIndex } = this.consensus;
    if (this.#lastSchemaChange.foundAtIndex !== appliedIndex)
      this.#lastSchemaChange = { index: maxModIndex(state.of(schemas).all()), foundAtIndex: appliedIndex };
    return this.#lastSchemaChange.index;
  }

  async #isInvalid(item: RequestItemEntity, changeRequest: ChangeRequestEntity): Promise<boolean> {
    const { patch, schemaId } = item;
    const current = this.consensus.state.of(configs).get(item.projectId, item.key);
    const options = { maxDepth: this.settings.maxDepth, guards: guardsOf(item, changeRequest) };
    const result =
      patch && current ? await contentJobs.patchContent({ content: current.content, patch, ...options }) : item;
    // A patch that does not apply is outdated rather than invalid. A deletion has no content or schema to validate.
    if ('error' in result || result.content === null || schemaId === null) return false;
    try {
      // This only validates the content, as if for a new config, and writes nothing.
      await this.validator.prepareCreate(item, schemaId, { value: new JsonText(result.content), text: result.content });
      return false;
    } catch (error) {
      if (!(error instanceof Rejected)) throw error;
      // Other rejections say nothing about the content.
      return error.detail.errors !== undefined || error.code === 'schema-not-found';
    }
  }
}

function maxModIndex(rows: Iterable<{ readonly modIndex: number }>): number {
  let last = 0;
  for (const { modIndex } of rows) last = Math.max(last, modIndex);
  return last;
}

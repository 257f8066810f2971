import { Inject, Injectable } from '@nestjs/common';
import { jsonText, JsonText } from '@config-guardian/values';
import { temporaryChanges } from '../../content/pending-changes/change-request.table';
import { hasSchedules } from '../../content/write-gate/emergency-writes.rules';
import { temporaryValuesOf } from '../../content/write-gate/temporary-values.rules';
import type { RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ChangeValidator, type SerializedContent } from '../../content/configs/change-validator';
import type { BaseVersionField } from '../../content/configs/config-base.rules';
import { requireConfig } from '../../content/configs/config.rules';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { ChangeInput } from './change-input';
import {
  type ChangesetItem,
  requireExpectedVersion,
  requireValidBaseVersion,
  type SiblingItem,
} from './changeset.rules';
import { contentJobs } from './content-jobs';

/** Validates one requested change against the current state, and turns it into an item of a command. */
@Injectable()
export class ItemValidator {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly validator: ChangeValidator,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxDepth'>,
  ) {}

  /** Rejects if the content is too large. Returns undefined for an item without content. */
  serializeContent(item: ChangeInput): SerializedContent | undefined {
    return 'content' in item && item.content !== undefined ? this.validator.serialize(item.content) : undefined;
  }

  requireExpectedVersion(item: ChangeInput): void {
    const { projectId, key, operation, expectedVersion = null } = item;
    const { state } = this.consensus;
    try {
      requireExpectedVersion(state, { projectId, key, operation, expectedVersion });
    } catch (error) {
      const isDeleted = operation !== 'create' && !state.of(configs).get(projectId, key);
      if (!(error instanceof Rejected) || !isDeleted) throw error;
      // A deletion has a version too, but its number does not tell the user what happened.
      const detail = `${key} was deleted in the meantime. Restore it first, or discard this change.`;
      throw new Rejected(error.code, { ...error.detail, detail });
    }
  }

  /** `content` is the result of `serializeContent`. `items` are those of the same changeset. */
  async validate(
    item: ChangeInput,
    content: SerializedContent | undefined,
    context: RequestContext,
    items: readonly SiblingItem[],
  ): Promise<ChangesetItem> {
    const { operation } = item;
    const undoOptions = undoOptionsOf(item);
    requireValidBaseVersion(this.consensus.state, item, items);
    const precondition = { expectedVersion: item.expectedVersion ?? null, ifMatch: null };
    const options = { ...baseVersionField(item), ...undoOptions };
    switch (operation) {
      case 'create': {
        const creation = await this.validator.prepareCreate(item, item.schemaId, requireContent(content));
        return { operation, ...creation, expectedVersion: precondition.expectedVersion, ...options };
      }
      case 'update': {
        const update = await this.validator.prepareUpdate(item, requireContent(content), item.schemaId, context);
        return { operation, ...update, ...precondition, ...options };
      }
      case 'patch':
        return this.#validatePatch(item, context);
      case 'rollback': {
        const rollback = await this.validator.prepareRollback(item, item.targetVersion, context);
        return { operation, ...rollback, ...precondition, ...undoOptions };
      }
      case 'delete':
        return { operation, projectId: item.projectId, key: item.key, ...precondition, ...options };
    }
  }

  /** Validates a create, update or delete that the server makes itself, for an expiry or a rollout. Checks no role. */
  async validateAsSystem(item: ChangeInput): Promise<ChangesetItem> {
    const { projectId, key, expectedVersion = null } = item;
    const common = { projectId, key, expectedVersion, ...baseVersionField(item), ...undoOptionsOf(item) };
    if (item.operation !== 'create' && item.operation !== 'update')
      return { operation: 'delete', ...common, ifMatch: null };
    const schemaId = item.schemaId ?? requireConfig(this.consensus.state, projectId, key).schemaId;
    // `prepareCreate` also serves updates here: it validates a content against a given schema, and needs no caller.
    const validated = await this.validator.prepareCreate(item, schemaId, this.validator.serialize(item.content));
    if (item.operation === 'create') return { operation: 'create', ...validated, ...common };
    return { operation: 'update', ...validated, ...common, ifMatch: null, namesSchema: true };
  }

  /** Applies the patch to the current content. The resulting update is valid only for the current version. */
  async #validatePatch(
    item: Extract<ChangeInput, { operation: 'patch' }>,
    context: RequestContext,
  ): Promise<ChangesetItem> {
    const { state } = this.consensus;
    this.requireExpectedVersion(item);
    const current = requireConfig(state, item.projectId, item.key);
    const patch = jsonText(item.patch);
    const input = { content: current.content, patch, maxDepth: this.settings.maxDepth, guards: item.guards };
    const result = await contentJobs.patchContent(input);
    if ('error' in result) return reject(result.code, { errors: [result.error] });
    // A patch that repeats a temporary value asks for a takeover. A legacy temporary change owns its whole config,
    // and does not support takeovers. A scheduled patch is exempt, because it runs later.
    const legacyChange = state.of(temporaryChanges).get(item.projectId, item.key);
    if (legacyChange && result.content === current.content && !item.guards?.isScheduled)
      reject(
        'request-not-ready',
        `${item.key} holds the temporary change ${legacyChange.requestId} from before the upgrade, whose values cannot be taken over. Expire it, then make this change.`,
      );
    const content = this.validator.serialize(new JsonText(result.content));
    const update = await this.validator.prepareUpdate(item, content, undefined, context);
    // The written paths are used only for takeovers, and to keep scheduled patches from overwriting an emergency fix.
    const needsPaths = temporaryValuesOf(state, item).length > 0 || hasSchedules(state, item.projectId);
    return {
      operation: 'update',
      ...update,
      expectedVersion: current.version,
      ifMatch: null,
      isPatch: true,
      ...(needsPaths && { writtenPaths: result.writtenPaths }),
      // A change request stores the patch and its guards (hashes of the replaced values), to apply it when published.
      ...(item.guards && { patch, guards: result.guards }),
    };
  }
}

/** If `baseVersion` is omitted, the config keeps its current one. */
export const baseVersionField = ({ baseVersion }: BaseVersionField): BaseVersionField =>
  baseVersion === undefined ? {} : { baseVersion };

function requireContent(content: SerializedContent | undefined): SerializedContent {
  if (content === undefined) throw new Error('a create or update item has no content');
  return content;
}

/** `planned` is set on the items of an undo. Its `undoneVersion` is only for previews, and stays out of the log. */
function undoOptionsOf({ planned = {} }: ChangeInput) {
  const { undoneVersion: _undoneVersion, ...options } = planned;
  return options;
}

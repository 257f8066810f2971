import { Injectable } from '@nestjs/common';
import { changeRequests } from '../../pending-changes/change-request.table';
import { qualifiedNameOf } from '../../../access/projects/project.rules';
import { projects } from '../../../access/projects/projects.table';
import type { ConfigName } from '../../../common/config-name';
import {
  type DeletionPreviewDto,
  type DependentConfigsDto,
  unusedPreview,
} from '../../../common/http/deletion-preview';
import { withEtagInRejection } from '../../../common/http/etag-in-rejection';
import { requirePrecondition } from '../../../common/http/precondition';
import type { RequestContext } from '../../../common/http/request-context';
import { formatCount, JsonText, type JsonValue, parseStored } from '@config-guardian/values';
import { maxListedNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { noteOf, commandFor } from '../../../storage/consensus/command-note';
import { requireRestorable, restoreDeadlineFrom } from '../../../storage/consensus/deletions/deletion.rules';
import { History } from '../../../storage/consensus/history';
import { validateAndPropose } from '../../../storage/consensus/validate-and-propose';
import { type DeletionOptions, type ExpectedVersionQuery, preconditionFrom } from '../../schemas/expected-version';
import { restoreSchema } from '../../schemas/commands/restore-schema.command';
import { SchemaHolds } from '../../schemas/schema-holds';
import { declaredUri } from '../../schemas/schema-bundle';
import { type InspectedSchema, SchemaChecks } from '../../schemas/schema-checks';
import {
  requireUnreferenced,
  requireRestorableNames,
  requireSchema,
  schemaEtag,
  summaryOf,
} from '../../schemas/schema.rules';
import { ownerOf, requireNewOwner, withOwner } from '../../schemas/schema-owner.rules';
import type { SchemaResponse, WrittenSchema } from '../../schemas/schemas.service';
import type { SchemaEntity } from '../../schemas/schema.entity';
import { schemas } from '../../schemas/schemas.table';
import type { Draft } from '../../schemas/validation/validation.types';
import { isWiderSchema } from '../../schemas/validation/wider-schema';
import { deleteSchema } from '../commands/delete-schema.command';
import { updateSchema } from '../commands/update-schema.command';
import type { UpdateSchemaDto } from './schema-changes.dto';
import { createRoleLookup, impactVisibilityFor } from './impact-visibility.rules';
import { type AffectedSchema, type Impact, SchemaImpact } from './schema-impact';
import { requireNoChangesSince, requireUnused } from './schema-change.rules';

/**
 * A schema update is validated in rounds, until no config has changed during a round. The first round validates all
 * configs, and the second only those that changed in the meantime. Later rounds briefly pause writes to these configs.
 */
const maxRoundsWithoutPause = 2;

interface ValidationRound {
  readonly inspected: InspectedSchema;
  readonly affected: readonly AffectedSchema[];
  /** Compared between rounds to detect a deleted schema, which leaves no changed row behind. */
  readonly schemaCount: number;
  /** The log index at the start of the validation. */
  readonly index: number;
}

/**
 * Updates, deletes and restores schemas. This service is in `configs/` because these operations depend on configs, and
 * `schemas/` must not import `configs/`.
 */
@Injectable()
export class SchemaChangesService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly checks: SchemaChecks,
    private readonly impacts: SchemaImpact,
    private readonly writePauses: SchemaHolds,
    private readonly history: History,
  ) {}

  async impact(
    schemaId: string,
    content: JsonValue,
    context: RequestContext,
  ): Promise<Omit<Impact, 'brokenCount'> & Pick<WrittenSchema, 'warnings'> & { readonly hasMoreBreaks?: true }> {
    const schema = requireSchema(this.consensus.state, schemaId);
    const text = this.checks.schemaText(content);
    const inspected = await this.checks.requireStorable(content, schema);
    const affected = await this.impacts.findAffected(schema, text, inspected);
    const visibility = this.#visibilityFor(context, { content, inspected, affected });
    const { breaks, brokenCount, checked, hidden } = await this.impacts.checkAll(
      affected,
      context.deadline,
      visibility,
    );
    const moreField = brokenCount > breaks.length && { hasMoreBreaks: true as const };
    return { breaks, ...moreField, checked, hidden, warnings: inspected.warnings };
  }

  async update(
    schemaId: string,
    dto: UpdateSchemaDto,
    query: ExpectedVersionQuery,
    context: RequestContext,
  ): Promise<WrittenSchema> {
    const precondition = requirePrecondition(preconditionFrom(dto, query, context, this.#etag(schemaId)), context);
    const { name, description, projectId } = dto;
    const text = this.checks.schemaText(dto.content);
    let lastRound: ValidationRound | undefined;
    let roundCount = 0;
    // `validateAndPropose` calls this again if a config or schema changed in the meantime. Each call is one round.
    const prepare = async () => {
      const owner = this.#newOwner(schemaId, projectId, context);
      if (++roundCount > maxRoundsWithoutPause) await this.writePauses.hold(schemaId);
      lastRound = await this.#validateRound(schemaId, dto.content, lastRound, context);
      // Fail early, without a log entry, if `apply` would reject the command.
      requireNoChangesSince(this.consensus.state, schemaId, lastRound.index);
      const { draft, schemaUri, references, closure } = lastRound.inspected;
      return {
        schemaId,
        ...(name !== undefined && { name }),
        ...(description !== undefined && { description }),
        content: text,
        draft,
        schemaUri,
        references,
        closure,
        checkedIndex: lastRound.index,
        ...owner,
        ...precondition,
        ...noteOf(dto),
      };
    };
    const write = validateAndPropose(this.consensus, commandFor(updateSchema, dto), prepare, context);
    // Resume config writes if the update fails. If that fails too, the pause expires on its own.
    write.catch(() => this.writePauses.release(schemaId)).catch(() => undefined);
    const { result } = await withEtagInRejection(context, () => this.#etag(schemaId), write);
    const warnings = lastRound?.inspected.warnings ?? (await this.checks.warningsOf(dto.content));
    return { ...withOwner(this.consensus.state, result), content: dto.content, warnings };
  }

  /** Returns the new owner as a payload field, or an empty object if the owner does not change. */
  #newOwner(schemaId: string, projectId: string | null | undefined, context: RequestContext) {
    const { state } = this.consensus;
    if (projectId === undefined || projectId === ownerOf(state, requireSchema(state, schemaId))) return {};
    requireNewOwner(state, context, projectId);
    return { projectId };
  }

  /** Rejects in the same cases as the deletion itself. */
  async previewDeletion(schemaId: string, context: RequestContext): Promise<DeletionPreviewDto> {
    const { state } = this.consensus;
    const { name } = requireSchema(state, schemaId);
    requireUnused(state, schemaId, context);
    requireUnreferenced(state, schemaId);
    const preview = unusedPreview(name, restoreDeadlineFrom(this.consensus.now));
    const count = await this.#countOpenRequests(schemaId, context);
    const deletedConfigs = await this.#findDeletedConfigs(schemaId, context);
    return {
      ...preview,
      ...(count > 0 && { changeRequests: count }),
      ...(deletedConfigs.count > 0 && { deletedConfigs }),
    };
  }

  /** Ignores copies of shared configs, which are linked again instead of restored. */
  async #findDeletedConfigs(schemaId: string, context: RequestContext): Promise<DependentConfigsDto> {
    const sql = `SELECT project_id AS "projectId", key FROM config_tombstones AS deleted
      JOIN config_revisions AS revision USING (project_id, key)
      WHERE revision.version = deleted.last_version - 1 AND schema_id = $1 AND source_project_id IS NULL
      ORDER BY deleted.mod_index DESC, key`;
    const rows = await this.history.at(this.consensus.appliedIndex, context.deadline, (transaction) =>
      transaction.query<ConfigName[]>(sql, [schemaId]),
    );
    const { state } = this.consensus;
    const roleIn = createRoleLookup(state, context);
    const restorable = rows.filter(({ projectId }) => state.of(projects).get(projectId));
    const names = restorable
      .filter(({ projectId }) => roleIn(projectId) !== null)
      .slice(0, maxListedNames)
      .map(({ projectId, key }) => `${key} in ${qualifiedNameOf(state, projectId)}`);
    return { count: restorable.length, names };
  }

  async #countOpenRequests(schemaId: string, { deadline }: RequestContext): Promise<number> {
    const open = [...this.consensus.state.of(changeRequests).all()].filter(({ state }) => state === 'open');
    if (open.length === 0) return 0;
    const sql = 'SELECT DISTINCT index FROM request_items WHERE index = ANY ($1) AND schema_id = $2';
    const rows = await this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.query<unknown[]>(sql, [open.map(({ contentIndex }) => contentIndex), schemaId]),
    );
    return rows.length;
  }

  async delete(
    schemaId: string,
    body: DeletionOptions,
    query: DeletionOptions,
    context: RequestContext,
  ): Promise<void> {
    const noteFields = { note: body.note ?? query.note };
    const payload = {
      schemaId,
      ...preconditionFrom(body, query, context, this.#etag(schemaId)),
      ...noteOf(noteFields),
    };
    const write = this.consensus.execute(commandFor(deleteSchema, noteFields), payload, context);
    await withEtagInRejection(context, () => this.#etag(schemaId), write);
  }

  /** Validates the schema as if it were new, because its references may have changed or been deleted. */
  async restore(schemaId: string, name: string | undefined, context: RequestContext): Promise<SchemaResponse> {
    const prepare = async () => {
      const { state, now } = this.consensus;
      const at = new Date(now).toISOString();
      const { deletion, row } = requireRestorable(state, schemas, schemaId, { at, missing: 'schema-not-found' });
      const content = parseStored(row.content);
      requireRestorableNames(state, name ?? deletion.name, declaredUri(content));
      const { schemaUri, references, closure } = await this.checks.requireStorable(content, null, { isStored: true });
      return { schemaId, ...(name !== undefined && { name }), version: row.version, schemaUri, references, closure };
    };
    const { result } = await validateAndPropose(this.consensus, restoreSchema, prepare, context);
    const { state } = this.consensus;
    const { content } = state.withDeleted(schemas).get(schemaId) ?? reject('schema-not-found');
    return { ...withOwner(state, result), content: new JsonText(content) };
  }

  /**
   * Validates all affected configs in the first round. Later rounds validate only the changed configs, unless the
   * schemas have changed too.
   */
  async #validateRound(
    schemaId: string,
    content: JsonValue,
    previousRound: ValidationRound | undefined,
    context: RequestContext,
  ) {
    const { state, appliedIndex: index } = this.consensus;
    const schema = requireSchema(state, schemaId);
    const schemaCount = state.of(schemas).size;
    let round = previousRound;
    if (!round || round.schemaCount !== schemaCount || isNonEmpty(state.of(schemas).changedAfter(round.index))) {
      const inspected = await this.checks.requireStorable(content, schema);
      const affected = await this.impacts.findAffected(schema, this.checks.schemaText(content), inspected);
      round = { inspected, affected, schemaCount, index };
    }
    const { affected, inspected } = round;
    const { deadline } = context;
    const visibility = this.#visibilityFor(context, { content, inspected, affected });
    const isIncremental =
      previousRound !== undefined && fingerprintOf(previousRound.affected) === fingerprintOf(affected);
    rejectIfBreaking(
      await (isIncremental
        ? this.impacts.checkChangedSince(affected, previousRound.index, deadline, visibility)
        : this.impacts.checkAll(affected, deadline, visibility)),
    );
    // Configs written during this validation have a later index, so `apply` rejects the update and another round runs.
    return { ...round, index };
  }

  /** Decides which configs the caller may learn about. The callback tells whether the schema is only relaxed. */
  #visibilityFor(
    context: RequestContext,
    change: Pick<ValidationRound, 'inspected' | 'affected'> & { content: JsonValue },
  ) {
    const { state } = this.consensus;
    const ids = change.affected.map(({ schemaId }) => schemaId);
    return impactVisibilityFor(state, context, ids, () => {
      // A schema may have been deleted concurrently.
      const stored = ids.flatMap((id) => state.withDeleted(schemas).get(id) ?? []);
      const [currentSchema, ...dependents] = stored.map(withDraft);
      const proposedSchema = { draft: change.inspected.draft as Draft, content: change.content };
      if (currentSchema === undefined || stored.length < ids.length) return false;
      // Comparing a dependent with itself checks that relaxing a schema which it references cannot tighten it.
      return (
        isWiderSchema(currentSchema, proposedSchema) &&
        dependents.every((dependent) => isWiderSchema(dependent, dependent))
      );
    });
  }

  #etag(schemaId: string): string | undefined {
    const { state } = this.consensus;
    const schema = state.of(schemas).get(schemaId);
    return schema && schemaEtag(withOwner(state, summaryOf(state, schema)));
  }
}

const isNonEmpty = (rows: Iterable<unknown>): boolean => rows[Symbol.iterator]().next().done !== true;

/** Equal fingerprints mean that the same schema sources are used for validation. */
const fingerprintOf = (affected: readonly AffectedSchema[]): string =>
  JSON.stringify(
    affected.map(({ schemaId, bundle }) => [schemaId, bundle.root.key, bundle.references.map(({ key }) => key).sort()]),
  );

const withDraft = ({ draft, content }: SchemaEntity) => ({ draft: draft as Draft, content: parseStored(content) });

function rejectIfBreaking({ breaks, brokenCount, hidden }: Impact): void {
  if (brokenCount + hidden === 0) return;
  const sentences = [...(brokenCount > 0 ? describeBreaks(breaks, brokenCount) : []), ...describeHidden(hidden)];
  reject('schema-breaks-configs', { detail: sentences.join(' '), breaks, ...(hidden > 0 && { hidden }) });
}

function describeBreaks(breaks: Impact['breaks'], count: number): readonly string[] {
  const truncationNote = breaks.length < count ? `; "breaks" lists the first ${breaks.length}` : '';
  const [deletedProjectName] = breaks.flatMap(({ deletedProject }) => deletedProject ?? []);
  const deletedProjectsNote = `Configs of deleted projects, such as ${JSON.stringify(deletedProjectName)}, count for as long as those projects can be restored.`;
  return [
    `${formatCount(count, 'config')} would no longer be valid${truncationNote}.`,
    ...(deletedProjectName === undefined ? [] : [deletedProjectsNote]),
    ...(breaks.some(({ afterExpiryOf }) => afterExpiryOf)
      ? ['The values that temporary changes will restore count too.']
      : []),
  ];
}

const describeHidden = (count: number): readonly string[] =>
  count === 0
    ? []
    : [
        `The schema is also used by ${formatCount(count, 'config')} whose values you cannot read, so you can only relax ` +
          'it. Ask a system administrator to make other changes.',
      ];

import { randomUUID } from 'node:crypto';
import { JsonText, type JsonValue, parseStored } from '@config-guardian/values';
import { Inject, Injectable } from '@nestjs/common';
import { namedPage } from '../../common/http/pagination/named-page';
import type { Page } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { type OptionalNote, noteOf, commandFor } from '../../storage/consensus/command-note';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { DeletionEntity } from '../../storage/consensus/deletions/deletion.entity';
import { toDeletionView, deletedRows } from '../../storage/consensus/deletions/deletion.rules';
import { History } from '../../storage/consensus/history';
import type { StateView } from '../../storage/consensus/state/state';
import { actorName } from '../../access/roles/actor-name.rules';
import { type CreateSchemaCycle, createSchemaCycle } from './commands/create-schema-cycle.command';
import { createSchema } from './commands/create-schema.command';
import { candidatesOf, declaredUri } from './schema-bundle';
import { candidateOf, SchemaChecks } from './schema-checks';
import { mayChangeSchema, ownerOf, withOwner } from './schema-owner.rules';
import { SchemaVersionEntity } from './schema-version.entity';
import type { SchemaEntity } from './schema.entity';
import { requireSchema, summaryOf, type SchemaVersionRef, versionOf } from './schema.rules';
import type { CreateSchemaDto, ListSchemasQuery } from './schemas.dto';
import { schemas, schemaReferences } from './schemas.table';
import { truncateResult } from './truncate-result';
import { validateAndPropose } from '../../storage/consensus/validate-and-propose';
import type { ValidationError } from './validation/validation.types';
import { type VersionsQuery, toResponseContent, readVersionPage } from './version-page';

/** A deleted schema with its original name and `$id`, which other schemas may have reused since. */
interface DeletedSchema extends SchemaEntity {
  readonly references: readonly SchemaVersionRef[];
  readonly deletion: DeletionEntity;
}

/** Yields deleted schemas in ID order. */
function* deletedSchemas(state: StateView, after?: string): Generator<DeletedSchema> {
  for (const { deletion, row } of deletedRows(state, schemas, after)) {
    const references = Array.from(state.withDeleted(schemaReferences).list('bySchema', [row.id]), ({ referredId }) =>
      state.withDeleted(schemas).get(referredId),
    ).flatMap((referenced) => (referenced ? [versionOf(referenced)] : []));
    yield { ...row, name: deletion.name, schemaUri: declaredUri(parseStored(row.content)), references, deletion };
  }
}

/** A schema as returned by the API. */
export type SchemaResponse = ReturnType<typeof withOwner> & { readonly content: JsonValue | JsonText };

/** The response to a write, with warnings about keywords that have no effect. */
export type WrittenSchema = SchemaResponse & { readonly warnings: readonly ValidationError[] };

/** Lists, reads and creates schemas. Updates and deletions affect configs, so they are in `configs/`. */
@Injectable()
export class SchemasService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly checks: SchemaChecks,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  list(query: ListSchemasQuery, context: RequestContext): Page<SchemaResponse> {
    if (query.deleted) return this.#listDeleted(query, context);
    return namedPage(query, this.settings.maxResponseBytes, {
      rowsAfter: (after) => this.#filterByProject(query, this.consensus.state.of(schemas).all({ after })),
      nameOf: ({ name }) => name,
      searchableTexts: ({ name, description, schemaUri }) => [name, description, schemaUri],
      present: (schema) => this.#toResponse(schema),
    });
  }

  *#filterByProject<Row extends SchemaEntity>({ projectId }: ListSchemasQuery, rows: Iterable<Row>): Generator<Row> {
    for (const row of rows) if (projectId === undefined || ownerOf(this.consensus.state, row) === projectId) yield row;
  }

  /** Lists the deleted schemas that the caller may restore. */
  #listDeleted(query: ListSchemasQuery, context: RequestContext): Page<SchemaResponse> {
    const { state } = this.consensus;
    const listRestorable = function* (after: string | undefined) {
      for (const schema of deletedSchemas(state, after)) if (mayChangeSchema(state, context, schema)) yield schema;
    };
    return namedPage(query, this.settings.maxResponseBytes, {
      rowsAfter: (after) => this.#filterByProject(query, listRestorable(after)),
      nameOf: ({ name }) => name,
      searchableTexts: ({ name, description, schemaUri }) => [name, description, schemaUri],
      present: ({ deletion, content, ...schema }) => {
        const summary = withOwner(state, schema);
        const projectIds = summary.projectId === null ? [] : [summary.projectId];
        const deletedByName = actorName(state, context, deletion.deletedBy, projectIds);
        return { ...summary, content: new JsonText(content), ...toDeletionView(state, deletion, deletedByName) };
      },
    });
  }

  get(schemaId: string): SchemaResponse {
    return this.#toResponse(requireSchema(this.consensus.state, schemaId));
  }

  async create(dto: CreateSchemaDto, context: RequestContext): Promise<WrittenSchema> {
    const { name, description = null, projectId } = dto;
    const content = this.checks.schemaText(dto.content);
    const schemaId = randomUUID();
    let warnings: readonly ValidationError[] | undefined;
    const owner = projectId ? { projectId } : {};
    const prepare = async () => {
      this.consensus.checkPermission(createSchema.requires, context, owner);
      const { draft, schemaUri, references, closure, ...inspected } = await this.checks.requireStorable(
        dto.content,
        null,
        { deadline: context.deadline },
      );
      warnings = inspected.warnings;
      const identity = { schemaId, name, description, ...owner };
      return { ...identity, content, draft, schemaUri, references, closure, ...noteOf(dto) };
    };
    const { result } = await validateAndPropose(this.consensus, commandFor(createSchema, dto), prepare, context);
    // A retried request has the same body, so `dto.content` is also the stored content.
    const stored = { ...withOwner(this.consensus.state, result), content: dto.content };
    return { ...stored, warnings: warnings ?? (await this.checks.warningsOf(dto.content)) };
  }

  /** Atomically creates schemas that reference each other. */
  async createCycle(
    inputs: readonly Pick<CreateSchemaDto, 'name' | 'content'>[],
    { note, projectId }: OptionalNote & Pick<CreateSchemaDto, 'projectId'>,
    context: RequestContext,
  ): Promise<void> {
    const schemas = inputs.map(({ name, content }) => {
      const text = this.checks.schemaText(content);
      return { name, content, candidate: candidateOf(randomUUID(), declaredUri(content) ?? '', text) };
    });
    const candidates = candidatesOf(schemas.map(({ candidate }) => candidate));
    const prepare = async () => {
      const inspected: CreateSchemaCycle['schemas'][number][] = [];
      for (const {
        name,
        content,
        candidate: { schemaId, text },
      } of schemas) {
        const { draft, schemaUri, references, closure } = await this.checks.requireStorable(content, null, {
          candidates,
        });
        inspected.push({ schemaId, name, description: null, content: text, draft, schemaUri, references, closure });
      }
      return { schemas: inspected, ...(projectId && { projectId }), ...noteOf({ note }) };
    };
    await validateAndPropose(this.consensus, createSchemaCycle, prepare, context);
  }

  async versions(schemaId: string, query: VersionsQuery, { deadline }: RequestContext) {
    const { modIndex } = requireSchema(this.consensus.state, schemaId);
    const { maxResponseBytes } = this.settings;
    return this.history.at(modIndex, deadline, (transaction) =>
      readVersionPage(
        transaction.getRepository(SchemaVersionEntity),
        { schemaId },
        query,
        maxResponseBytes,
        toVersionDto,
      ),
    );
  }

  async version(schemaId: string, version: number, { deadline }: RequestContext) {
    const { modIndex } = requireSchema(this.consensus.state, schemaId);
    const row = await this.history.at(modIndex, deadline, (transaction) =>
      transaction.findOneBy(SchemaVersionEntity, { schemaId, version }),
    );
    return toVersionDto(row ?? reject('schema-version-not-found'));
  }

  validate(schemaId: string, content: JsonValue) {
    return this.checks.validate(schemaId, content).then(truncateResult);
  }

  #toResponse(schema: SchemaEntity): SchemaResponse {
    const { state } = this.consensus;
    return { ...withOwner(state, summaryOf(state, schema)), content: new JsonText(schema.content) };
  }
}

const toVersionDto = ({ schemaId, version, content, createdAt, createdBy, note }: SchemaVersionEntity) => ({
  schemaId,
  version,
  content: toResponseContent(content),
  createdAt,
  createdBy,
  note: note ?? null,
});

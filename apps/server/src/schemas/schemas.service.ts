import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { namedPage } from '../common/http/named-page';
import type { Page } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import { JsonText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { reject } from '../common/problems/rejected';
import { ConsensusService } from '../consensus/consensus.service';
import type { MayHaveNote } from '../consensus/command-note';
import { noteOf, commandFor } from '../consensus/command-note';
import { aboutDeletion } from '../consensus/deletions/deletion.rules';
import { History } from '../consensus/history';
import { actorName } from '../roles/actor-name.rules';
import { limitVerdict } from './limit-verdict';
import { proposeChecked } from './checked-proposal';
import { createSchema } from './commands/create-schema.command';
import type { CreateSchemaCircle } from './commands/create-schema-circle.command';
import { createSchemaCircle } from './commands/create-schema-circle.command';
import { deletedSchemas } from './deleted-schema.rules';
import { candidatesOf, uriStatedIn } from './schema-bundle';
import { candidateOf, SchemaChecks } from './schema-checks';
import { SchemaVersionEntity } from './schema-version.entity';
import type { SchemaEntity } from './schema.entity';
import { mayChangeSchema, ownedSchemas, ownerOf, withOwner } from './schema-owner.rules';
import { requireSchema, summaryOf } from './schema.rules';
import type { CreateSchemaDto, ListSchemasQuery } from './schemas.dto';
import { schemas } from './schemas.table';
import type { ValidationError } from './validation/validation.types';
import type { VersionsQuery } from './version-page';
import { presentContent, versionPage } from './version-page';

/** A schema as returned by the API. */
export type SchemaAnswer = ReturnType<typeof withOwner> & { readonly content: JsonValue | JsonText };

/** The response to a write, with warnings about keywords that have no effect. */
export type WrittenSchema = SchemaAnswer & { readonly warnings: readonly ValidationError[] };

@Injectable()
export class SchemasService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly checks: SchemaChecks,
    @Inject(ENVIRONMENT) private readonly environment: Environment,
  ) {}

  list(query: ListSchemasQuery, context: RequestContext): Page<SchemaAnswer> {
    if (query.deleted) return this.#listDeleted(query, context);
    return namedPage(query, this.environment.maxResponseBytes, {
      rowsAfter: (after) => this.#ofProject(query, this.consensus.state.of(schemas).all({ after })),
      nameOf: ({ name }) => name,
      textsOf: ({ name, description, schemaUri }) => [name, description, schemaUri],
      present: (schema) => this.#answer(schema),
    });
  }

  *#ofProject<Row extends SchemaEntity>({ projectId }: ListSchemasQuery, rows: Iterable<Row>): Generator<Row> {
    for (const row of rows) if (projectId === undefined || ownerOf(this.consensus.state, row) === projectId) yield row;
  }

  /** Lists the deleted schemas that the caller may restore. */
  #listDeleted(query: ListSchemasQuery, context: RequestContext): Page<SchemaAnswer> {
    const { state } = this.consensus;
    const restorable = function* (after: string | undefined) {
      for (const schema of deletedSchemas(state, after)) if (mayChangeSchema(state, context, schema)) yield schema;
    };
    return namedPage(query, this.environment.maxResponseBytes, {
      rowsAfter: (after) => this.#ofProject(query, restorable(after)),
      nameOf: ({ name }) => name,
      textsOf: ({ name, description, schemaUri }) => [name, description, schemaUri],
      present: ({ deletion, content, ...schema }) => {
        const shown = withOwner(state, schema);
        const projectIds = shown.projectId === null ? [] : [shown.projectId];
        const deletedByName = actorName(state, context, deletion.deletedBy, projectIds);
        return { ...shown, content: new JsonText(content), ...aboutDeletion(state, deletion, deletedByName) };
      },
    });
  }

  get(schemaId: string): SchemaAnswer {
    return this.#answer(requireSchema(this.consensus.state, schemaId));
  }

  async create(dto: CreateSchemaDto, context: RequestContext): Promise<WrittenSchema> {
    const { name, description = null, projectId } = dto;
    if (projectId) this.consensus.requireUnderstood(ownedSchemas);
    const content = this.checks.schemaText(dto.content);
    const schemaId = randomUUID();
    let warnings: readonly ValidationError[] | undefined;
    const owner = projectId ? { projectId } : {};
    const prepare = async () => {
      this.consensus.checkPermission(createSchema.requires, context, owner);
      const { draft, schemaUri, references, closure, ...inspected } = await this.checks.requireStorable(
        dto.content,
        null,
      );
      warnings = inspected.warnings;
      const identity = { schemaId, name, description, ...owner };
      return { ...identity, content, draft, schemaUri, references, closure, ...noteOf(dto) };
    };
    const { result } = await proposeChecked(this.consensus, commandFor(createSchema, dto), prepare, context);
    // A retried request has the same body, so `dto.content` is also the stored content.
    const stored = { ...withOwner(this.consensus.state, result), content: dto.content };
    return { ...stored, warnings: warnings ?? (await this.checks.warningsOf(dto.content)) };
  }

  /** Atomically creates schemas that reference each other. */
  async createCircle(
    wanted: readonly Pick<CreateSchemaDto, 'name' | 'content'>[],
    { note, projectId }: MayHaveNote & Pick<CreateSchemaDto, 'projectId'>,
    context: RequestContext,
  ): Promise<void> {
    const schemas = wanted.map(({ name, content }) => {
      const text = this.checks.schemaText(content);
      return { name, content, candidate: candidateOf(randomUUID(), uriStatedIn(content) ?? '', text) };
    });
    const candidates = candidatesOf(schemas.map(({ candidate }) => candidate));
    const prepare = async () => {
      const inspected: CreateSchemaCircle['schemas'][number][] = [];
      for (const {
        name,
        content,
        candidate: { schemaId, text },
      } of schemas) {
        const { draft, schemaUri, references, closure } = await this.checks.requireStorable(content, null, candidates);
        inspected.push({ schemaId, name, description: null, content: text, draft, schemaUri, references, closure });
      }
      return { schemas: inspected, ...(projectId && { projectId }), ...noteOf({ note }) };
    };
    await proposeChecked(this.consensus, createSchemaCircle, prepare, context);
  }

  async versions(schemaId: string, query: VersionsQuery, { deadline }: RequestContext) {
    const { modIndex } = requireSchema(this.consensus.state, schemaId);
    const { maxResponseBytes } = this.environment;
    return this.history.at(modIndex, deadline, (transaction) =>
      versionPage(
        transaction.getRepository(SchemaVersionEntity),
        { schemaId },
        query,
        maxResponseBytes,
        presentVersion,
      ),
    );
  }

  async version(schemaId: string, version: number, { deadline }: RequestContext) {
    const { modIndex } = requireSchema(this.consensus.state, schemaId);
    const found = await this.history.at(modIndex, deadline, (transaction) =>
      transaction.findOneBy(SchemaVersionEntity, { schemaId, version }),
    );
    return presentVersion(found ?? reject('schema-version-not-found'));
  }

  validate(schemaId: string, content: JsonValue) {
    return this.checks.verdict(schemaId, content).then(limitVerdict);
  }

  #answer(schema: SchemaEntity): SchemaAnswer {
    const { state } = this.consensus;
    return { ...withOwner(state, summaryOf(state, schema)), content: new JsonText(schema.content) };
  }
}

const presentVersion = ({ schemaId, version, content, createdAt, createdBy, note }: SchemaVersionEntity) => ({
  schemaId,
  version,
  content: presentContent(content),
  createdAt,
  createdBy,
  note: note ?? null,
});

import { Inject, Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { missingApproval, requireUrgent } from '../approvals/agreed-changes.rules';
import type { ChangesetAnswer } from '../changesets/changeset-history';
import type { WantedSeries } from '../changesets/changeset-series';
import { ChangesetSeries } from '../changesets/changeset-series';
import { bytesOf } from '../changesets/changeset-size';
import type { AttemptedItem } from '../changesets/dry-run-item';
import { commandOf, lastVersionOf } from '../changesets/changeset.rules';
import type { DryRunAnswer } from '../changesets/changesets.service';
import { applyChangeset } from '../changesets/commands/apply-changeset.command';
import type { WantedChange } from '../changesets/wanted-change';
import type { ContextRequest, RequestContext } from '../common/http/request-context';
import { JsonText, MalformedJson, pointerOf } from '@config-guardian/values';
import { reject } from '../common/problems/rejected';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { mapInSlices, Slices } from '../common/slices';
import { configs } from '../configs/configs.table';
import { ConsensusService } from '../consensus/consensus.service';
import { Spool } from '../consensus/spool';
import { protectionOf } from '../projects/protection.rules';
import { RequestsService } from '../requests/requests.service';
import { SchemaChecks } from '../schemas/schema-checks';
import { CheckedSecrets, hidingValues } from '../secrets/checked-secrets';
import { membersOf } from './file-members';
import { partsOf } from './file-parts';
import { FileSchemas } from './file-schemas';
import { ImportPlan } from './import-plan';
import type { MissingSchema } from './missing-schemas';
import { MissingSchemas } from './missing-schemas';
import { ReceivedFile } from './received-file';
import { SpooledConfigs } from './spooled-configs';
import type { ImportQuery } from './transfer.dto';
import { YamlThread } from './yaml-thread';

export interface ImportAnswer {
  /** Only in a dry run: whether the import would currently succeed. */
  readonly valid?: boolean;
  /** The names of the schemas that were, or would be, created. */
  readonly schemas: readonly string[];
  readonly changesets: readonly (ChangesetAnswer | DryRunAnswer)[];
  /** The IDs of the change requests that were opened. */
  readonly requests?: readonly string[];
}

/** Each import uses disk space, memory and time on the YAML worker. */
const mostAtOnce = 4;
const title = 'Import';

/**
 * Imports configs from a file. It spools the upload to disk, parses it incrementally, compares it with the project, and
 * validates all changes before writing any.
 */
@Injectable()
export class ProjectImport {
  #running = 0;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly checks: SchemaChecks,
    private readonly missing: MissingSchemas,
    private readonly secrets: CheckedSecrets,
    private readonly series: ChangesetSeries,
    private readonly requests: RequestsService,
    private readonly spool: Spool,
    private readonly yaml: YamlThread,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxDepth'>,
  ) {}

  async import(
    projectId: string,
    query: ImportQuery,
    request: ContextRequest,
    response: Response,
  ): Promise<ImportAnswer> {
    this.consensus.requireUnderstood(applyChangeset);
    if (this.#running === mostAtOnce)
      reject('overloaded', {
        detail: `This node is already running ${mostAtOnce} imports. Try again shortly.`,
        retryAfterSeconds: 5,
      });
    this.#running += 1;
    let received: ReceivedFile | undefined;
    let configs: SpooledConfigs | undefined;
    try {
      const directory = await this.spool.directory();
      configs = await SpooledConfigs.in(directory);
      received = await ReceivedFile.of(request, response, directory);
      const finished = await this.series.findFinished(request.context);
      if (finished) return { schemas: [], changesets: finished };
      const schemas = await this.#read(received, request, configs);
      // Writing can take a long time and no longer needs the upload.
      await received.remove();
      return await this.#carryOut(projectId, query, { file: configs, schemas }, request.context);
    } finally {
      this.#running -= 1;
      await received?.remove();
      await configs?.remove();
    }
  }

  async #read(file: ReceivedFile, { headers }: ContextRequest, configs: SpooledConfigs): Promise<FileSchemas> {
    const schemas = new FileSchemas(() => this.consensus.state);
    const slices = new Slices();
    try {
      const parts = partsOf(file.text(), headers['content-type'] ?? '', this.yaml);
      // The content is nested one level deep in its config entry.
      for await (const member of membersOf(parts, { maxDepth: this.environment.maxDepth, outerLevels: 1 })) {
        if (member.kind === 'schema') schemas.add(member.name, member.content, this.checks.schemaText(member.content));
        else await configs.add(member.key, member.schema, member.content);
        await slices.next();
      }
    } catch (error) {
      if (error instanceof MalformedJson) reject('malformed-json', error.message);
      throw error;
    }
    await configs.flush();
    return schemas;
  }

  async #carryOut(
    projectId: string,
    { dryRun = false, onConflict = 'fail', note = null, emergency, request = false }: ImportQuery,
    { file, schemas }: { readonly file: SpooledConfigs; readonly schemas: FileSchemas },
    context: RequestContext,
  ): Promise<ImportAnswer> {
    const missing = await this.missing.inspect(schemas.requireNoneDiffers(), projectId, context);
    const byName = new Map(missing.map((schema) => [schema.name, schema]));
    const plan = new ImportPlan(projectId, file, new Set(byName.keys()), () => this.consensus.state);
    await plan.make(onConflict);
    if (plan.differing.length > 0 && !dryRun) reject('import-differs', { errors: plan.differing });
    const wanted: WantedSeries = {
      title,
      note: note || null,
      emergency,
      items: plan,
      pointerOf: ({ key }) => pointerOf(['configs', key]),
      attempt: (item) => this.#attempt(item, byName, emergency, context),
      prepare: () => this.missing.make(missing, projectId, note || null, context),
    };
    const names = [...byName.keys()];
    if (request && !dryRun) return this.#ask(names, wanted, context);
    if (!dryRun) return { schemas: names, changesets: await this.series.write(wanted, context) };
    const found = await this.series.dryRun(wanted, context);
    const changesets = await mapInSlices(found, (changeset) => refusing(changeset, onConflict));
    return { valid: changesets.every(({ valid }) => valid), schemas: names, changesets };
  }

  async #ask(missing: readonly string[], wanted: WantedSeries, context: RequestContext): Promise<ImportAnswer> {
    const message = 'does not exist yet, and a change request cannot create schemas; create it first';
    const errors = missing.map((name) => ({ pointer: pointerOf(['schemas', name]), message }));
    if (errors.length > 0) reject('schema-not-found', { errors });
    const times = { publishAt: null, until: null, timeZone: null };
    const about = { title: wanted.title, note: wanted.note, ...times, authors: [], source: null };
    const requests = await this.requests.openAll(about, this.series.pieces(wanted, context), context);
    return { schemas: [], changesets: [], requests };
  }

  /** Validates an item whose schema is not stored yet. Returns undefined for all other items. */
  #attempt(
    item: WantedChange,
    missing: ReadonlyMap<string, MissingSchema>,
    emergency: string | undefined,
    context: RequestContext,
  ): Promise<AttemptedItem> | undefined {
    if ((item.operation !== 'create' && item.operation !== 'update') || item.schemaId === undefined) return undefined;
    const schema = missing.get(item.schemaId);
    if (!schema) return undefined;
    const { projectId, key } = item;
    const attempt = async (): Promise<AttemptedItem> => {
      this.consensus.checkPermission(commandOf.create.requires, context, { projectId });
      const content = this.checks.contentText(item.content);
      const written = { ...item, content };
      const checked = new JsonText(this.secrets.fill(projectId, content)?.text ?? content);
      await hidingValues(content, this.missing.requireValid(schema, checked));
      const { state } = this.consensus;
      const replaced = state.of(configs).get(projectId, key)?.content ?? null;
      const newSchema = { id: null, name: schema.name, version: 1 };
      const protection = protectionOf(state, projectId);
      if (protection && emergency !== undefined) requireUrgent(protection, state, context);
      const refusal = protection && emergency === undefined ? { refusal: missingApproval(protection) } : {};
      const version = lastVersionOf(state, item) + 1;
      return { content, version, replaced, bytes: bytesOf(state, written), newSchema, ...refusal };
    };
    return attempt();
  }
}

/** With `onConflict=fail`, a dry run reports each config that would be replaced as an error. */
function refusing(changeset: DryRunAnswer, onConflict: string): DryRunAnswer {
  if (onConflict !== 'fail') return changeset;
  const message =
    'conflicts with the existing config; use onConflict=replace to overwrite it, or onConflict=skip to keep it';
  const items = changeset.items.map((item) =>
    item.operation === 'update'
      ? { ...item, version: null, errors: [...item.errors, { pointer: pointerOf(['configs', item.key]), message }] }
      : item,
  );
  return { ...changeset, valid: items.every(({ errors }) => errors.length === 0), items };
}

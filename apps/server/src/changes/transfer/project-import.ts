import { Inject, Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { JsonText, MalformedJson, pointerOf } from '@config-guardian/values';
import { ChangeRequestsService } from '../change-requests/change-requests.service';
import {
  bypassesApproval,
  confirmationOf,
  intentOf,
  previewPolicy,
  toCommandFields,
} from '../../content/write-gate/change-intent';
import type { ChangeIntent } from '../../content/write-gate/change-intent.rules';
import { decideWrite } from '../../content/write-gate/write-policy.rules';
import type { ChangeInput } from '../changesets/change-input';
import type { ChangesetResponse } from '../changesets/changeset-history';
import { ChangesetSeries } from '../changeset-api/changeset-series';
import type { SeriesInput } from '../changeset-api/changeset-series';
import { itemSizeBytes } from '../changesets/changeset-size';
import { commandByOperation, lastVersionOf } from '../changesets/changeset.rules';
import type { DryRunResponse } from '../changeset-api/changesets.service';
import { applyChangeset } from '../changesets/commands/apply-changeset.command';
import type { SimulatedItem } from '../changesets/dry-run-item';
import type { ContextRequest, RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { SETTINGS } from '../../common/settings/settings';
import type { Settings } from '../../common/settings/settings';
import { mapInSlices, TimeSlicer } from '../../common/time-slicer';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { Spool } from '../../storage/consensus/spool';
import { SchemaChecks } from '../../content/schemas/schema-checks';
import { SecretValidation, withRedactedErrors } from '../../content/secret-values/secret-validation';
import { parseEntries } from './file-entries';
import { splitFile } from './file-parts';
import { FileSchemas } from './file-schemas';
import { ImportPlan } from './import-plan';
import { MissingSchemas } from './missing-schemas';
import type { MissingSchema } from './missing-schemas';
import { ReceivedFile } from './received-file';
import { SpooledConfigs } from './spooled-configs';
import type { ImportQuery } from './transfer.dto';

export interface ImportResponse {
  /** Only in a dry run: whether the import would currently succeed. */
  readonly valid?: boolean;
  /** The names of the schemas that were, or would be, created. */
  readonly schemas: readonly string[];
  readonly changesets: readonly (ChangesetResponse | DryRunResponse)[];
  /** The IDs of the change requests that were opened. */
  readonly requests?: readonly string[];
}

/** Each import uses disk space, memory and time on the YAML worker. */
const maxConcurrentImports = 4;
const title = 'Import';

/**
 * Imports configs from a file. It spools the upload to disk, parses it incrementally, compares it with the project, and
 * validates all changes before writing any.
 */
@Injectable()
export class ProjectImport {
  #runningImports = 0;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly checks: SchemaChecks,
    private readonly missingSchemas: MissingSchemas,
    private readonly secrets: SecretValidation,
    private readonly series: ChangesetSeries,
    private readonly requests: ChangeRequestsService,
    private readonly spool: Spool,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxDepth'>,
  ) {}

  async import(
    projectId: string,
    query: ImportQuery,
    request: ContextRequest,
    response: Response,
  ): Promise<ImportResponse> {
    this.consensus.requireSupported(applyChangeset);
    if (this.#runningImports === maxConcurrentImports)
      reject('overloaded', {
        detail: `This node is already running ${maxConcurrentImports} imports. Try again shortly.`,
        retryAfterSeconds: 5,
      });
    this.#runningImports += 1;
    let upload: ReceivedFile | undefined;
    let configs: SpooledConfigs | undefined;
    try {
      const directory = await this.spool.directory();
      configs = await SpooledConfigs.create(directory);
      upload = await ReceivedFile.receive(request, response, directory);
      const finishedChangesets = await this.series.findFinished(request.context);
      if (finishedChangesets) return { schemas: [], changesets: finishedChangesets };
      const schemas = await this.#read(upload, request, configs);
      // Writing can take a long time and no longer needs the upload.
      await upload.remove();
      return await this.#run(projectId, query, { file: configs, schemas }, request.context);
    } finally {
      this.#runningImports -= 1;
      await upload?.remove();
      await configs?.remove();
    }
  }

  async #read(file: ReceivedFile, { headers }: ContextRequest, configs: SpooledConfigs): Promise<FileSchemas> {
    const schemas = new FileSchemas(() => this.consensus.state);
    const timeSlicer = new TimeSlicer();
    try {
      const parts = splitFile(file.text(), headers['content-type'] ?? '');
      // The content is nested one level deep in its config entry.
      for await (const entry of parseEntries(parts, { maxDepth: this.settings.maxDepth, outerLevels: 1 })) {
        if (entry.kind === 'schema') schemas.add(entry.name, entry.content, this.checks.schemaText(entry.content));
        else await configs.add(entry);
        await timeSlicer.next();
      }
    } catch (error) {
      if (error instanceof MalformedJson) reject('malformed-json', error.message);
      throw error;
    }
    await configs.flush();
    return schemas;
  }

  async #run(
    projectId: string,
    query: ImportQuery,
    { file, schemas }: { readonly file: SpooledConfigs; readonly schemas: FileSchemas },
    context: RequestContext,
  ): Promise<ImportResponse> {
    const { dryRun = false, onConflict = 'fail', request = false } = query;
    const intent = intentOf(query);
    const missing = await this.missingSchemas.inspect(schemas.requireNoConflicts(), projectId, context);
    const byName = new Map(missing.map((schema) => [schema.name, schema]));
    const plan = new ImportPlan(projectId, file, new Set(byName.keys()), () => this.consensus.state);
    await plan.build(onConflict);
    if (plan.conflicts.length > 0 && !dryRun) reject('import-differs', { errors: plan.conflicts });
    const series: SeriesInput = {
      title,
      ...intent,
      items: plan,
      pointerOf: ({ key }) => pointerOf(['configs', key]),
      simulate: (item) => this.#simulateWithNewSchema(item, byName, intent, context),
      prepare: () => this.missingSchemas.create(missing, projectId, intent.note, context),
    };
    const names = [...byName.keys()];
    if (request && !dryRun) return this.#openChangeRequests(names, series, context);
    if (!dryRun) return { schemas: names, changesets: await this.series.write(series, context) };
    const previews = await this.series.dryRun(series, context);
    const changesets = await mapInSlices(previews, (changeset) => markConflicts(changeset, onConflict));
    return { valid: changesets.every(({ valid }) => valid), schemas: names, changesets };
  }

  async #openChangeRequests(
    missing: readonly string[],
    series: SeriesInput,
    context: RequestContext,
  ): Promise<ImportResponse> {
    const message = 'does not exist yet, and a change request cannot create schemas; create it first';
    const errors = missing.map((name) => ({ pointer: pointerOf(['schemas', name]), message }));
    if (errors.length > 0) reject('schema-not-found', { errors });
    const times = { publishAt: null, until: null, timeZone: null };
    const confirmation = confirmationOf(this.consensus.state, series);
    const metadata = { title: series.title, note: series.note, ...confirmation, ...times, authors: [], source: null };
    const requests = await this.requests.openAll(metadata, this.series.toBatches(series, context), context);
    return { schemas: [], changesets: [], requests };
  }

  /** Validates an item whose schema is not stored yet. Returns undefined for all other items. */
  #simulateWithNewSchema(
    item: ChangeInput,
    missing: ReadonlyMap<string, MissingSchema>,
    intent: ChangeIntent,
    context: RequestContext,
  ): Promise<SimulatedItem> | undefined {
    if ((item.operation !== 'create' && item.operation !== 'update') || item.schemaId === undefined) return undefined;
    const schema = missing.get(item.schemaId);
    if (!schema) return undefined;
    const { projectId, key } = item;
    const simulate = async (): Promise<SimulatedItem> => {
      this.consensus.checkPermission(commandByOperation.create.requires, context, { projectId });
      const content = this.checks.contentText(item.content);
      const itemWithText = { ...item, content };
      const resolved = new JsonText(
        this.secrets.resolve(projectId, content, item.hasTemplates !== false)?.text ?? content,
      );
      await withRedactedErrors(content, this.missingSchemas.requireValid(schema, resolved));
      const { state } = this.consensus;
      const before = state.of(configs).get(projectId, key);
      const newSchema = { id: null, name: schema.name, version: 1 };
      const version = lastVersionOf(state, item) + 1;
      // The schema does not exist yet, so the command cannot be dry-run, and the write cannot be an undo.
      const write = { projectId, key, version, before, after: { schemaId: '', content } };
      const circumstances = { ...context, atMs: this.consensus.now, isEmergency: bypassesApproval(intent) };
      const policy = previewPolicy(intent, (attempted) => {
        const decision = decideWrite(state, { ...write, ...toCommandFields(state, attempted, item) }, circumstances);
        return decision instanceof Rejected ? decision : undefined;
      });
      return {
        content,
        hasTemplates: item.hasTemplates !== false,
        version,
        currentContent: before?.content ?? null,
        bytes: itemSizeBytes(state, itemWithText),
        newSchema,
        ...policy,
      };
    };
    return simulate();
  }
}

/** With `onConflict=fail`, a dry run reports each config that would be replaced as an error. */
function markConflicts(changeset: DryRunResponse, onConflict: string): DryRunResponse {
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

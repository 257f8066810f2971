import { Inject, Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { createWarning, JsonText, MalformedJson, pointerOf } from '@config-guardian/values';
import { ChangeRequestsService, deriveContext } from '../change-requests/api/change-requests.service';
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
import { ChangesetSeries, type SeriesInput } from '../changeset-api/changeset-series';
import { itemSizeBytes } from '../changesets/changeset-size';
import { lastVersionOf } from '../changesets/changeset.rules';
import type { DryRunResponse } from '../changeset-api/changesets.service';
import { linkedConfigsField } from '../changesets/linked-configs';
import type { SimulatedItem } from '../changesets/dry-run-item';
import type { ConfigName } from '../../common/config-name';
import type { ContextRequest, RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { mapInSlices, TimeSlicer } from '../../common/time-slicer';
import { projectRole } from '../../access/roles/roles.permissions';
import { configGrowthBytes } from '../../content/configs/config-growth';
import { configs } from '../../content/configs/tables/configs.table';
import { ConfigHistory } from '../../content/configs/history/config-history';
import { keepsPlainReferences } from '../../content/configs/plain-references';
import { decideTemplates } from '../../content/configs/template-activation';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { Spool } from '../../storage/consensus/spool';
import { SchemaChecks } from '../../content/schemas/schema-checks';
import { SecretValidation, withRedactedErrors } from '../../content/secret-values/secret-validation';
import { parseEntries } from './file-entries';
import { splitFile } from './file-parts';
import { FileSchemas } from './file-schemas';
import { ImportPlan } from './import-plan';
import { type MissingSchema, MissingSchemas } from './missing-schemas';
import { ReceivedFile } from './received-file';
import { SpooledConfigs } from './spooled-configs';
import type { ImportDto, ImportQuery } from './transfer.dto';

export interface ImportResponse extends Omit<ImportDto, 'changesets'> {
  readonly changesets: readonly (ChangesetResponse | DryRunResponse)[];
}

/** Each import uses disk space, memory and time on the YAML worker. */
const maxConcurrentImports = 4;

/**
 * Imports configs from a file. It spools the upload to disk, parses it incrementally, compares it with the project, and
 * validates all changes before writing any. They are written as a series of changesets, because they may not fit in one.
 */
@Injectable()
export class ProjectImport {
  #runningImports = 0;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly checks: SchemaChecks,
    private readonly history: ConfigHistory,
    private readonly missingSchemas: MissingSchemas,
    private readonly secrets: SecretValidation,
    private readonly series: ChangesetSeries,
    private readonly changeRequests: ChangeRequestsService,
    private readonly spool: Spool,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxDepth'>,
  ) {}

  async import(
    projectId: string,
    query: ImportQuery,
    request: ContextRequest,
    response: Response,
  ): Promise<ImportResponse> {
    if (this.#runningImports === maxConcurrentImports)
      reject('overloaded', {
        detail: `This node is already running ${maxConcurrentImports} imports. Try again shortly.`,
        retryAfterSeconds: 5,
      });
    this.#runningImports += 1;
    let upload: ReceivedFile | undefined;
    let fileConfigs: SpooledConfigs | undefined;
    try {
      const directory = await this.spool.directory();
      fileConfigs = await SpooledConfigs.create(directory);
      upload = await ReceivedFile.receive(request, response, directory);
      // A retry with the same Idempotency-Key gets the changesets that the first attempt wrote.
      const finishedChangesets = await this.series.findFinished(request.context);
      if (finishedChangesets) return { schemas: [], changesets: finishedChangesets };
      const fileSchemas = await this.#parse(projectId, query, upload, request, fileConfigs);
      // Writing can take a long time and no longer needs the upload.
      await upload.remove();
      return await this.#run(projectId, query, fileConfigs, fileSchemas, request.context);
    } finally {
      this.#runningImports -= 1;
      await Promise.all([upload?.remove(), fileConfigs?.remove()]);
    }
  }

  /** Adds the upload's configs to `fileConfigs`, and returns its schemas. */
  async #parse(
    projectId: string,
    { onConflict }: ImportQuery,
    upload: ReceivedFile,
    { headers }: ContextRequest,
    fileConfigs: SpooledConfigs,
  ): Promise<FileSchemas> {
    const schemas = new FileSchemas(() => this.consensus.state);
    const timeSlicer = new TimeSlicer();
    const { budget } = this.consensus;
    let addedBytes = 0;
    try {
      const parts = splitFile(upload.text(), headers['content-type'] ?? '');
      // The content is nested one level deep in its config entry.
      for await (const entry of parseEntries(parts, { maxDepth: this.settings.maxDepth, outerLevels: 1 })) {
        if (entry.kind === 'schema') schemas.add(entry.name, entry.content, this.checks.schemaText(entry.content));
        else addedBytes += this.#addedBytesOf({ projectId, key: entry.key }, await fileConfigs.add(entry), onConflict);
        // Validation takes memory for each config, so it must not start on a file that exceeds the whole budget.
        if (addedBytes > budget.maxBytes) budget.require(addedBytes);
        await timeSlicer.next();
      }
    } catch (error) {
      if (error instanceof MalformedJson) reject('malformed-json', error.message);
      throw error;
    }
    await fileConfigs.flush();
    return schemas;
  }

  #addedBytesOf(config: ConfigName, content: string, onConflict: ImportQuery['onConflict']): number {
    const { state } = this.consensus;
    const isSkipped = onConflict === 'skip' && state.of(configs).get(config.projectId, config.key) !== undefined;
    return isSkipped ? 0 : Math.max(0, configGrowthBytes(state, config, content));
  }

  async #run(
    projectId: string,
    query: ImportQuery,
    fileConfigs: SpooledConfigs,
    fileSchemas: FileSchemas,
    context: RequestContext,
  ): Promise<ImportResponse> {
    const { dryRun = false, onConflict = 'fail', request: opensChangeRequests = false } = query;
    const intent = intentOf(query);
    fileSchemas.requireNoConflicts();
    const missing = await this.missingSchemas.inspect(fileSchemas.newSchemas, projectId, context);
    const missingByName = new Map(missing.map((schema) => [schema.name, schema]));
    const plan = new ImportPlan(projectId, fileConfigs, new Set(missingByName.keys()), () => this.consensus.state);
    await plan.build(onConflict);
    if (plan.conflicts.length > 0 && !dryRun) reject('import-differs', { errors: plan.conflicts });
    const series: SeriesInput = {
      title: 'Import',
      ...intent,
      items: plan,
      pointerOf: ({ key }) => pointerOf(['configs', key]),
      simulate: (item) => {
        if (item.operation !== 'create' && item.operation !== 'update') return undefined;
        // The plan uses the name of a missing schema as its ID. Other items get the series' default validation.
        const schema = item.schemaId === undefined ? undefined : missingByName.get(item.schemaId);
        return schema && this.#simulateWithMissingSchema(item, schema, intent, context);
      },
      findWarnings: () => plan.linkedConfigs.map((copy) => createWarning('import-incomplete', copy, copy.message)),
      prepare: (reserved) => this.missingSchemas.create(missing, projectId, intent.note, reserved),
      preparedBytes: fileSchemas.growthBytes,
    };
    const names = [...missingByName.keys()];
    const omitted = linkedConfigsField(plan.linkedConfigs);
    if (opensChangeRequests && !dryRun)
      return { ...(await this.#openChangeRequests(names, series, context)), ...omitted };
    if (!dryRun) return { schemas: names, changesets: await this.series.write(series, context), ...omitted };
    const previews = await this.series.dryRun(series, context);
    const changesets = await mapInSlices(previews, (changeset) => markConflicts(changeset, onConflict));
    return { valid: changesets.every(({ valid }) => valid), schemas: names, changesets, ...omitted };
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
    const confirmation = confirmationOf(series);
    const metadata = { title: series.title, note: series.note, ...confirmation, ...times, authors: [], source: null };
    const batches = this.series.toBatches(series, metadata, context);
    // The access guard looks up the request's own command ID before the upload is hashed, and would reject a retry.
    const requests = await this.changeRequests.openAll(metadata, batches, deriveContext(context, 'import'));
    return { schemas: [], changesets: [], requests };
  }

  /** Repeats the checks of a write, because a command cannot be dry-run before its schema is stored. */
  async #simulateWithMissingSchema(
    item: Extract<ChangeInput, { operation: 'create' | 'update' }>,
    schema: MissingSchema,
    intent: ChangeIntent,
    context: RequestContext,
  ): Promise<SimulatedItem> {
    const { projectId, key } = item;
    // Only an admin may see how a schema from the file validates the project's secrets.
    this.consensus.checkPermission(projectRole('admin'), context, { projectId });
    const content = this.checks.contentText(item.content);
    const hasTemplates = await decideTemplates(this.consensus.state, this.history, item, content);
    const itemWithText = { ...item, content };
    const isPlain = !hasTemplates && (await keepsPlainReferences(this.consensus.state, this.history, item, content));
    const resolved = isPlain ? undefined : this.secrets.resolve(projectId, content, hasTemplates);
    await withRedactedErrors(
      content,
      this.missingSchemas.requireValid(schema, new JsonText(resolved?.text ?? content)),
    );
    const { state } = this.consensus;
    const before = state.of(configs).get(projectId, key);
    const newSchema = { id: null, name: schema.name, version: 1 };
    const version = lastVersionOf(state, item) + 1;
    // The schema has no ID yet. The write gate needs one only to recognize an undo, which this write cannot be.
    const write = { projectId, key, version, before, after: { schemaId: '', content } };
    const circumstances = { ...context, atMs: this.consensus.now, isEmergency: bypassesApproval(intent) };
    // Ask the write gate whether the write needs a confirmation or a change request. Other rejections are thrown.
    const rejections = previewPolicy(intent, (attempted) => {
      const decision = decideWrite(state, { ...write, ...toCommandFields(state, attempted, item) }, circumstances);
      return decision instanceof Rejected ? decision : undefined;
    });
    const bytes = itemSizeBytes(state, itemWithText);
    return { content, hasTemplates, version, currentContent: before?.content ?? null, bytes, newSchema, ...rejections };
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

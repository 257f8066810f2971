import { Inject, Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { createHash } from 'node:crypto';
import { lengthOf } from '../../common/threads/jobs';
import { changeRequestsOf } from '../../content/write-gate/change-request.rules';
import { temporaryValues } from '../../content/pending-changes/change-request.table';
import { encodeCursor } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { TimeSlicer } from '../../common/time-slicer';
import { sourceFieldOf } from '../../content/configs/copies/copy.rules';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { environmentOf, environmentsOf } from '../../access/projects/environment.rules';
import { abilitiesOf } from '../../access/projects/project-abilities';
import { protectionOf } from '../../access/projects/protection.rules';
import { ProjectRevisions } from '../../delivery/read/project-revisions';
import { activeRolloutsIn } from '../../content/write-gate/rollout.rules';
import { namedSchema } from '../../content/schemas/named-schema';
import { tableJobs } from './compare-fields';
import { type KeyListing, listKeys } from './key-listing';
import { type CellState, type LoadedMarks, MarkSources, readCell } from './mark-sources';
import { parseCursorKey } from '../../content/configs/config-list';
import type { ValueColumnDto, ValueRowDto, ValuesQuery, ValuesRevisionDto, ValueTableDto } from './value-table.dto';

/** A page ends once it has this many characters of contents to compare. */
const maxPageLength = 4 * 1024 ** 2;
/** Comparing more characters for one config could exceed the worker's limits. */
const maxRowLength = 24 * 1024 ** 2;
const maxPageBytes = 1024 ** 2;
/** The number of configs whose history is read with one query. */
const batchSize = 25;
const listingLimits = { keys: 200_000, listings: 100, ageMs: 60_000 } as const;

/** A config that becomes a row, unless it is filtered out or the page is full. */
interface Candidate {
  readonly key: string;
  readonly cells: readonly CellState[];
}

interface TableScope {
  readonly columns: readonly ValueColumnDto[];
  /** Undefined if the caller cannot read the base project. */
  readonly parentId: string | undefined;
  readonly listing: KeyListing;
}

/**
 * Lists the values of a base project and its environments side by side, with a row for each config and a column for each
 * of those projects. Keys with a common prefix form a folder, and a collapsed folder shows only its first row. A mark
 * labels a cell, for example as an override (see `mark-sources.ts`).
 */
@Injectable()
export class ValueTableService {
  /** Later pages reuse the listing while the revision is the same. Otherwise each page would sort all keys again. */
  readonly #listings = new LRUCache<string, KeyListing>({
    max: listingLimits.listings,
    maxSize: listingLimits.keys,
    sizeCalculation: ({ total }) => total + 1,
    ttl: listingLimits.ageMs,
    ttlAutopurge: true,
  });

  constructor(
    private readonly consensus: ConsensusService,
    private readonly marks: MarkSources,
    private readonly revisions: ProjectRevisions,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async list(projectId: string, query: ValuesQuery, context: RequestContext): Promise<ValueTableDto> {
    // The revision is read first, so that a write during the scan makes the page outdated.
    const { revision, environments: readable } = this.revisionOf(projectId, context);
    const columns = selectColumns(readable, query.environments);
    const parentId = readable.find(({ environment }) => environment === null)?.id;
    const listingId = JSON.stringify([revision, query.key, query.q, query.prefix]);
    const reused = query.cursor === undefined ? undefined : this.#listings.get(listingId);
    const projectIds = readable.map(({ id }) => id);
    const listing = reused ?? (await listKeys(() => this.consensus.state, projectIds, query, context.deadline));
    const page = await this.#fillPage({ columns, parentId, listing }, query);
    if (page.nextCursor !== null) this.#listings.set(listingId, listing);
    return { revision, environments: columns, total: listing.total, ...page };
  }

  /** Returns the readable columns, and a hash that changes whenever a config, mark or column among them changes. */
  revisionOf(projectId: string, context: RequestContext): ValuesRevisionDto {
    const { state } = this.consensus;
    const environments = this.#readableColumns(projectId, context);
    const parts = environments.map((column) => [
      column,
      this.revisions.of(column.id).index,
      [...changeRequestsOf(state, column.id), ...state.of(temporaryValues).list('byProject', [column.id])].map(
        ({ modIndex }) => modIndex,
      ),
      activeRolloutsIn(state, column.id).map(({ requestId }) => requestId),
    ]);
    const revision = createHash('sha256').update(JSON.stringify(parts)).digest('base64url').slice(0, 16);
    return { revision, environments };
  }

  get #maxBytes(): number {
    return Math.min(maxPageBytes, this.settings.maxResponseBytes);
  }

  #readableColumns(projectId: string, context: RequestContext): readonly ValueColumnDto[] {
    const { state } = this.consensus;
    const parentId = environmentOf(state, projectId)?.parentId ?? projectId;
    const environments = [...environmentsOf(state, parentId)].sort((a, b) => (a.name < b.name ? -1 : 1));
    return [{ projectId: parentId, name: null }, ...environments].flatMap(({ projectId: id, name }) => {
      const abilities = abilitiesOf(state, context, id);
      if (!abilities.includes('config.read')) return [];
      const isProtected = protectionOf(state, id) !== undefined;
      return { id, environment: name, isProtected, canEdit: abilities.includes('config.update') };
    });
  }

  async #fillPage(
    scope: TableScope,
    query: ValuesQuery,
  ): Promise<Pick<ValueTableDto, 'items' | 'hasAllMarks' | 'nextCursor'>> {
    const collapsed = new Set(query.collapsed?.split(','));
    const expanded = new Set(query.expanded?.split(','));
    const items: ValueRowDto[] = [];
    // A key is hidden if the last row so far starts a collapsed folder that contains it. The result changes as `items`
    // grows, so a key that `#readBatches` has accepted is checked again below.
    const isHidden = (key: string): boolean => {
      const folder = items.at(-1)?.folder;
      if (!folder || !key.startsWith(folder.prefix)) return false;
      return (
        collapsed.has(folder.prefix) ||
        (folder.count > (query.collapseAbove ?? Infinity) && !expanded.has(folder.prefix))
      );
    };
    const slicer = new TimeSlicer();
    let responseBytes = 0;
    let comparedLength = 0;
    // Once a batch has failed to load its marks, later batches skip the database.
    let hasAllMarks = true;
    const endPage = (lastKey: string) => ({ items, hasAllMarks, nextCursor: encodeCursor([lastKey]) });
    for await (const batch of this.#readBatches(scope, query, isHidden)) {
      let marks: LoadedMarks | undefined;
      for (const candidate of batch) {
        if (isHidden(candidate.key)) continue;
        if (items.length === query.limit || comparedLength > maxPageLength) return endPage(candidate.previousKey);
        marks ??= await this.marks.load(
          batch.flatMap(({ cells }) => cells),
          scope.parentId,
          hasAllMarks,
        );
        hasAllMarks = marks.isComplete;
        const row = await this.#toRow(candidate, marks, query);
        comparedLength += contentLengthOf(candidate);
        await slicer.next();
        if (query.differing && !row.differs) continue;
        responseBytes += Buffer.byteLength(JSON.stringify(row));
        if (items.length > 0 && responseBytes > this.#maxBytes) return endPage(candidate.previousKey);
        const folder = scope.listing.folderOf(row.key);
        items.push({ ...row, ...(folder && { folder }) });
      }
    }
    return { items, hasAllMarks, nextCursor: null };
  }

  /** Yields the configs that may become rows. `previousKey` is the cursor of a page that starts with the config. */
  async *#readBatches(
    { columns, parentId, listing }: TableScope,
    query: ValuesQuery,
    isHidden: (key: string) => boolean,
  ) {
    const slicer = new TimeSlicer();
    let batch: (Candidate & { readonly previousKey: string })[] = [];
    let batchLength = 0;
    let previousKey = '';
    const after = query.cursor === undefined ? undefined : parseCursorKey(query.cursor);
    for (const key of listing.keysAfter(after)) {
      if (slicer.isOver) await slicer.next();
      if (!isHidden(key) && (!query.differing || this.#mayDiffer(columns, key))) {
        const cells = columns.map(({ id }) => readCell(this.consensus.state, id, key, parentId));
        batch.push({ key, cells, previousKey });
        batchLength += contentLengthOf({ key, cells });
      }
      previousKey = key;
      if (batch.length < batchSize && batchLength <= maxPageLength) continue;
      yield batch;
      batch = [];
      batchLength = 0;
    }
    yield batch;
  }

  /** Compares without parsing. Texts that differ can still have the same fields in another order. */
  #mayDiffer(columns: readonly ValueColumnDto[], key: string): boolean {
    const [first, ...others] = columns.map(({ id }) => this.consensus.state.of(configs).get(id, key));
    return others.some((other) => other?.content !== first?.content || other?.schemaId !== first?.schemaId);
  }

  async #toRow({ key, cells }: Candidate, { sourcesOf }: LoadedMarks, query: ValuesQuery): Promise<ValueRowDto> {
    const inputs = cells.map((cell) => ({ content: cell.config?.content ?? null, sources: sourcesOf(cell) }));
    const isTooLarge = lengthOf(inputs) > maxRowLength;
    const { marks, ...fields } = isTooLarge
      ? {
          fields: [],
          fieldCount: 0,
          differingCount: 0,
          marks: inputs.map(({ sources }) => sources.map(({ mark }) => mark)),
        }
      : await tableJobs.compareFields({
          cells: inputs,
          q: query.q ?? '',
          onlyDiffering: query.differing ?? false,
          maxFields: query.fields,
          maxBytes: this.#maxBytes / 2,
        });
    const existing = cells.flatMap(({ config }) => config ?? []);
    const schemaDiffers = existing.some(({ schemaId }) => schemaId !== existing[0]?.schemaId);
    const contentDiffers = isTooLarge
      ? existing.some(({ content }) => content !== existing[0]?.content)
      : fields.differingCount > 0;
    const isMissingInSomeColumns = existing.length > 0 && existing.length < cells.length;
    return {
      key,
      differs: contentDiffers || schemaDiffers || isMissingInSomeColumns,
      schemaDiffers,
      cells: cells.map(({ config }, column) => ({
        version: config?.version ?? null,
        schemaName: config ? namedSchema(this.consensus.state, config).name : null,
        marks: marks[column] ?? [],
        ...(config && sourceFieldOf(this.consensus.state, config)),
      })),
      ...fields,
      ...(isTooLarge && { isTooLarge }),
    };
  }
}

const contentLengthOf = ({ cells }: Candidate): number =>
  cells.reduce((sum, { config, base }) => sum + Math.max(config?.content.length ?? 0, base?.latest?.length ?? 0), 0);

/** An unknown ID and one that the caller cannot read produce the same error. */
function selectColumns(readable: readonly ValueColumnDto[], requested: string | undefined): readonly ValueColumnDto[] {
  if (requested === undefined) return readable;
  const message = 'must be IDs of this project or its environments in which you have a role';
  return [...new Set(requested.split(','))].map(
    (id) =>
      readable.find((column) => column.id === id) ??
      reject('project-not-found', { errors: [{ parameter: 'environments', message }] }),
  );
}

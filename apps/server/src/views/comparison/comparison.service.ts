import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import { inBatches } from '../../common/batches';
import type { Page } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { type SearchResult, toSearchedPage } from '../../common/http/pagination/searched-page';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { TimeSlicer } from '../../common/time-slicer';
import { diffContents } from '../../content/configs/diff/text-diff';
import { parseCursorKey } from '../../content/configs/config-list';
import { plainDataMarkOf } from '../../content/configs/plain-data-mark';
import { type HistoricalConfig, HistoricalConfigs } from '../../content/configs/point-in-time/historical-configs';
import { type HistoricalKey, joinByKey, listKeysAt, take } from '../../content/configs/point-in-time/historical-keys';
import { removalMarkOf } from '../../content/configs/removed-versions.rules';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { History } from '../../storage/consensus/history';
import { type ChangedSecretsLookup, findChangedSecrets, noChangedSecrets } from '../../content/secrets/changed-secrets';
import { type ComparedSide, ComparedSides, type SideContents } from './compared-sides';
import type { ComparedConfigDto, CompareQuery } from './comparison.dto';
import { fieldJobs } from './differing-fields';
import { secretsProjectOf } from '../../content/secret-values/secret.rules';

type ComparedConfig = Omit<ComparedConfigDto, 'changes' | 'fields'> & {
  readonly changes: JsonText;
  readonly fields?: JsonText;
};

/** The entries for one key on the left and right sides. */
type KeyPair = readonly [left: HistoricalKey | undefined, right: HistoricalKey | undefined];

interface ConfigPair {
  readonly key: string;
  readonly left: HistoricalConfig | undefined;
  readonly right: HistoricalConfig | undefined;
}

/** One side, with the contents that were loaded for the current batch. */
interface LoadedSide {
  readonly side: ComparedSide;
  readonly contents: SideContents;
}

/** Upper limit on keys per batch. Batches start at the page size and double until the page is full. */
const maxKeysPerBatch = 1_000;
/** Limits how many contents are held in memory at a time. */
const batchLimits = { items: 50, size: 4 * 1024 ** 2 } as const;

/** Compares the configs of two projects, or of one project at two points in time. */
@Injectable()
export class ComparisonService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly sides: ComparedSides,
    private readonly historicalConfigs: HistoricalConfigs,
    private readonly log: History,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async compare(query: CompareQuery, context: RequestContext): Promise<Page<ComparedConfig>> {
    const after = query.cursor === undefined ? undefined : parseCursorKey(query.cursor);
    const left = await this.sides.find(query.left, 'left', after, context);
    const right = await this.sides.find(query.right, 'right', after, context);
    if (query.fields && (left.pointInTime ?? right.pointInTime))
      reject('validation-failed', {
        errors: [{ parameter: 'fields', message: 'cannot be used with a point in time' }],
      });
    const limits = { limit: query.limit, maxBytes: this.settings.maxResponseBytes };
    return toSearchedPage(this.#search(left, right, { ...query, after }, context), limits);
  }

  /**
   * Yields a result for each compared key, in key order, until the caller has filled its page. Keys are listed in batches,
   * and the contents of each batch are loaded in smaller groups.
   */
  async *#search(
    left: ComparedSide,
    right: ComparedSide,
    query: CompareQuery & { readonly after: string | undefined },
    context: RequestContext,
  ): AsyncGenerator<SearchResult<ComparedConfig>, void> {
    const slicer = new TimeSlicer();
    // A copy of a shared config references the secrets of the project that owns it, so there can be several lookups.
    const changedSecretsByProject = new Map<string, ChangedSecretsLookup>();
    const { limit, key, differing = false, markRemoved = false, fields: listsFields = false } = query;
    let { after } = query;
    for (let batchSize = limit + 1; ; batchSize = Math.min(2 * batchSize, maxKeysPerBatch)) {
      if (context.deadline.isExpired) reject('timeout');
      const { state } = this.consensus;
      // A single `key` is listed as a prefix, and the longer keys are then dropped.
      const range = { prefix: key ?? '', after };
      const listed = take(joinByKey(listKeysAt(state, left, range), listKeysAt(state, right, range)), batchSize);
      const keys = key === undefined ? listed : listed.filter((pair) => keyOf(pair) === key);
      const pairs = await this.#loadPairs(left, right, differing ? keys.filter(mayDiffer) : keys, context);
      for (const batch of inBatches(pairs, batchLimits, (pair) => (pair.left?.bytes ?? 0) + (pair.right?.bytes ?? 0))) {
        const [leftEntries, rightEntries] = [batch.map((pair) => pair.left), batch.map((pair) => pair.right)];
        const leftContents = await this.sides.contentsOf(left, leftEntries, markRemoved);
        const rightContents = await this.sides.contentsOf(right, rightEntries, markRemoved);
        for (const pair of batch) {
          const ownerId = secretsProjectOf(pair.right ?? right);
          const changedSecretsIn =
            changedSecretsByProject.get(ownerId) ?? (await this.#findChangedSecrets(ownerId, left, right, context));
          changedSecretsByProject.set(ownerId, changedSecretsIn);
          const item = await this.#compare(
            pair,
            { side: left, contents: leftContents },
            { side: right, contents: rightContents },
            changedSecretsIn,
            listsFields,
            context,
          );
          yield { key: pair.key, item: item.differs || !differing ? item : undefined };
          await slicer.next();
        }
      }
      if (keys.length < batchSize) return;
      after = keyOf(keys.at(-1));
      await slicer.next();
    }
  }

  /** Each project has its own secrets, so only two points in time of one project are comparable. */
  async #findChangedSecrets(
    projectId: string,
    left: ComparedSide,
    right: ComparedSide,
    { deadline }: RequestContext,
  ): Promise<ChangedSecretsLookup> {
    if (left.projectId !== right.projectId) return noChangedSecrets;
    const indexes = [left, right].map(({ pointInTime }) => pointInTime?.index ?? Infinity);
    const range = { projectId, after: Math.min(...indexes), upTo: Math.max(...indexes) };
    return findChangedSecrets(this.consensus, this.log, range, deadline);
  }

  /** Loads both sides of each key, skipping keys that have no config on either side. */
  async #loadPairs(
    left: ComparedSide,
    right: ComparedSide,
    keys: readonly KeyPair[],
    context: RequestContext,
  ): Promise<readonly ConfigPair[]> {
    const [leftEntries, rightEntries] = [
      keys.flatMap(([leftKey]) => leftKey ?? []),
      keys.flatMap(([, rightKey]) => rightKey ?? []),
    ];
    const leftConfigs = await this.historicalConfigs.find(left, leftEntries, context);
    const rightConfigs = await this.historicalConfigs.find(right, rightEntries, context);
    return keys.flatMap((keyPair) => {
      const key = keyOf(keyPair);
      const pair = { key, left: leftConfigs.get(key), right: rightConfigs.get(key) };
      return pair.left || pair.right ? pair : [];
    });
  }

  /** Compares one config. With `listsFields`, the differences are returned in `fields`, and `changes` is empty. */
  async #compare(
    { key, left, right }: ConfigPair,
    leftSide: LoadedSide,
    rightSide: LoadedSide,
    changedSecretsIn: ChangedSecretsLookup,
    listsFields: boolean,
    context: RequestContext,
  ): Promise<ComparedConfig> {
    const versions = [leftSide.contents.versionOf(left), rightSide.contents.versionOf(right)];
    // If either content was pruned or erased, both count as missing, and only the version numbers can be compared.
    const removalMark = removalMarkOf(...versions);
    const [leftContent = null, rightContent = null] = removalMark.contentRemoved
      ? []
      : versions.map((version) => version?.content);
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    const changes = listsFields ? new JsonText('[]') : await diffContents(leftContent, rightContent, budget.remaining);
    const fieldList =
      listsFields && left && right
        ? await fieldJobs.listFields({
            left: this.sides.toFieldSide(leftSide.side, left, leftSide.contents),
            right: this.sides.toFieldSide(rightSide.side, right, rightSide.contents),
            maxBytes: budget.remaining,
          })
        : undefined;
    const fields = fieldList && new JsonText(fieldList.text);
    budget.spend(fields ?? changes);
    const hasChanges = (fields ?? changes).text !== '[]' || Boolean(fieldList?.omitted);
    const changedOnRight = new Set(changedSecretsIn(rightContent));
    const changedSecrets = changedSecretsIn(leftContent).filter((name) => changedOnRight.has(name));
    const differs = removalMark.contentRemoved
      ? left?.projectId !== right?.projectId || left?.version !== right?.version
      : hasChanges || left?.schemaId !== right?.schemaId || changedSecrets.length > 0;
    const listsOverrides = differs && !removalMark.contentRemoved;
    const toSideDto = (config: HistoricalConfig | undefined, { side, contents }: LoadedSide) =>
      config ? this.sides.toDto(side, config, listsOverrides ? contents : undefined, budget, context) : null;
    return {
      key,
      differs,
      left: await toSideDto(left, leftSide),
      right: await toSideDto(right, rightSide),
      ...removalMark,
      ...plainDataMarkOf(versions[1], versions[0]),
      changes,
      fields,
      omittedFields: fieldList?.omitted || undefined,
      ...(changedSecrets.length > 0 && { changedSecrets }),
    };
  }
}

const keyOf = (keyPair: KeyPair | undefined): string => (keyPair?.[0] ?? keyPair?.[1])?.key ?? '';

/** Returns false if the in-memory state already shows that both sides are equal. */
function mayDiffer([left, right]: KeyPair): boolean {
  if (!left || !right || !('config' in left) || !('config' in right)) return true;
  return left.config.content !== right.config.content || left.config.schemaId !== right.config.schemaId;
}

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

/** The differences of one config: a diff in `changes` or, if the query asks for it, a list in `fields`. */
type Differences = Pick<ComparedConfig, 'changes' | 'fields' | 'omittedFields'>;

/** The entries for one key on the left and right sides. */
type KeyPair = readonly [left: HistoricalKey | undefined, right: HistoricalKey | undefined];

interface ConfigPair {
  readonly key: string;
  readonly left: HistoricalConfig | undefined;
  readonly right: HistoricalConfig | undefined;
}

/** One side, with the contents that were loaded for the current group of keys. */
interface LoadedSide {
  readonly side: ComparedSide;
  readonly contents: SideContents;
}

/** The search for one page of results. */
interface Search {
  readonly left: ComparedSide;
  readonly right: ComparedSide;
  readonly query: CompareQuery;
  readonly context: RequestContext;
  readonly slicer: TimeSlicer;
  /** A cache. A copy of a shared config references the secrets of the project that owns it, so there can be several. */
  readonly changedSecretsByProject: Map<string, ChangedSecretsLookup>;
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
    const search: Search = { left, right, query, context, slicer, changedSecretsByProject: new Map() };
    let { after } = query;
    for (let batchSize = query.limit + 1; ; batchSize = Math.min(2 * batchSize, maxKeysPerBatch)) {
      if (context.deadline.isExpired) reject('timeout');
      const keys = this.#listKeys(search, after, batchSize);
      const pairs = await this.#loadPairs(left, right, query.differing ? keys.filter(mayDiffer) : keys, context);
      for (const group of inBatches(pairs, batchLimits, bytesOf)) yield* this.#compareGroup(search, group);
      if (keys.length < batchSize) return;
      after = keyOf(keys.at(-1));
      await slicer.next();
    }
  }

  #listKeys({ left, right, query: { key } }: Search, after: string | undefined, maxKeys: number): readonly KeyPair[] {
    const { state } = this.consensus;
    // A single `key` is listed as a prefix, and the longer keys are then dropped.
    const range = { prefix: key ?? '', after };
    const listed = take(joinByKey(listKeysAt(state, left, range), listKeysAt(state, right, range)), maxKeys);
    return key === undefined ? listed : listed.filter((pair) => keyOf(pair) === key);
  }

  /** Loads the contents of the pairs, and yields a result for each. With `differing`, an equal pair has no `item`. */
  async *#compareGroup(
    search: Search,
    pairs: readonly ConfigPair[],
  ): AsyncGenerator<SearchResult<ComparedConfig>, void> {
    const { left, right, context, slicer, changedSecretsByProject } = search;
    const { differing = false, markRemoved = false } = search.query;
    const leftConfigs = pairs.map((pair) => pair.left);
    const rightConfigs = pairs.map((pair) => pair.right);
    const leftSide = { side: left, contents: await this.sides.contentsOf(left, leftConfigs, markRemoved) };
    const rightSide = { side: right, contents: await this.sides.contentsOf(right, rightConfigs, markRemoved) };
    for (const pair of pairs) {
      const ownerId = secretsProjectOf(pair.right ?? right);
      const changedSecretsIn =
        changedSecretsByProject.get(ownerId) ?? (await this.#findChangedSecrets(ownerId, left, right, context));
      changedSecretsByProject.set(ownerId, changedSecretsIn);
      const item = await this.#compare(pair, leftSide, rightSide, changedSecretsIn, search);
      yield { key: pair.key, item: item.differs || !differing ? item : undefined };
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

  /** Compares one config. */
  async #compare(
    pair: ConfigPair,
    leftSide: LoadedSide,
    rightSide: LoadedSide,
    changedSecretsIn: ChangedSecretsLookup,
    { query, context }: Search,
  ): Promise<ComparedConfig> {
    const { key, left, right } = pair;
    const leftVersion = leftSide.contents.versionOf(left);
    const rightVersion = rightSide.contents.versionOf(right);
    // If either content was pruned or erased, both count as missing, and only the version numbers can be compared.
    const removalMark = removalMarkOf(leftVersion, rightVersion);
    const isRemoved = removalMark.contentRemoved !== undefined;
    const leftContent = isRemoved ? null : (leftVersion?.content ?? null);
    const rightContent = isRemoved ? null : (rightVersion?.content ?? null);

    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    const differences: Differences = query.fields
      ? await this.#listFields(pair, leftSide, rightSide, budget.remaining)
      : { changes: await diffContents(leftContent, rightContent, budget.remaining) };
    budget.spend(differences.fields ?? differences.changes);
    const changedSecrets = changedSecretsInBoth(leftContent, rightContent, changedSecretsIn);
    const differs = isRemoved
      ? !isSameVersion(pair)
      : hasDifferences(differences) || left?.schemaId !== right?.schemaId || changedSecrets.length > 0;

    const listsOverrides = differs && !isRemoved;
    const toSideDto = (config: HistoricalConfig | undefined, { side, contents }: LoadedSide) =>
      config ? this.sides.toDto(side, config, listsOverrides ? contents : undefined, budget, context) : null;
    return {
      key,
      differs,
      left: await toSideDto(left, leftSide),
      right: await toSideDto(right, rightSide),
      ...removalMark,
      ...plainDataMarkOf(rightVersion, leftVersion),
      changes: differences.changes,
      fields: differences.fields,
      omittedFields: differences.omittedFields,
      ...(changedSecrets.length > 0 && { changedSecrets }),
    };
  }

  /** Leaves `changes` empty. A config that exists on only one side has no `fields` either. */
  async #listFields(
    { left, right }: ConfigPair,
    leftSide: LoadedSide,
    rightSide: LoadedSide,
    maxBytes: number,
  ): Promise<Differences> {
    const changes = new JsonText('[]');
    if (!left || !right) return { changes };
    const { text, omitted } = await fieldJobs.listFields({
      left: this.sides.toFieldSide(leftSide.side, left, leftSide.contents),
      right: this.sides.toFieldSide(rightSide.side, right, rightSide.contents),
      maxBytes,
    });
    return { changes, fields: new JsonText(text), omittedFields: omitted > 0 ? omitted : undefined };
  }
}

const hasDifferences = ({ changes, fields, omittedFields }: Differences): boolean =>
  (fields ?? changes).text !== '[]' || omittedFields !== undefined;

const isSameVersion = ({ left, right }: ConfigPair): boolean =>
  left?.projectId === right?.projectId && left?.version === right?.version;

function changedSecretsInBoth(
  leftContent: string | null,
  rightContent: string | null,
  changedSecretsIn: ChangedSecretsLookup,
): string[] {
  const changedOnRight = new Set(changedSecretsIn(rightContent));
  return changedSecretsIn(leftContent).filter((name) => changedOnRight.has(name));
}

const bytesOf = ({ left, right }: ConfigPair): number => (left?.bytes ?? 0) + (right?.bytes ?? 0);

const keyOf = (keyPair: KeyPair | undefined): string => (keyPair?.[0] ?? keyPair?.[1])?.key ?? '';

/** Returns false if the in-memory state already shows that both sides are equal. */
function mayDiffer([left, right]: KeyPair): boolean {
  if (!left || !right || !('config' in left) || !('config' in right)) return true;
  return left.config.content !== right.config.content || left.config.schemaId !== right.config.schemaId;
}

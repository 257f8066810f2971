import { Inject, Injectable } from '@nestjs/common';
import type { JsonText } from '@config-guardian/values';
import { inGroups } from '../common/groups';
import type { Page } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import type { Searched } from '../common/http/searched-page';
import { toSearchedPage } from '../common/http/searched-page';
import { reject } from '../common/problems/rejected';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { Slices } from '../common/slices';
import { ConfigHistory } from '../configs/config-history';
import { keyIn } from '../configs/config-list';
import type { ConfigThen } from '../configs/past/configs-then';
import { ConfigsThen } from '../configs/past/configs-then';
import type { KeyThen } from '../configs/past/keys-then';
import { firstOf, keysThen, sideBySide } from '../configs/past/keys-then';
import { ConsensusService } from '../consensus/consensus.service';
import { ResponseBudget } from '../common/http/response-budget';
import type { ComparedSide, SideContents } from './compared-sides';
import { ComparedSides } from './compared-sides';
import type { ComparedConfigDto, CompareQuery } from './comparison.dto';

type ComparedConfig = Omit<ComparedConfigDto, 'changes'> & { readonly changes: JsonText };

/** The entries for one key on the left and right sides. */
type Keys = readonly [left: KeyThen | undefined, right: KeyThen | undefined];

interface Pair {
  readonly key: string;
  readonly left: ConfigThen | undefined;
  readonly right: ConfigThen | undefined;
}

/** Upper limit on keys per batch. Batches start at the page size and double until the page is full. */
const mostKeys = 1_000;
/** Limits how many contents are held in memory at a time. */
const atOnce = { items: 50, size: 4 * 1024 ** 2 } as const;

/** Compares the configs of two projects, or of one project at two points in time. */
@Injectable()
export class ComparisonService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly sides: ComparedSides,
    private readonly configsThen: ConfigsThen,
    private readonly history: ConfigHistory,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxResponseBytes'>,
  ) {}

  async compare(query: CompareQuery, context: RequestContext): Promise<Page<ComparedConfig>> {
    const after = query.cursor === undefined ? undefined : keyIn(query.cursor);
    const left = await this.sides.find(query.left, 'left', after, context);
    const right = await this.sides.find(query.right, 'right', after, context);
    const limits = { limit: query.limit, maxBytes: this.environment.maxResponseBytes };
    return toSearchedPage(this.#search(left, right, { ...query, after }, context), limits);
  }

  async *#search(
    left: ComparedSide,
    right: ComparedSide,
    { limit, differing = false, ...range }: CompareQuery & { readonly after: string | undefined },
    context: RequestContext,
  ): AsyncGenerator<Searched<ComparedConfig>, void> {
    const slices = new Slices();
    let { after } = range;
    for (let wanted = limit + 1; ; wanted = Math.min(2 * wanted, mostKeys)) {
      if (context.deadline.isOver) reject('timeout');
      const { state } = this.consensus;
      const range = { prefix: '', after };
      const keys = firstOf(sideBySide(keysThen(state, left, range), keysThen(state, right, range)), wanted);
      const pairs = await this.#find(left, right, differing ? keys.filter(mayDiffer) : keys, context);
      for (const group of inGroups(pairs, atOnce, (pair) => (pair.left?.bytes ?? 0) + (pair.right?.bytes ?? 0))) {
        const [ones, others] = [group.map((pair) => pair.left), group.map((pair) => pair.right)];
        const onLeft = await this.sides.contentsOf(left, ones);
        const onRight = await this.sides.contentsOf(right, others);
        for (const pair of group) {
          const item = await this.#compare(
            pair,
            { side: left, contents: onLeft },
            { side: right, contents: onRight },
            context,
          );
          yield { key: pair.key, item: item.differs || !differing ? item : undefined };
          await slices.next();
        }
      }
      if (keys.length < wanted) return;
      after = keyOf(keys.at(-1));
      await slices.next();
    }
  }

  /** Loads both sides of each key, skipping keys that have no config on either side. */
  async #find(
    left: ComparedSide,
    right: ComparedSide,
    keys: readonly Keys[],
    context: RequestContext,
  ): Promise<readonly Pair[]> {
    const [ones, others] = [keys.flatMap(([one]) => one ?? []), keys.flatMap(([, other]) => other ?? [])];
    const onLeft = await this.configsThen.find(left, ones, context);
    const onRight = await this.configsThen.find(right, others, context);
    return keys.flatMap((both) => {
      const key = keyOf(both);
      const pair = { key, left: onLeft.get(key), right: onRight.get(key) };
      return pair.left || pair.right ? pair : [];
    });
  }

  async #compare(
    { key, left, right }: Pair,
    one: { readonly side: ComparedSide; readonly contents: SideContents },
    other: { readonly side: ComparedSide; readonly contents: SideContents },
    context: RequestContext,
  ): Promise<ComparedConfig> {
    const [before, after] = [one.contents.of(left), other.contents.of(right)];
    const budget = new ResponseBudget(this.environment.maxResponseBytes);
    const changes = await this.history.changes(before, after, budget.remaining);
    budget.spend(changes);
    const differs = changes.text !== '[]' || left?.schemaId !== right?.schemaId;
    const present = (config: ConfigThen | undefined, { side, contents }: typeof one) =>
      config ? this.sides.present(side, config, differs ? contents : undefined, budget, context) : null;
    return { key, differs, left: await present(left, one), right: await present(right, other), changes };
  }
}

const keyOf = (both: Keys | undefined): string => (both?.[0] ?? both?.[1])?.key ?? '';

/** Returns false if the in-memory state already shows that both sides are equal. */
function mayDiffer([one, other]: Keys): boolean {
  if (!one || !other || !('config' in one) || !('config' in other)) return true;
  return one.config.content !== other.config.content || one.config.schemaId !== other.config.schemaId;
}

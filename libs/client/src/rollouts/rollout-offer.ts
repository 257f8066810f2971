import { createHash } from 'node:crypto';
import { jsonFields, jsonItems } from '../common/json-text';
import type { Settings } from '../options/options';
import { copyString } from '../values/received-config';

interface CounterWindows {
  /** Counted from the start of the client. */
  readonly warmUpMs: number;
  readonly beforeMs: number;
}

interface SignalWindows {
  readonly warmUpMs: number;
  readonly recentMs: number;
  readonly totalMs: number;
}

/** A rollout that has picked this instance. Without candidates, the instance is a control: it only reports. */
export interface RolloutOffer {
  readonly id: string;
  /** Differs when a halted rollout is started again. */
  readonly attempt: number;
  /** After a halt, former holders report whether they recover. */
  readonly isHalted: boolean;
  /** The interval between health reports, or null if this instance only reports a rejection. */
  readonly reportMs: number | null;
  /** The periods to count, from cluster version 6. */
  readonly counters: CounterWindows | undefined;
  /** The periods to count in cluster version 5. */
  readonly signals: SignalWindows | undefined;
  /** The JSON text of each candidate, by key. */
  readonly texts: ReadonlyMap<string, string>;
}

export interface RolloutOffers {
  /** A log index that the stream has reached. */
  readonly index: number;
  readonly offers: readonly RolloutOffer[];
}

interface CandidatesEvent {
  readonly index: number;
  readonly rollouts: readonly {
    readonly id: string;
    readonly attempt: number;
    readonly everyone: boolean;
    readonly halted?: boolean;
    readonly cuts: readonly { readonly app: string; readonly cut: number; readonly reportCut: number | null }[];
    readonly reportMs: number;
    readonly counters?: CounterWindows;
    readonly signals?: SignalWindows;
  }[];
}

type InstanceName = Pick<Settings, 'app' | 'instance'>;

/** Must equal the server's function, because the server derives the cuts from the same ranks. */
export function rankOf(rolloutId: string, { app, instance }: InstanceName): number {
  const digest = createHash('sha256')
    .update(JSON.stringify([rolloutId, app, instance]))
    .digest('hex');
  return Number.parseInt(digest.slice(0, 12), 16);
}

/** Parses the data of a `candidates` event and keeps the rollouts that have picked this instance. */
export function parseOffers(text: string, name: InstanceName): RolloutOffers {
  const { index, rollouts } = JSON.parse(text) as CandidatesEvent;
  if (!Number.isSafeInteger(index)) throw new SyntaxError('not a log index');
  const ranges = [...jsonItems(text, findField(text, 0, 'rollouts').start)];
  const offers = rollouts.flatMap(({ id, attempt, everyone, halted = false, cuts, reportMs, counters, signals }, n) => {
    const rank = rankOf(id, name);
    const { cut = -1, reportCut = null } = cuts.find(({ app }) => app === name.app) ?? {};
    if (!everyone && rank > cut) return [];
    const texts = parseTexts(text, ranges[n]?.start ?? 0);
    const isReporter = reportCut === null || rank <= reportCut;
    return { id, attempt, isHalted: halted, texts, counters, signals, reportMs: isReporter ? reportMs : null };
  });
  return { index, offers };
}

function parseTexts(text: string, rolloutStart: number): ReadonlyMap<string, string> {
  const items = jsonItems(text, findField(text, rolloutStart, 'candidates').start);
  return new Map(
    Array.from(items, ({ start }) => {
      const [key, content] = [findField(text, start, 'key'), findField(text, start, 'content')];
      return [JSON.parse(text.slice(key.start, key.end)) as string, copyString(text.slice(content.start, content.end))];
    }),
  );
}

function findField(text: string, from: number, name: string): { readonly start: number; readonly end: number } {
  for (const field of jsonFields(text, from)) if (field.name === name) return field;
  throw new SyntaxError(`no ${name}`);
}

// Parses the watch stream's `candidates` event into offers: the rollouts in which this instance takes part.
//
// A candidate is a new value that a rollout tries. A holder gets the candidates. A control gets none, and only reports
// its health for comparison. Both count as picked here.
//
// Each instance has a rank in a rollout: a hash of the rollout's ID and the instance's name. It is picked if its rank
// is at most its app's cut, or if the rollout has reached 100% (`everyone`).
//
// The event's `cut` is not the cut in the server's cuts.rules.ts, above which the controls lie. A node decides the role
// itself, and sends the rollout only to holders and controls, with the highest possible rank as `cut`. Both therefore
// pass the comparison.
import { createHash } from 'node:crypto';
import { jsonFields, jsonItems } from '../common/json-text';
import type { Settings } from '../options/options';
import { copyString } from '../values/received-config';

/** The periods that determine which work a health report counts. See trial-counters.ts. */
export interface CounterPeriods {
  /** Work is ignored for this long after the start of the client. */
  readonly warmUpMs: number;
  /** The work in this time before the change is reported for comparison. */
  readonly beforeMs: number;
}

/** A rollout that has picked this instance. Without candidates, the instance is a control: it only reports. */
export interface RolloutOffer {
  readonly id: string;
  /** Differs when a halted rollout is started again. */
  readonly attempt: number;
  /** After a halt, former holders report whether they recover. */
  readonly isHalted: boolean;
  /** The interval between health reports, or null if this instance reports only when it rejects a candidate. */
  readonly reportMs: number | null;
  /** Without periods, the reports have no counts. */
  readonly counters: CounterPeriods | undefined;
  /** The JSON text of each candidate, by key. */
  readonly texts: ReadonlyMap<string, string>;
  /** The candidates that include secrets. */
  readonly secretKeys?: readonly string[];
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
    readonly candidates: readonly { readonly key: string; readonly hasSecrets?: boolean }[];
    readonly counters?: CounterPeriods;
  }[];
}

type InstanceName = Pick<Settings, 'app' | 'instance'>;

/** Must equal the server's function, because `reportCut` refers to its ranks. */
export function rankOf(rolloutId: string, { app, instance }: InstanceName): number {
  const digest = createHash('sha256')
    .update(JSON.stringify([rolloutId, app, instance]))
    .digest('hex');
  // Twelve hex digits are 48 bits, which a number holds exactly.
  return Number.parseInt(digest.slice(0, 12), 16);
}

export function parseOffers(text: string, name: InstanceName): RolloutOffers {
  const { index, rollouts } = JSON.parse(text) as CandidatesEvent;
  if (!Number.isSafeInteger(index)) throw new SyntaxError('not a log index');
  const rolloutRanges = [...jsonItems(text, findField(text, 0, 'rollouts').start)];
  const offers = rollouts.flatMap((rollout, position) => {
    const { id, attempt, halted = false, counters } = rollout;
    const rank = rankOf(id, name);
    const appCuts = rollout.cuts.find(({ app }) => app === name.app);
    const isPicked = rollout.everyone || (appCuts !== undefined && rank <= appCuts.cut);
    if (!isPicked) return [];
    // In a large app, only the ranks up to `reportCut` report regularly.
    const reportCut = appCuts?.reportCut ?? Infinity;
    const reportMs = rank <= reportCut ? rollout.reportMs : null;
    const texts = parseCandidateTexts(text, rolloutRanges[position]?.start ?? 0);
    const secretKeys = rollout.candidates.filter(({ hasSecrets }) => hasSecrets).map(({ key }) => key);
    return { id, attempt, isHalted: halted, texts, secretKeys, counters, reportMs };
  });
  return { index, offers };
}

/**
 * Extracts each candidate from the event's text, because `JSON.parse` would round large numbers. It copies the
 * substrings, which would otherwise keep the whole event in memory.
 */
function parseCandidateTexts(text: string, rolloutStart: number): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  for (const { start } of jsonItems(text, findField(text, rolloutStart, 'candidates').start)) {
    const keyRange = findField(text, start, 'key');
    const contentRange = findField(text, start, 'content');
    const key = JSON.parse(text.slice(keyRange.start, keyRange.end)) as string;
    texts.set(key, copyString(text.slice(contentRange.start, contentRange.end)));
  }
  return texts;
}

/** Returns the range in `text` of a field's value. The field's object begins at the position `from`. */
function findField(text: string, from: number, name: string): { readonly start: number; readonly end: number } {
  for (const field of jsonFields(text, from)) if (field.name === name) return field;
  throw new SyntaxError(`no ${name}`);
}

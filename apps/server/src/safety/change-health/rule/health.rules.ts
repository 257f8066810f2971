// Decides the health of one change, as the API returns it. assessment.rules.ts assesses each app that uses the change,
// and defines the states. This file combines those results, across all projects that the change has reached: the most
// urgent state wins.
//
// A change is `no-harm-seen` only on evidence: an app that uses it has worked well, and nothing is missing or
// suspicious. The evidence comes from its watch: the ten minutes after its publication, or after the restart that first
// used it (change-watch.rules.ts). window.rules.ts defines the other terms. Times are in milliseconds since the epoch.
import { listNames } from '../../../common/problems/list-names';
import { qualifyApp } from '../../instances/consumers.rules';
import type { Count } from '../../instances/counters.rules';
import {
  assessApp,
  type Assessment,
  cannotTell,
  type HealthState,
  healthStates,
  historiesOf,
  undecidedStateOf,
} from './assessment.rules';
import {
  findBlindSpot,
  isAwaited,
  type Watch,
  watchedKeysOf,
  watchPublication,
  watchRestarts,
  type WindowHistory,
} from './change-watch.rules';
import { maxSuspects, type NotedChange } from './window.rules';

/** How a change reached a consumer, which is a project that links another project's shared config. */
export interface Link {
  /** The consumer's name. */
  readonly consumer: string;
  readonly sourceProjectId: string;
}

/** A project or environment in which the change took effect. */
export interface HealthScope extends WindowHistory {
  readonly projectId: string;
  /** Set if the project is a consumer, and the caller has access only to the project whose configs it links. */
  readonly link?: Link | undefined;
  /** The configs that the change wrote in this project. */
  readonly keys: readonly string[];
  /** Whether an instance that can report its work is subscribed to these configs now. */
  readonly isFollowed: boolean;
}

type Result = Pick<Assessment, 'state' | 'reason' | 'endedFailure' | 'healthyMs' | 'message'>;

export interface AppHealth extends Result, Partial<Link> {
  readonly app: string;
  readonly projectId: string;
  readonly restartedAt?: string | undefined;
  readonly signal?: string | undefined;
  readonly failedAt?: string | undefined;
  readonly before?: Count | undefined;
  readonly after?: Count | undefined;
}

/** `healthyMs` is how long the apps that use the change have worked well: zero during a failure, a suspicion or a gap. */
export interface ChangeHealth extends Result {
  /** The end of the last watch. */
  readonly until: number;
  /** The log indexes of all changes that may have caused the failures for which this one is suspected. */
  readonly suspects: readonly number[];
  /** The log indexes of changes that would be suspects, had the app not worked well after them. */
  readonly lessLikely: readonly number[];
  readonly apps: readonly AppHealth[];
}

/** An assessment of an app, or of the whole watch. */
interface Finding extends Assessment {
  readonly watch: Watch;
  /** The app that was assessed. Undefined for a finding about the whole watch. */
  readonly source?: Pick<AppHealth, 'app' | 'projectId' | keyof Link>;
}

const rankOf = (state: HealthState): number => healthStates.indexOf(state);
/**
 * The most urgent state comes first, then the shortest time of good work. In a tie, an app that waits for a restart
 * (`not-read`) explains the result best. The sort is stable, so the order of the findings decides any other tie.
 */
const byPrecedence = (a: Finding, b: Finding): number =>
  rankOf(a.state) - rankOf(b.state) ||
  a.healthyMs - b.healthyMs ||
  Number(b.reason === 'not-read') - Number(a.reason === 'not-read');

/** Returns undefined if no instance that can report followed the configs. */
export function healthOf(
  { index, at }: Pick<NotedChange, 'index' | 'at'>,
  scopes: readonly HealthScope[],
  now: number,
): ChangeHealth | undefined {
  const all = scopes
    .flatMap((scope) => nameConsumer(assessScope({ index, at, keys: scope.keys }, scope, now), scope))
    .sort(byPrecedence);
  const deciding = selectDeciding(all);
  const [first] = deciding;
  if (!first) return undefined;
  const wereFailing = all.filter(({ state }) => state === 'failing-before');
  // The change is credited with ending a failure only if every app that was failing before it has recovered.
  const hasEndedFailure = first.state === 'failing-before' && wereFailing.every(({ endedFailure }) => endedFailure);
  return {
    state: first.state,
    reason: first.reason,
    endedFailure: hasEndedFailure || undefined,
    until: Math.max(...all.map(({ watch }) => watch.until)),
    ...listPossibleCauses(all, index),
    apps: all.flatMap(toAppHealth),
    healthyMs: Math.min(...deciding.map(({ healthyMs }) => healthyMs)),
    // A result that rests on good work also names the apps that had too little.
    message: first.message + (first.healthyMs > 0 ? describeUnmeasured(all) : ''),
  };
}

/** Lists the possible causes of all failures that the change with this index may have caused. */
function listPossibleCauses(
  findings: readonly Finding[],
  index: number,
): Pick<ChangeHealth, 'suspects' | 'lessLikely'> {
  const failures = findings
    .flatMap(({ failure }) => failure ?? [])
    .filter(({ suspects, lessLikely }) => suspects.includes(index) || lessLikely?.includes(index));
  const suspects = new Set(failures.flatMap((failure) => failure.suspects));
  const lessLikely = new Set(failures.flatMap((failure) => failure.lessLikely ?? []));
  return {
    suspects: [...suspects].slice(0, maxSuspects),
    lessLikely: [...lessLikely].filter((other) => !suspects.has(other)).slice(0, maxSuspects),
  };
}

/**
 * A finding is optional if little or no work is expected, as from an idle app. Such findings decide only if there are
 * no others, and the one with the longest good work is then enough.
 */
function selectDeciding(findings: readonly Finding[]): readonly Finding[] {
  const required = findings.filter(({ isOptional }) => !isOptional);
  if (required.length > 0) return required;
  return findings.toSorted((a, b) => b.healthyMs - a.healthyMs).slice(0, 1);
}

function nameConsumer(findings: readonly Finding[], { link }: HealthScope): readonly Finding[] {
  if (!link) return findings;
  return findings.map((finding) => ({
    ...finding,
    message: `In ${link.consumer}: ${finding.message}`,
    source: finding.source && { ...finding.source, ...link },
  }));
}

function describeUnmeasured(all: readonly Finding[]): string {
  const unmeasured = all.filter(
    ({ state, healthyMs, isOptional }) => isOptional && (state === 'unknown' || healthyMs === 0),
  );
  const names = unmeasured.flatMap(({ source }) => (source ? qualifyApp(source.consumer, source.app) : []));
  return names.length > 0 ? ` Too little work was measured for ${listNames(names)}.` : '';
}

function toAppHealth(finding: Finding): readonly AppHealth[] {
  const { source, watch, state, reason, endedFailure, healthyMs, message, failure } = finding;
  if (!source) return [];
  const restartedAt = watch.isRestart ? new Date(watch.at).toISOString() : undefined;
  const details = failure && {
    signal: failure.signal,
    failedAt: new Date(failure.onsetAt).toISOString(),
    before: failure.before,
    after: failure.after,
  };
  return [{ ...source, state, reason, endedFailure, restartedAt, ...details, healthyMs, message }];
}

/** An app that has restarted with the change is judged from that restart, unless it got worse before. */
function assessScope(change: NotedChange, scope: HealthScope, now: number): readonly Finding[] {
  const sincePublication = assessPublication(watchPublication(change, scope, now), scope, now);
  const restarts = watchRestarts(change, scope, now);
  if (restarts.size === 0) return sincePublication;

  const restarted = [...restarts].flatMap(([app, watch]) => {
    const sinceRestart = assessApps(watch, scope).filter(({ source }) => source?.app === app);
    const earlierBlame = sincePublication.find((finding) => finding.source?.app === app && isBlamed(finding));
    if (earlierBlame && !sinceRestart.some(isBlamed)) return [earlierBlame];
    return withBlindSpot(sinceRestart, watch);
  });
  // Findings about the whole watch of the publication matter only if some app is still judged by it.
  const others = sincePublication.filter(({ source }) => !source || !restarts.has(source.app));
  const hasOtherApps = others.some(({ source }) => source !== undefined);
  return hasOtherApps ? [...restarted, ...others] : restarted;
}

const isBlamed = ({ state }: Assessment): boolean => state === 'worse' || state === 'recovered';

const assessApps = (watch: Watch, { projectId }: HealthScope): readonly Finding[] =>
  Array.from(historiesOf(watch), ([app, history]) => ({
    ...assessApp(history, watch),
    watch,
    source: { app, projectId },
  }));

function assessPublication(watch: Watch, scope: HealthScope, now: number): readonly Finding[] {
  const apps = assessApps(watch, scope);
  // A window lists only the configs that some instance was subscribed to.
  const wasFollowed = watch.windows.some((window) => watchedKeysOf(window, watch).length > 0);
  if (apps.length === 0 && !wasFollowed) {
    const isExpected = scope.isFollowed && isAwaited(watch, now);
    return isExpected ? [{ state: 'watching', message: 'Waiting for the first reports.', healthyMs: 0, watch }] : [];
  }
  const findings = withBlindSpot(apps, watch);
  if (findings.length > 0) return findings;
  const message = 'No instance has reported that it uses this change.';
  return [{ ...cannotTell(undecidedStateOf(watch), { reason: 'too-little-work', message }), isOptional: true, watch }];
}

/** If the watch may have missed harm, this adds a finding that says why, and withdraws every `no-harm-seen`. */
function withBlindSpot(apps: readonly Finding[], watch: Watch): readonly Finding[] {
  const blindSpot = findBlindSpot(watch);
  if (!blindSpot) return apps;
  // Suppose that an app works well after this change, and fails right after a later one. This change is then a less
  // likely suspect, and no further good work can clear it, so `assessApp` returns `unknown` even while the watch runs.
  // The blind spot must be `unknown` too, because `watching` would take precedence and hide that result.
  const isLessLikely = apps.some(({ failure }) => failure?.lessLikely?.includes(watch.index));
  const state = isLessLikely ? 'unknown' : undecidedStateOf(watch);
  const unproven = { ...cannotTell(state, blindSpot), watch };
  // This replaces the app's state, reason, message and `healthyMs` (now zero). It keeps `source` and `isOptional`.
  const withheld = apps.map((app) => (app.state === 'no-harm-seen' ? { ...app, ...unproven } : app));
  // The order is a priority: of the findings that tie in `byPrecedence`, the first gives the change its reason and
  // message. That is normally the blind spot, but a less likely suspect is better explained by the app's finding.
  return isLessLikely ? [...withheld, unproven] : [unproven, ...withheld];
}

import { Inject, Injectable } from '@nestjs/common';
import { reject } from '../../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { type CheckResult, evaluate, type Evaluation, expandQuery, unknownResult } from '../rule/check-results.rules';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import { type Check, checksOf } from '../../../content/write-gate/stages.rules';
import { appsOf } from '../rule/progress.rules';

export interface CheckHistory {
  readonly name: string;
  /** The latest query, in which the placeholder `$holders` is replaced with a pattern of instance names. */
  readonly sentQuery: string;
  readonly results: readonly (CheckResult & { readonly stage: number })[];
}

type StageResult = CheckHistory['results'][number];

/** The checks of one attempt, which is one run of a rollout. A halted rollout that starts again has a new `attempt`. */
interface CheckState {
  readonly attempt: number;
  /** When the next queries are due, in epoch milliseconds (`consensus.now`). Initially 0, so they run immediately. */
  dueAt: number;
  /** One for each check, in the rollout's order. */
  histories: readonly CheckHistory[];
}

const intervalMs = 15_000;
const timeoutMs = 5_000;
const maxResults = 60;
const maxResponseBytes = 4 * 1024 ** 2;

/**
 * Runs the checks of rollouts: Prometheus queries that users define. A result is `good` if it is within the check's
 * limits, `bad` if it is not, and `unknown` if the query fails (see ../rule/check-results.rules.ts).
 *
 * The leader's `RolloutConductor` calls `retain` and `runIfDue` each time it evaluates the running rollouts. The
 * results stay in the leader's memory, so a new leader starts over. Any node calls `requireGood` before it starts a
 * rollout.
 */
@Injectable()
export class RolloutChecks {
  readonly #stateByRollout = new Map<string, CheckState>();

  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Pick<
      Settings,
      'prometheusUrl' | 'prometheusToken' | 'prometheusHeaders'
    >,
  ) {}

  /** Rejects unless every check is good for these instances, which reveals a typo in a query or an ongoing incident. */
  async requireGood(checks: readonly Check[], instances: readonly string[]): Promise<void> {
    await Promise.all(
      checks.map(async (check) => {
        const { outcome, detail } = await this.#run(check, expandQuery(check.query, instances));
        if (outcome !== 'good')
          reject(
            'rollout-not-ready',
            `The check ${JSON.stringify(check.name)} must be good before the rollout starts. ${detail}`,
          );
      }),
    );
  }

  /** Starts the rollout's queries if they are due. */
  runIfDue(rollout: Rollout): void {
    const { requestId, attempt, stage } = rollout;
    const checks = checksOf(rollout);
    if (checks.length === 0) return;
    const known = this.#stateByRollout.get(requestId);
    const state = known?.attempt === attempt ? known : { attempt, dueAt: 0, histories: [] };
    this.#stateByRollout.set(requestId, state);
    if (this.consensus.now < state.dueAt) return;
    state.dueAt = this.consensus.now + intervalMs;
    // `picked` has the holders that the rollout has chosen by name. The log does not name any others.
    const holders = appsOf(rollout).flatMap(({ picked }) => picked.map(({ instance }) => instance));
    const queries = checks.map(async (check, position): Promise<CheckHistory> => {
      const sentQuery = expandQuery(check.query, holders);
      const result = { ...(await this.#run(check, sentQuery)), at: new Date(this.consensus.now).toISOString(), stage };
      const results = [...(state.histories[position]?.results ?? []), result];
      return { name: check.name, sentQuery, results: dropOldResults(results, stage) };
    });
    void Promise.all(queries).then((histories) => (state.histories = histories));
  }

  historiesOf({ requestId, attempt }: Pick<Rollout, 'requestId' | 'attempt'>): readonly CheckHistory[] {
    const state = this.#stateByRollout.get(requestId);
    return state?.attempt === attempt ? state.histories : [];
  }

  /** Forgets the results of all other rollouts. */
  retain(requestIds: ReadonlySet<string>): void {
    for (const requestId of this.#stateByRollout.keys())
      if (!requestIds.has(requestId)) this.#stateByRollout.delete(requestId);
  }

  async #run(check: Check, query: string): Promise<Evaluation> {
    const { prometheusUrl, prometheusToken, prometheusHeaders } = this.settings;
    if (prometheusUrl === null) return unknownResult('PROMETHEUS_URL is not set on the nodes.');
    try {
      const headers = new Headers(prometheusHeaders ?? {});
      if (prometheusToken !== null) headers.set('Authorization', `Bearer ${prometheusToken}`);
      const response = await fetch(`${prometheusUrl}/api/v1/query`, {
        method: 'POST',
        headers,
        body: new URLSearchParams({ query }),
        signal: AbortSignal.timeout(timeoutMs),
        redirect: 'error',
      });
      const text = await readText(response);
      if (text === undefined)
        return unknownResult('The query returned too many series. Aggregate them, for example with max().');
      const isJson = response.headers.get('content-type')?.includes('json');
      return isJson
        ? evaluate(check, JSON.parse(text))
        : unknownResult(`Prometheus returned HTTP ${response.status} without JSON.`);
    } catch (error) {
      const { name, cause } = error as Error & { cause?: { code?: string } };
      return unknownResult(
        name === 'TimeoutError'
          ? 'Prometheus did not respond in time.'
          : `The request to Prometheus failed (${cause?.code ?? name}).`,
      );
    }
  }
}

/** Keeps the newest results, and all bad ones of the current stage, because those count toward a halt until it ends. */
function dropOldResults(results: readonly StageResult[], stage: number): readonly StageResult[] {
  const firstRecentIndex = results.length - maxResults;
  return results.filter(
    (result, index) => index >= firstRecentIndex || (result.stage === stage && result.outcome === 'bad'),
  );
}

/** Returns undefined if the body is too large. */
async function readText({ body }: Response): Promise<string | undefined> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
    bytes += chunk.length;
    if (bytes > maxResponseBytes) return undefined;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

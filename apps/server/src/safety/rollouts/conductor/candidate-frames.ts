// Builds the `candidates` event of watch streams, which tells a client its role in every rollout of its project. A
// holder gets the rollout's new values (its candidates). A control gets none, and only reports its health for
// comparison. A frame is one encoded event. A halt must reach thousands of streams quickly, so streams with equal
// events share a frame.
//
// In the protocol, a client computes its rank, a hash of its name, and compares it with two thresholds of its app: it
// takes part up to `cut`, and reports up to `reportCut`. See ../rule/cuts.rules.ts.
import { Injectable } from '@nestjs/common';
import { secretsField } from '../../../delivery/read/project-json';
import { SecretValues } from '../../../content/secret-values/secret-values';
import type { CandidateEntity } from '../../../content/pending-changes/rollout.entity';
import { candidates } from '../../../content/pending-changes/rollouts.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import type { InstanceName, Role } from '../../judging/process.rules';
import { countedPeriods, reportIntervalOf } from '../../judging/report-periods.rules';
import type { WatchedKeys } from '../../../delivery/read/watch/event-frames';
import { expectsReports } from '../evidence/recovery-window.rules';
import { maxRank, type RoleLookup } from '../rule/cuts.rules';
import type { Progress } from '../rule/progress.rules';
import { listParts } from './rollout-parts';

/** One rollout as it is sent to the streams of a project. */
interface Offer {
  readonly rollout: Progress;
  /** Identifies one run of the rollout, by the log index of its start. A halted rollout can be started again. */
  readonly attempt: number;
  /** A halted rollout has no candidates, and asks its former holders to report as controls. */
  readonly isHalted: boolean;
  /** The rollout's configs that the project has. */
  readonly keys: readonly string[];
  /** The stored candidates of those configs. */
  readonly rows: readonly CandidateEntity[];
  /** A local counter. It changes with the stage, the candidates and a halt. */
  readonly revision: number;
  /** Changes whenever the role of an instance may have changed. */
  readonly selection: string;
  readonly roleOf: RoleLookup;
}

/** The part of an offer that one stream receives. */
interface StreamOffer extends Offer {
  readonly role: Role;
}

interface ProjectFrames {
  readonly offers: readonly Offer[];
  /** The frames that have been encoded, by `cacheKeyOf`. */
  readonly encoded: Map<string, Buffer>;
}

/** A `reportCut` with which no client reports, because no rank is negative. */
const noRankReports = -1;

/**
 * Controls get a different attempt number than holders. A client never removes a candidate within one attempt, so a
 * holder that becomes a control would otherwise keep its candidates. The number in a health report also shows in which
 * role it was measured. It belongs to no other run of the rollout, because a halt lies between two starts in the log.
 */
export const controlAttemptOf = (attempt: number): number => attempt - 1;

/** Runs on every node. `HolderTracker` calls `follow` for each new stream, and `refresh` when a rollout changes. */
@Injectable()
export class CandidateFrames {
  readonly #byProject = new Map<string, ProjectFrames>();
  #lastRevision = 0;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly secrets: SecretValues,
  ) {}

  /**
   * Returns a function for the stream's current frame, which is the same object until its content changes. `keys` are
   * the configs that the stream watches, or null for all. It takes no part in the `skippedAttempts`, to which the
   * caller may add later.
   */
  follow(projectId: string, name: InstanceName, keys: WatchedKeys, skippedAttempts: readonly number[]): () => Buffer {
    // These are not combined in one object, because allocating it for each stream would delay a halt.
    let lastFrames: ProjectFrames | undefined;
    let lastCacheKey: string | undefined;
    let frame: Buffer;
    return () => {
      const frames = this.#byProject.get(projectId) ?? this.#load(projectId);
      if (frames === lastFrames) return frame;
      const offers = selectOffers(frames.offers, name, keys, skippedAttempts);
      const cacheKey = cacheKeyOf(name.app, offers, keys);
      if (cacheKey !== lastCacheKey) {
        frame = frames.encoded.get(cacheKey) ?? this.#encode(name.app, offers);
        frames.encoded.set(cacheKey, frame);
      }
      lastFrames = frames;
      lastCacheKey = cacheKey;
      return frame;
    };
  }

  /** Returns whether the project's frames may have changed. */
  refresh(projectId: string): boolean {
    const previous = this.#byProject.get(projectId);
    if (!previous) return false;
    const { offers } = this.#load(projectId);
    // The revision covers the content of an offer, and the selection its recipients.
    const isSame = ({ revision, selection }: Offer, position: number): boolean =>
      previous.offers[position]?.revision === revision && previous.offers[position].selection === selection;
    if (offers.length !== previous.offers.length || !offers.every(isSame)) return true;
    // Nothing has changed, so the frames that are already encoded stay in use.
    this.#byProject.set(projectId, previous);
    return false;
  }

  forget(projectId: string): void {
    this.#byProject.delete(projectId);
  }

  #load(projectId: string): ProjectFrames {
    const { state, now } = this.consensus;
    // The project's active rollouts, and those that have just halted and still need reports of a recovery.
    const parts = listParts(state, projectId).filter(({ rollout }) => expectsReports(rollout, now));
    const offers = parts.map(({ rollout: row, progress, keys, selection, roleOf }): Offer => {
      // The candidates keep the owner's project, so a consumer gets the owner's secrets.
      const rows = [...state.of(candidates).list('byRequest', [row.requestId])].filter(({ key }) => keys.includes(key));
      const known = this.#byProject.get(projectId)?.offers.find(({ attempt }) => attempt === row.attempt);
      const isHalted = row.state === 'halted';
      const isSame =
        known?.rollout.stage === row.stage &&
        known.isHalted === isHalted &&
        known.rows.length === rows.length &&
        rows.every((candidate, n) => known.rows[n] === candidate);
      const revision = isSame ? known.revision : ++this.#lastRevision;
      return { rollout: progress, attempt: row.attempt, isHalted, keys, rows, revision, selection, roleOf };
    });
    const frames = { offers, encoded: new Map<string, Buffer>() };
    this.#byProject.set(projectId, frames);
    return frames;
  }

  #encode(app: string, offers: readonly StreamOffer[]): Buffer {
    // The index is read here and not in `refresh`, which runs before the applied index includes the rollout's change.
    const index = this.consensus.appliedIndex;
    const encodedOffers = offers.flatMap((offer) => {
      const resolved = offer.rows.flatMap((row) => this.secrets.tryResolve(row) ?? []);
      // Without the key for one of its secrets, this node cannot offer the rollout. Its holders here then stay silent.
      if (resolved.length < offer.rows.length) return [];
      const items = resolved.map(
        ({ key, content, secrets }) =>
          `{"key":${JSON.stringify(key)},${secretsField(Boolean(secrets))}"content":${content}}`,
      );
      // The contents are JSON text that must stay as it is, so they are spliced into the object.
      const unclosedObject = JSON.stringify(this.#describeOffer(app, offer)).slice(0, -1);
      return `${unclosedObject},"candidates":[${items.join()}]}`;
    });
    return Buffer.from(`event: candidates\ndata: {"index":${index},"rollouts":[${encodedOffers.join()}]}\n\n`);
  }

  /** This node has already decided that the stream takes part, so it sends a `cut` that covers every rank. */
  #describeOffer(app: string, { rollout, attempt, role, isHalted }: StreamOffer): object {
    return {
      id: rollout.rolloutId,
      attempt: role === 'control' ? controlAttemptOf(attempt) : attempt,
      everyone: rollout.percent === 100,
      // An unjudged holder gets the candidates but sends no reports, because a large app has too many holders.
      cuts: [{ app, cut: maxRank, reportCut: role === 'unjudged-holder' ? noRankReports : null }],
      reportMs: reportIntervalOf(rollout),
      counters: countedPeriods,
      ...(isHalted && { halted: true }),
    };
  }
}

/** Returns the rollouts in which a stream has a role, each with the candidates that the stream gets. */
function selectOffers(
  offers: readonly Offer[],
  name: InstanceName,
  keys: WatchedKeys,
  skippedAttempts: readonly number[],
): readonly StreamOffer[] {
  const isWatched = (key: string): boolean => keys?.has(key) ?? true;
  const selected: StreamOffer[] = [];
  for (const offer of offers) {
    if (skippedAttempts.includes(offer.attempt) || !offer.keys.some(isWatched)) continue;
    const role = offer.roleOf(name);
    if (role === 'none') continue;
    const rows = role === 'control' ? [] : offer.rows.filter(({ key }) => isWatched(key));
    selected.push({ ...offer, role, rows });
  }
  return selected;
}

/** Streams with the same cache key get the same frame. */
function cacheKeyOf(app: string, offers: readonly StreamOffer[], watchedKeys: WatchedKeys): string {
  let cacheKey = '';
  for (const { revision, role, rows } of offers) {
    const sentKeys = watchedKeys ? rows.map(({ key }) => key) : 'all';
    cacheKey += JSON.stringify([app, revision, role, sentKeys]);
  }
  return cacheKey;
}

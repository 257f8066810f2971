import { Injectable } from '@nestjs/common';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { WatchedKeys } from '../read/watch/event-frames';
import { SecretValues } from '../../content/secret-values/secret-values';
import type { CandidateEntity, Rollout } from '../../content/write-gate/tables/rollout.entity';
import { activeRolloutsIn } from '../../content/write-gate/rollout.rules';
import { candidates } from '../../content/write-gate/tables/rollouts.table';
import { appsOf, isLastStage, stageOf } from './cuts.rules';

interface Offer {
  /** The rollout's JSON object, without `candidates` and the closing brace. */
  readonly head: string;
  readonly rows: readonly CandidateEntity[];
}

interface ProjectFrames {
  readonly offers: readonly Offer[];
  /** By the keys that the frame contains. */
  readonly byContent: Map<string, Buffer>;
  readonly byWatchedKeys: WeakMap<object, Buffer>;
}

const maxReportIntervalMs = 5_000;
const wholeProject = {};

/**
 * Encodes the `candidates` event, which states all of a project's candidates. Each client compares its own rank with the
 * cuts, so one frame serves all streams. A frame keeps its identity until its content changes.
 */
@Injectable()
export class CandidateFrames {
  readonly #byProject = new Map<string, ProjectFrames>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly secrets: SecretValues,
  ) {}

  of(projectId: string, keys: WatchedKeys): Buffer {
    const frames = this.#byProject.get(projectId) ?? this.#load(projectId);
    let frame = frames.byWatchedKeys.get(keys ?? wholeProject);
    if (frame) return frame;
    const offers = frames.offers.map(({ head, rows }) => ({
      head,
      rows: rows.filter(({ key }) => keys?.has(key) ?? true),
    }));
    const contentKey = offers.flatMap(({ rows }) => rows.map(({ key }) => key)).join();
    frame = frames.byContent.get(contentKey) ?? this.#encode(offers);
    frames.byContent.set(contentKey, frame);
    frames.byWatchedKeys.set(keys ?? wholeProject, frame);
    return frame;
  }

  /** Returns whether the project's frames have changed. */
  refresh(projectId: string): boolean {
    const previous = this.#byProject.get(projectId);
    if (!previous) return false;
    const { offers } = this.#load(projectId);
    const isSame = ({ head, rows }: Offer, position: number): boolean =>
      previous.offers[position]?.head === head && rows.every((row, n) => previous.offers[position]?.rows[n] === row);
    if (offers.length !== previous.offers.length || !offers.every(isSame)) return true;
    this.#byProject.set(projectId, previous);
    return false;
  }

  forget(projectId: string): void {
    this.#byProject.delete(projectId);
  }

  #load(projectId: string): ProjectFrames {
    const { state } = this.consensus;
    const offers = activeRolloutsIn(state, projectId).map((rollout) => ({
      head: JSON.stringify(toHead(rollout)).slice(0, -1),
      rows: [...state.of(candidates).list('byRequest', [rollout.requestId])],
    }));
    const frames = {
      offers,
      byContent: new Map<string, Buffer>(),
      byWatchedKeys: new WeakMap<object, Buffer>(),
    };
    this.#byProject.set(projectId, frames);
    return frames;
  }

  #encode(offers: readonly Offer[]): Buffer {
    // Not read in `refresh`: while events are published, the applied index does not include their entries yet.
    const index = this.consensus.appliedIndex;
    const texts = offers.flatMap(({ head, rows }) => {
      const resolved = rows.flatMap((row) => this.secrets.tryResolve(row) ?? []);
      // Without the key for one of its secrets, this node cannot offer the rollout. Its holders here then stay silent.
      if (rows.length === 0 || resolved.length < rows.length) return [];
      const items = resolved.map(({ key, content }) => `{"key":${JSON.stringify(key)},"content":${content}}`);
      return `${head},"candidates":[${items.join()}]}`;
    });
    return Buffer.from(`event: candidates\ndata: {"index":${index},"rollouts":[${texts.join()}]}\n\n`);
  }
}

const toHead = (rollout: Rollout): object => ({
  id: rollout.requestId,
  attempt: rollout.attempt,
  everyone: isLastStage(rollout),
  cuts: appsOf(rollout).flatMap(({ app, cut, reportCut }) => (cut === null || cut < 0 ? [] : { app, cut, reportCut })),
  // A short stage would otherwise spend most of its time waiting for the next report.
  reportMs: Math.min(maxReportIntervalMs, stageOf(rollout).seconds * 500),
});

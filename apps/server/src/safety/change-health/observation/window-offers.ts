// Asks clients to report their work after a change. A window is the observation of one project after its changes (see
// ../rule/window.rules.ts). While it is open, some of the project's watch streams get an offer: a `health` event that
// names the window and the changed configs. Such a stream is a reporter, and has one of the limited places that
// places.rules.ts assigns. A stream's `follower` describes its client and the configs that it subscribes to (follows),
// and its `grant` is its API key.
//
// A probe asks one stream to report for a few seconds while no window needs it. That tells users, before they make a
// change, whether an app counts its requests and which configs it reads. Clients see a probe as a short window.
//
// There are three clocks, all in milliseconds:
// - The times of windows and changes are on the leader's clock, since the epoch.
// - `consensus.now` is this node's equivalent. It can differ from the leader's by `#leaderClockOffsetMs`.
// - The times of streams (`openedAt`, `placedAt`) are on this node's monotonic clock, `registry.now`.
import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { interleave } from '../../../common/interleave';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import { isActive } from '../../../content/write-gate/rollout.rules';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import { type InstanceIdentity, instanceKeyOf } from '../../instances/instance';
import { type Follower, follows, type KnownProcess, ProcessRegistry } from '../../instances/process-registry';
import type { WatchStream } from '../../../delivery/read/watch/watch-stream';
import type { HealthEventDto } from '../../../delivery/read/watch/watch-events.dto';
import { appsOf } from '../../rollouts/rule/progress.rules';
import { loadProjectTurns } from '../../turns/log/stored-turns.rules';
import { turnsRecorded } from '../../turns/log/turns.events';
import { findFirstInstances } from '../../turns/rule/gate.rules';
import { windowChangesOf, maxOfferedKeyBytes, maxOfferedKeys, offeredKeysOf } from '../rule/noted-changes';
import { counterPeriods, type NotedChange, reportMs } from '../rule/window.rules';
import { windowRecorded } from '../log/health.events';
import { LoggedWindows } from '../log/logged-windows';
import { RecentChanges } from './recent-changes';
import { placeLimitsOf, selectReporters } from './places.rules';
import { type HealthStream, WatchedProcesses } from './watched-processes';

interface Offer {
  /** The ID of the window. */
  readonly id: number;
  readonly startedAt: number;
  /** The newest change. */
  readonly change: NotedChange;
  /** The changed configs. */
  readonly keys: readonly string[];
  /** The keys that have changed or been added since the project's previous offer. */
  readonly newKeys: readonly string[];
  /** The apps that take turns. Their services get the changed configs from an agent, and need not follow them. */
  readonly turnApps: readonly string[];
}

interface Probe {
  /** It is sent in place of a change's log index, which reports repeat. So it tells which probe a report is for. */
  readonly id: number;
  readonly keys: readonly string[];
}

/** The streams of one project on this node. */
interface Audience {
  readonly streams: Map<HealthStream, WatchStream>;
  offer?: Offer | undefined;
  /** The streams that report if the node has enough places. Undefined if they must be selected again. */
  selected?: readonly HealthStream[] | undefined;
}

/** New changes are offered at this interval, however many there are. A recorded window is offered immediately. */
const refreshIntervalMs = 1_000;
/**
 * Rollouts and windows share one limit of reports, so running rollouts leave fewer places. This estimates a rollout's
 * reporters from its instances with the change (holders): one instance without it reports for every two of those, and
 * more in early stages.
 */
const reportersPerHolder = 1.5;

/** The ID of a real window is a log index, which is never 0. */
export const probeWindowId = 0;
export const probeMs = 3_000;
const countingProbe: Probe = { id: 1, keys: [] };

/** All probes have one window ID, and a client may take a whole interval to report for a window that it knows. */
const probeReportMs = 500;

const toProbeWindow = ({ id, keys }: Probe, { follower }: HealthStream): HealthEventDto['window'] => ({
  id: probeWindowId,
  ageMs: 0,
  change: { index: id, ageMs: 0 },
  keys: keys.filter((key) => follower.keys?.has(key) ?? true),
  reportMs: probeReportMs,
  counters: counterPeriods,
});

/** Clients of release 0.9.0 report `unreadKeys` and ask for turns only if they see these flags. */
const features = { acceptsUnreadKeys: true, acceptsTurns: true } as const;

const toFrame = (event: HealthEventDto): string => `event: health\ndata: ${JSON.stringify(event)}\n\n`;

/**
 * Runs on every node. It makes an offer as a stream opens, and reviews all offers every second and when a window
 * changes.
 */
@Injectable()
export class WindowOffers implements OnModuleInit, OnModuleDestroy {
  readonly #audiences = new Map<string, Audience>();
  /** The latest offer that each reporter has received, or does not need. */
  readonly #reporters = new Map<HealthStream, Offer>();
  readonly #probes = new Map<HealthStream, { readonly id: number; readonly timer: NodeJS.Timeout }>();
  /** Until the first refresh, the limits are those of a single node without rollouts. */
  #limits = placeLimitsOf(1, 0);
  #leaderClockOffsetMs = 0;
  #timer: NodeJS.Timeout | undefined;
  #earlyRefresh: NodeJS.Immediate | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly events: DomainEvents,
    private readonly registry: ProcessRegistry,
    private readonly windows: LoggedWindows,
    private readonly changes: RecentChanges,
    private readonly processes: WatchedProcesses,
  ) {}

  onModuleInit(): void {
    this.registry.onStream((follower, stream, process) =>
      follower.supportsHealth ? this.#addStream(follower, stream, process) : undefined,
    );
    // Streams must not be written to while an entry is being applied.
    this.events.on(windowRecorded, () => {
      this.#earlyRefresh ??= setImmediate(() => this.#refresh());
    });
    this.events.on(turnsRecorded, ({ payload }) => {
      const audience = this.#audiences.get(payload.projectId);
      if (audience) audience.selected = undefined;
    });
    this.#timer = setInterval(() => this.#refresh(), refreshIntervalMs).unref();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
    clearImmediate(this.#earlyRefresh);
  }

  /** Each survey by the leader (window-survey.ts) passes its time, so that the ages of changes are on its clock. */
  setLeaderClock(now: number): void {
    this.#leaderClockOffsetMs = now - this.consensus.now;
  }

  /**
   * Makes a process report its counts for a moment, unless it reports anyway. See counting-survey.ts. Returns false if
   * it has no stream on this node, or cannot report.
   */
  probe(projectId: string, identity: InstanceIdentity): boolean {
    const stream = this.#findOpenStream(projectId, identity);
    if (!stream) return false;
    if (!this.#reporters.has(stream) && !this.#probes.has(stream)) this.#sendProbe(stream, countingProbe);
    return true;
  }

  /**
   * Makes a process report which of the probe's configs it has read. See read-survey.ts. Returns false if it has no
   * stream on this node, cannot report, or reports for a real window, whose counts a probe would discard.
   */
  probeReads(projectId: string, identity: InstanceIdentity, probe: Probe): boolean {
    const stream = this.#findOpenStream(projectId, identity);
    if (!stream || this.#reporters.has(stream)) return false;
    if (this.#probes.get(stream)?.id !== probe.id) this.#sendProbe(stream, probe);
    return true;
  }

  #findOpenStream(projectId: string, identity: InstanceIdentity): HealthStream | undefined {
    const stream = this.processes.findStream(projectId, identity);
    return stream && this.#audiences.get(projectId)?.streams.has(stream) ? stream : undefined;
  }

  /** Replaces the stream's previous probe. */
  #sendProbe(stream: HealthStream, probe: Probe): void {
    clearTimeout(this.#probes.get(stream)?.timer);
    const timer = setTimeout(() => {
      this.#probes.delete(stream);
      // A real window may have replaced the probe.
      if (!this.#reporters.has(stream)) this.#stopReporting(stream);
    }, probeMs).unref();
    this.#probes.set(stream, { id: probe.id, timer });
    this.#send(stream, () => ({ window: toProbeWindow(probe, stream), ...features }));
  }

  /** Returns the milliseconds since a time on the leader's clock. */
  #ageOf(at: number): number {
    return Math.max(0, Math.round(this.consensus.now + this.#leaderClockOffsetMs - at));
  }

  #selectReporters(projectId: string, streams: readonly HealthStream[], { startedAt }: Offer): readonly HealthStream[] {
    // Subtracting the window's age converts its start to the clock of the streams.
    const windowStartedAt = this.registry.now - this.#ageOf(startedAt);
    const firstRestarts = [...loadProjectTurns(this.consensus.state, projectId)].flatMap(([app, turns]) =>
      findFirstInstances(turns).map((instance) => instanceKeyOf({ app, instance })),
    );
    return selectReporters(streams, { windowStartedAt, firstRestarts: new Set(firstRestarts) }, this.#limits);
  }

  /** Returns the function to call when the stream closes. */
  #addStream(follower: Follower, connection: WatchStream, process: KnownProcess): () => void {
    const { grant, openedAt } = follower;
    const stream: HealthStream = {
      follower,
      grant,
      openedAt,
      placedAt: null,
      get isPending() {
        return Boolean(process.unreadKeys?.length);
      },
    };
    const audience: Audience = this.#audiences.get(grant.projectId) ?? { streams: new Map() };
    this.#audiences.set(grant.projectId, audience);
    audience.streams.set(stream, connection);
    audience.selected = undefined;
    audience.offer ??= this.#buildOffer(grant.projectId);
    this.processes.attach(stream);
    const { offer } = audience;
    // Every stream gets an event, even if change health is turned off, because it carries the `accepts*` flags.
    if (offer && this.#hasRoomFor(stream, offer)) this.#sendOffer(stream, offer);
    else this.#stopReporting(stream);
    return () => {
      audience.streams.delete(stream);
      audience.selected = undefined;
      if (audience.streams.size === 0) this.#audiences.delete(grant.projectId);
      this.#reporters.delete(stream);
    };
  }

  /**
   * Decides whether a new stream gets a place immediately. A process in a crash loop may not live until the next
   * refresh.
   */
  #hasRoomFor(stream: HealthStream, offer: Offer): boolean {
    if (!isAffected(stream, offer) || this.#reporters.size >= this.#limits.total) return false;
    const others = [...this.#reporters.keys()].filter(({ grant }) => grant.projectId === stream.grant.projectId);
    if (others.length >= this.#limits.perWindow) return false;
    // The selection grows only if the stream also fits into its app's limit, without displacing a reporter.
    return this.#selectReporters(stream.grant.projectId, [...others, stream], offer).length > others.length;
  }

  #refresh(): void {
    this.#earlyRefresh = undefined;
    if (this.#audiences.size === 0) return;
    this.#updateLimits();
    const selections = Array.from(this.#audiences, ([projectId, audience]) => {
      const offer = this.#updateOffer(projectId, audience);
      return offer ? this.#selectionOf(projectId, audience, offer) : [];
    });
    // Interleaving gives each project a fair share if there are too few places.
    const withPlace = new Set(interleave(selections).slice(0, this.#limits.total));
    for (const stream of new Set([...withPlace, ...this.#reporters.keys()])) {
      const offer = withPlace.has(stream) ? this.#audiences.get(stream.grant.projectId)?.offer : undefined;
      if (!offer) this.#stopReporting(stream);
      else if (isNewsFor(stream, offer, this.#reporters.get(stream))) this.#sendOffer(stream, offer);
      // The offer is recorded as known, so that it is not examined again.
      else this.#reporters.set(stream, offer);
    }
  }

  #updateLimits(): void {
    const apps = [...this.consensus.state.of(rollouts).all()].filter(isActive).flatMap((rollout) => appsOf(rollout));
    const holderCount = apps.reduce((sum, { picked }) => sum + picked.length, 0);
    const limits = placeLimitsOf(Math.max(1, this.consensus.status().members.length), holderCount * reportersPerHolder);
    if (limits.perWindow !== this.#limits.perWindow)
      for (const audience of this.#audiences.values()) audience.selected = undefined;
    this.#limits = limits;
  }

  /** Builds the project's current offer, and returns it. There is none while no window is open. */
  #updateOffer(projectId: string, audience: Audience): Offer | undefined {
    const previous = audience.offer;
    const offer = this.#buildOffer(projectId, previous);
    const affectsOtherStreams =
      offer !== undefined &&
      (addedKeysOf(offer.keys, previous).length > 0 || offer.turnApps.length !== previous?.turnApps.length);
    if (affectsOtherStreams) audience.selected = undefined;
    // Otherwise, the audience keeps the previous object, whose identity tells `isNewsFor` that nothing has changed.
    const hasOtherWindowOrChange = offer?.id !== previous?.id || offer?.change.index !== previous?.change.index;
    if (affectsOtherStreams || hasOtherWindowOrChange) audience.offer = offer;
    return offer;
  }

  /** Returns the streams that should get the offer. The result is cached until the streams, limits or turns change. */
  #selectionOf(projectId: string, audience: Audience, offer: Offer): readonly HealthStream[] {
    if (!audience.selected) {
      const affected = [...audience.streams.keys()].filter((stream) => isAffected(stream, offer));
      audience.selected = this.#selectReporters(projectId, affected, offer);
    }
    return audience.selected;
  }

  #buildOffer(projectId: string, previous?: Offer): Offer | undefined {
    const window = this.windows.openIn(projectId);
    if (!window) return undefined;
    const changes = windowChangesOf(window, this.changes.of(projectId));
    const keys = this.changes.keysOf(projectId);
    const newChanges = changes.filter(({ index }) => !previous || index > previous.change.index);
    return {
      id: window.id,
      startedAt: window.startedAt,
      change: changes.at(-1) ?? window.lastChange,
      keys,
      turnApps: window.apps.filter(({ gate }) => gate !== undefined).map(({ app }) => app),
      newKeys: [...offeredKeysOf(newChanges), ...addedKeysOf(keys, previous)],
    };
  }

  /** Gives the stream a place, unless it has one, and sends it the offer. */
  #sendOffer(stream: HealthStream, offer: Offer): void {
    this.#reporters.set(stream, offer);
    stream.placedAt ??= this.registry.now;
    this.#send(stream, () => this.#toEvent(stream, offer));
  }

  /** Frees the stream's place, if it has one, and tells the client not to report. */
  #stopReporting(stream: HealthStream): void {
    this.#reporters.delete(stream);
    stream.placedAt = null;
    this.#send(stream, () => ({ window: null, ...features }));
  }

  /** The event is built when it is written, because it contains ages. */
  #send(stream: HealthStream, buildEvent: () => HealthEventDto): void {
    const connection = this.#audiences.get(stream.grant.projectId)?.streams.get(stream);
    connection?.sendHealth(() => toFrame(buildEvent()));
  }

  #toEvent({ follower }: HealthStream, offer: Offer): HealthEventDto {
    return {
      window: {
        id: offer.id,
        ageMs: this.#ageOf(offer.startedAt),
        change: { index: offer.change.index, ageMs: this.#ageOf(offer.change.at) },
        keys: fitIntoReport(offer.keys.filter((key) => follower.keys?.has(key) ?? true)),
        reportMs,
        counters: counterPeriods,
      },
      ...features,
    };
  }
}

const isAffected = ({ follower }: HealthStream, { keys, turnApps }: Offer): boolean =>
  follows(follower, keys) || turnApps.includes(follower.app);

/** A restart adds configs to a window without a new change. */
function addedKeysOf(keys: readonly string[], previous: Offer | undefined): readonly string[] {
  const known = new Set(previous?.keys);
  return keys.filter((key) => !known.has(key));
}

/** A stream needs an event for a new window, and for a change of a config that it follows. */
function isNewsFor({ follower }: HealthStream, offer: Offer, known: Offer | undefined): boolean {
  if (offer === known) return false;
  return offer.id !== known?.id || follows(follower, offer.newKeys);
}

/** Reports repeat the offered keys, so this keeps only as many as fit into one. */
export function fitIntoReport(keys: readonly string[]): readonly string[] {
  let bytes = 0;
  return keys.slice(0, maxOfferedKeys).filter((key) => {
    bytes += key.length;
    return bytes <= maxOfferedKeyBytes;
  });
}

// Decides when webhooks announce that the restarts of an app have stopped, or are blocked by unavailable instances.
// turn.rules.ts defines the terms. Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { type AppTurns, type Outage, replaceTurn } from './turn.rules';

export interface Announcement {
  readonly app: AppTurns;
  /** Asks the caller to send a webhook. */
  readonly isNews: boolean;
}

/**
 * The delay between a stop and its webhook. By then, the other instances have reported that they wait. If a rollout
 * caused the stop, it has halted, which ends the stop.
 */
const stopDelayMs = 3_000;
/** A new instance blocks the restarts while it starts, which is no reason to alert anyone. */
const blockDelayMs = 120_000;

/** An outage stops the restarts only once no instance has a turn. */
export const findUnannouncedOutage = ({ turns, round: { outage } }: AppTurns): Outage | undefined =>
  turns.length === 0 && !outage?.isAnnounced ? outage : undefined;

/** Marks the stops that are old enough as announced. They are no news if the app already has an announced stop. */
export function announceStops(app: AppTurns, now: number): Announcement {
  let next = app;
  for (const turn of app.turns) {
    const { stop } = turn;
    if (stop && !stop.isAnnounced && now - stop.at >= stopDelayMs)
      next = replaceTurn(next, turn, { ...turn, stop: { ...stop, isAnnounced: true } });
  }
  const outage = findUnannouncedOutage(app);
  if (outage && now - outage.at >= stopDelayMs)
    next = { ...next, round: { ...next.round, outage: { ...outage, isAnnounced: true } } };
  const wasAnnounced = app.turns.some(({ stop }) => stop?.isAnnounced);
  return { app: next, isNews: next !== app && !wasAnnounced };
}

/** Marks a block that is old enough as announced, or forgets it if no instance is blocked any longer. */
export function announceBlock(app: AppTurns, isBlocked: boolean, now: number): Announcement {
  const { block } = app.round;
  if (!block) return { app, isNews: false };
  if (!isBlocked) return { app: { ...app, round: { ...app.round, block: undefined } }, isNews: false };
  if (block.isAnnounced || now - block.since < blockDelayMs) return { app, isNews: false };
  return { app: { ...app, round: { ...app.round, block: { ...block, isAnnounced: true } } }, isNews: true };
}

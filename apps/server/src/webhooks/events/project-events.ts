import type { EntityManager } from 'typeorm';
import type { WebhookEvent } from '../webhook-message';
import { readHealthEvents, readRestartEvents } from './app-events';
import { readCommandEvents } from './command-events';
import { readConfigEvents } from './config-events';
import type { EventBatch, EventRange } from './event-batch';
import { readRequestEvents } from './request-events';
import { readRolloutEvents } from './rollout-events';

/**
 * Reads the next batch of a project's events. A log entry has at most one main event, which is the most specific
 * description of it: a rotation replaces the config changes that it causes, and a published change request replaces
 * both. The entry's events of rollouts and of health follow its main event.
 */
export async function readProjectEvents(transaction: EntityManager, input: EventRange): Promise<EventBatch> {
  const { projectId, withUnchanged = false, coveredProjectIds = new Set([projectId]) } = input;
  const range = { ...input, withUnchanged, coveredProjectIds };

  const restarts = await readRestartEvents(transaction, range);
  const configs = await readConfigEvents(transaction, range);
  const commands = await readCommandEvents(transaction, range);
  const requests = await readRequestEvents(transaction, range, mostSpecificByIndex([restarts, configs, commands]));
  const rollouts = await readRolloutEvents(transaction, range);
  const health = await readHealthEvents(transaction, range);

  const mainEvents = [...mostSpecificByIndex([restarts, configs, commands, requests]).values()];
  const events = [...markFinishedRollouts(mainEvents, rollouts), ...rollouts.events, ...health.events];
  const upTo = Math.min(...[restarts, configs, commands, requests, rollouts, health].map((batch) => batch.upTo));
  return { events: events.filter(({ index }) => index <= upTo).sort((a, b) => a.index - b.index), upTo };
}

const mostSpecificByIndex = (leastSpecificFirst: readonly EventBatch[]): ReadonlyMap<number, WebhookEvent> =>
  new Map(leastSpecificFirst.flatMap(({ events }) => events).map((event) => [event.index, event]));

function markFinishedRollouts(mainEvents: readonly WebhookEvent[], rollouts: EventBatch): readonly WebhookEvent[] {
  const finished = rollouts.events.filter(({ type }) => type === 'rollout.finished');
  const indexes = new Set(finished.map(({ index }) => index));
  return mainEvents.map((event) => (indexes.has(event.index) ? { ...event, finishesRollout: true } : event));
}

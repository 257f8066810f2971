import type { WebhookEvent } from './webhook-message';

/**
 * Merges the events of a log entry that changed a project and its environments. A webhook that covers all of them gets
 * a single event, in which each change has its own `projectId`.
 */
export function mergeEvents(events: readonly WebhookEvent[]): WebhookEvent | undefined {
  const configEvent = mergeChanges(events.flatMap((event) => (event.request ? (event.fallback ?? []) : event)));
  const requestEvent = mergeChanges(events.filter(({ request }) => request));
  // The changes of a published change request appear both in its own event and in the `config.changed` fallback.
  return requestEvent
    ? { ...requestEvent, ...(configEvent && { changes: configEvent.changes ?? [], fallback: configEvent }) }
    : configEvent;
}

function mergeChanges(events: readonly WebhookEvent[]): WebhookEvent | undefined {
  const [first] = events;
  if (!first?.changes) return first;
  const changes = events.flatMap((event) =>
    (event.changes ?? []).map((change) => ({ projectId: event.projectId, ...change })),
  );
  return { ...first, changes };
}

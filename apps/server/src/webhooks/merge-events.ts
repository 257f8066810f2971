import type { WebhookEvent } from './webhook-message';

/**
 * Merges the events of a log entry that changed a project and its environments. A webhook that covers all of them gets
 * a single event, in which each change has its own `projectId`.
 */
export function mergeEvents(events: readonly WebhookEvent[]): WebhookEvent | undefined {
  const generic = mergeChanges(events.flatMap((event) => (event.request ? (event.fallback ?? []) : event)));
  const specific = mergeChanges(events.filter(({ request }) => request));
  // The changes of a published change request appear in both events.
  return specific ? { ...specific, ...(generic && { changes: generic.changes ?? [], fallback: generic }) } : generic;
}

function mergeChanges(events: readonly WebhookEvent[]): WebhookEvent | undefined {
  const [first] = events;
  if (!first?.changes) return first;
  const changes = events.flatMap((event) =>
    (event.changes ?? []).map((change) => ({ projectId: event.projectId, ...change })),
  );
  return { ...first, changes };
}

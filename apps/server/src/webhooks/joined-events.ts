import type { WebhookEvent } from './webhook-message';

/**
 * Merges the events of a log entry that changed a project and its environments. A webhook that covers all of them gets
 * a single event, in which each change has its own `projectId`.
 */
export function joinEvents(events: readonly WebhookEvent[]): WebhookEvent | undefined {
  const plain = join(events.flatMap((event) => (event.request ? (event.instead ?? []) : event)));
  const specific = join(events.filter(({ request }) => request));
  // The changes of a published change request appear in both events.
  return specific ? { ...specific, ...(plain && { changes: plain.changes ?? [], instead: plain }) } : plain;
}

function join(events: readonly WebhookEvent[]): WebhookEvent | undefined {
  const [first] = events;
  if (!first?.changes) return first;
  const changes = events.flatMap((event) =>
    (event.changes ?? []).map((change) => ({ projectId: event.projectId, ...change })),
  );
  return { ...first, changes };
}

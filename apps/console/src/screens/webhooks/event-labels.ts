import { chatEventTypes } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/client';

export type EventType = ApiSchemas['WebhookEventType'];

/** The events that a webhook can subscribe to. */
export const eventLabels: Readonly<Record<EventType, string>> = {
  'config.changed': 'A config changes',
  'config.emergency': 'An emergency change bypasses approval',
  'request.opened': 'A change request is opened',
  'request.approved': 'A change request is approved',
  'request.rejected': 'A change request is rejected',
  'request.published': 'A change request is published',
  'request.failed': 'A scheduled change fails to publish',
  'request.ended': 'A temporary change expires',
  'rollout.started': 'A rollout starts',
  'rollout.halted': 'A rollout is halted',
  'rollout.finished': 'A rollout finishes',
  'health.worsened': 'An app gets worse after a change',
  'health.recovered': 'An app recovers',
  'restarts.stopped': 'The restarts of an app stop',
  'restarts.blocked': 'The restarts of an app are blocked',
  'safeguards.changed': 'A safeguard is changed',
  'protection.changed': 'Protection is enabled or changed',
  'protection.lifted': 'Protection is removed',
  'secret.rotated': 'A secret is rotated',
  'project.api-key-regenerated': 'The API key is rotated',
  'api-key.changed': 'A named API key is created or revoked',
  'webhook.disabled': 'A failing webhook is disabled',
};

const allEventLabels: Readonly<Record<string, string>> = { ...eventLabels, 'webhook.test': 'Test event' };

/**
 * Returns an event's label. Falls back to the raw type, because a newer server may send events that this console does
 * not know.
 */
export const eventName = (type: string): string => allEventLabels[type] ?? type;

const orList = new Intl.ListFormat('en', { type: 'disjunction' });

/** Chat webhooks from earlier releases can lack these default events. */
const rareChatEvents = new Set(['project.api-key-regenerated', 'webhook.disabled', 'restarts.blocked']);

function hasChatDefaults(types: readonly string[]): boolean {
  const withoutRare = (all: readonly string[]): string =>
    all
      .filter((type) => !rareChatEvents.has(type))
      .toSorted()
      .join();
  return withoutRare(types) === withoutRare(chatEventTypes);
}

/** For example, `when a config changes or the API key is rotated`. */
export const describeTriggers = (types: readonly string[]): string =>
  types.length === Object.keys(eventLabels).length
    ? 'on every event'
    : hasChatDefaults(types)
      ? 'on changes, emergencies, change requests, rollouts and health'
      : `when ${orList.format(types.map((type) => eventName(type).replace(/^[APT]/, (letter) => letter.toLowerCase())))}`;

import type { Shapes } from '../../api/client';

export type EventType = Shapes['WebhookEventType'];

/** What a webhook can be told of. */
export const events: Readonly<Record<EventType, string>> = {
  'config.changed': 'A config changes',
  'config.emergency': 'A config is changed without approval, in an emergency',
  'request.opened': 'A change waits for approval or its time',
  'request.approved': 'A request is approved',
  'request.rejected': 'A request is rejected',
  'request.published': 'A request is published',
  'request.failed': 'A request cannot be published at its time',
  'request.ended': 'The values of a request end',
  'protection.changed': 'The protection is set or changed',
  'protection.lifted': 'The protection is lifted',
  'secret.rotated': 'A secret is rotated',
  'project.api-key-regenerated': 'The API key is replaced',
  'webhook.disabled': 'A webhook is switched off because it fails',
};

const names: Readonly<Record<string, string>> = { ...events, 'webhook.test': 'A test' };

/** A node of a newer release may know more events than this page. */
export const eventName = (type: string): string => names[type] ?? type;

const listed = new Intl.ListFormat('en', { type: 'disjunction' });

/** Such as `when a config changes or the API key is replaced`. */
export const whenTold = (types: readonly string[]): string =>
  types.length === Object.keys(events).length
    ? 'of everything'
    : `when ${listed.format(types.map((type) => eventName(type).replace(/^[AT]/, (letter) => letter.toLowerCase())))}`;

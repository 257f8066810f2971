import { joinEvents } from './joined-events';
import type { WebhookEvent } from './webhook-message';

const at = { index: 42, at: '2026-06-01T12:00:00.000Z', actorId: 'ada' };
const changed = (projectId: string, key: string): WebhookEvent => ({
  ...{ type: 'config.changed', ...at, projectId },
  changes: [{ key, operation: 'update', version: 2 }],
});
const request = { id: 'raise', title: 'Raise the port', state: 'published', note: null };

describe('mergeEvents', () => {
  it('reports an emergency with all changes, even if only one project is protected', () => {
    const [shop, live] = [changed('shop', 'a'), changed('live', 'b')];
    const urgent: WebhookEvent = { ...live, type: 'config.emergency', request, instead: live };
    const joined = joinEvents([shop, urgent]);
    const changes = [
      { projectId: 'shop', key: 'a', operation: 'update', version: 2 },
      { projectId: 'live', key: 'b', operation: 'update', version: 2 },
    ];
    expect(joined).toMatchObject({ type: 'config.emergency', projectId: 'live', changes, request });
    expect(joined?.instead).toEqual({ ...shop, changes });
  });

  it('combines the changes of a change request across projects', () => {
    const opened = (projectId: string): WebhookEvent => ({
      ...changed(projectId, 'a'),
      type: 'request.opened',
      request,
    });
    const joined = joinEvents([opened('shop'), opened('live')]);
    expect(joined).toMatchObject({ projectId: 'shop', changes: [{ projectId: 'shop' }, { projectId: 'live' }] });
    expect(joined?.instead).toBeUndefined();
  });

  it('returns an event without changes as is', () => {
    const event: WebhookEvent = { type: 'webhook.disabled', ...at, projectId: 'live', webhookId: 'hook' };
    expect(joinEvents([event])).toBe(event);
    expect(joinEvents([])).toBeUndefined();
  });
});

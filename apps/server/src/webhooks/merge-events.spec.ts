import { mergeEvents } from './merge-events';
import type { WebhookEvent } from './webhook-message';

const entry = { index: 42, at: '2026-06-01T12:00:00.000Z', actorId: 'ada' };
const changed = (projectId: string, key: string): WebhookEvent => ({
  type: 'config.changed',
  ...entry,
  projectId,
  changes: [{ key, operation: 'update', version: 2 }],
});
const request = { id: 'raise', title: 'Raise the port', state: 'published', note: null };

describe('mergeEvents', () => {
  it('reports an emergency with all changes, even if only one project is protected', () => {
    const [shop, live] = [changed('shop', 'a'), changed('live', 'b')];
    const emergency: WebhookEvent = { ...live, type: 'config.emergency', request, fallback: live };
    const merged = mergeEvents([shop, emergency]);
    const changes = [
      { projectId: 'shop', key: 'a', operation: 'update', version: 2 },
      { projectId: 'live', key: 'b', operation: 'update', version: 2 },
    ];
    expect(merged).toMatchObject({ type: 'config.emergency', projectId: 'live', changes, request });
    expect(merged?.fallback).toEqual({ ...shop, changes });
  });

  it('combines the changes of a change request across projects', () => {
    const opened = (projectId: string): WebhookEvent => ({
      ...changed(projectId, 'a'),
      type: 'request.opened',
      request,
    });
    const merged = mergeEvents([opened('shop'), opened('live')]);
    expect(merged).toMatchObject({ projectId: 'shop', changes: [{ projectId: 'shop' }, { projectId: 'live' }] });
    expect(merged?.fallback).toBeUndefined();
  });

  it('returns an event without changes as is', () => {
    const event: WebhookEvent = { type: 'webhook.disabled', ...entry, projectId: 'live', webhookId: 'hook' };
    expect(mergeEvents([event])).toBe(event);
    expect(mergeEvents([])).toBeUndefined();
  });
});

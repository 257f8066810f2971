import { Webhook } from 'standardwebhooks';
import { bodyOf, eventFor, generateSecret, messageIdOf, signHeaders, type WebhookEvent } from './webhook-message';

const event: WebhookEvent = {
  type: 'config.changed',
  index: 42,
  at: '2026-06-01T12:00:00.000Z',
  actorId: 'ada',
  projectId: 'shop',
  changes: [{ key: 'app', operation: 'update', version: 3 }],
};

describe('a webhook message', () => {
  const id = messageIdOf('cluster-1', 'hook', 42);
  const body = bodyOf(event);

  it('passes Standard Webhooks verification with each of its secrets, and with no other', () => {
    const secrets = [generateSecret(), generateSecret()];
    const headers = signHeaders(id, body, secrets, Date.now());
    const verify = (secret: string, text = body) => new Webhook(secret).verify(text, headers);
    for (const secret of secrets) expect(verify(secret)).toEqual(JSON.parse(body));
    expect(() => verify(generateSecret())).toThrow('No matching signature found');
    expect(() => verify(secrets[0] ?? '', body.replace('app', 'api'))).toThrow('No matching signature found');
    expect(headers['webhook-signature']).toMatch(/^v1,\S{44} v1,\S{44}$/);
  });

  it('matches the example signature in the specification', () => {
    const headers = signHeaders(
      'msg_p5jXN8AQM9LWM0D4loKWxJek',
      '{"test": 2432232314}',
      ['whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw'],
      1_614_265_330_000,
    );
    expect(headers['webhook-signature']).toBe('v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=');
  });

  it('contains the changed keys, actor and project, but no content', () => {
    expect(JSON.parse(body)).toEqual({
      type: 'config.changed',
      timestamp: '2026-06-01T12:00:00.000Z',
      data: { projectId: 'shop', index: 42, actor: 'ada', changes: event.changes },
    });
    expect(id).toBe('cluster-1-42-hook');
  });
});

describe('a log entry that published a change request', () => {
  const request = { id: 'raise', title: 'Raise the port', state: 'published', note: null };
  const published: WebhookEvent = { ...event, type: 'request.published', request, fallback: event };
  const deliveredFor = (...types: readonly string[]) => eventFor(published, ({ type }) => types.includes(type));

  it('is delivered once, as the most specific event that the webhook subscribes to', () => {
    expect(deliveredFor('config.changed', 'request.published')).toBe(published);
    expect(deliveredFor('request.published')).toBe(published);
    expect(deliveredFor('config.changed', 'request.opened')).toBe(event);
    expect(deliveredFor('request.opened')).toBeUndefined();
  });

  it('includes the changes, the change request and its console URL', () => {
    const url = 'https://config.example.com/console/requests/raise';
    const { data } = JSON.parse(bodyOf(published, url));
    expect(data).toEqual({
      projectId: 'shop',
      index: 42,
      actor: 'ada',
      changes: event.changes,
      request: { ...request, url },
    });
    expect(JSON.parse(bodyOf(published)).data.request).toEqual(request);
    expect(bodyOf(event, url)).toBe(bodyOf(event));
  });
});

import * as fc from 'fast-check';
import { type ChatNames, escapeChatText, formatChatMessage } from './chat-text';
import type { WebhookEvent } from './webhook-message';
import { eventTypes } from './webhook.rules';

const names: ChatNames = { actor: 'ada', projects: ['shop / production'] };
const event: WebhookEvent = {
  type: 'config.changed',
  index: 42,
  at: '2026-06-01T12:00:00.000Z',
  actorId: 'ada',
  projectId: 'shop',
  changes: [{ key: 'http.port', operation: 'update', version: 3 }],
};
const request = { id: 'raise', title: 'Raise the port', state: 'open', note: null };
const textOf = (overrides: Partial<WebhookEvent>): string => formatChatMessage({ ...event, ...overrides }, names);

describe('a message about a failing app', () => {
  const failure = { app: 'web', signal: 'responses', after: { all: 9, bad: 9 }, message: 'web: 9 of 9 failed' };
  const textFor = (changes: { suspects: readonly number[]; lessLikely?: readonly number[] }): string =>
    textOf({ type: 'health.worsened', health: { position: 0, failure: { ...failure, ...changes } } });

  it('names the likely change and the command that ends the failure', () => {
    expect(textFor({ suspects: [41] })).toBe(
      'An app in shop / production got worse after change 41: `web: 9 of 9 failed`\n' +
        'For the way back to the last good values, run `cg restore --last-good -p shop`.',
    );
  });

  it('blames no change and offers no restore if there is no suspect', () => {
    expect(textFor({ suspects: [], lessLikely: [41, 40] })).toBe(
      'An app in shop / production is failing: `web: 9 of 9 failed`\n' +
        'No change is a likely cause. Less likely: change 41 and change 40.',
    );
  });
});

describe('a message about restarts', () => {
  const counts = { doneCount: 0, waitingCount: 3, totalCount: 4 };
  const restarts = { app: 'web', keys: ['env'], changes: [40], instances: [], ...counts };

  it('offers the undo of the first change of a stop, and only lists later ones', () => {
    const stop = { instance: 'web-1', kind: 'exit', at: event.at } as const;
    const stopped = { ...restarts, state: 'stopped', stop, laterChanges: [41], text: 'web-1 exited' } as const;
    expect(textOf({ type: 'restarts.stopped', restarts: stopped })).toBe(
      'An app in shop / production has stopped restarting: `web: web-1 exited`\n' +
        'To undo the change that stopped the restarts, run `cg undo 40`. Published since: change 41.',
    );
  });

  it('blames no change for a blocked app, and says once what to do about its blockers', () => {
    const blockers = ['web-1', 'web-2'].map((instance) => ({ instance, reason: 'unready' as const }));
    const blocked = { ...restarts, state: 'restarting', blockers, text: 'waiting for web-1 and web-2' } as const;
    expect(textOf({ type: 'restarts.blocked', restarts: blocked })).toBe(
      'The restarts of an app in shop / production are blocked by unavailable instances: ' +
        '`web: waiting for web-1 and web-2`\nIf an instance does not become ready, repair or remove it.',
    );
  });
});

describe('escaping user input for chat', () => {
  it.each([
    ['<!channel>', '&lt;!channel&gt;'],
    ['<https://evil.example|here> & <@U1>', '&lt;https:\u200B//evil.\u200Bexample|here&gt; &amp; &lt;@\u200BU1&gt;'],
    ['@here @all ada@example.com', '@\u200Bhere @\u200Ball ada@\u200Bexample.\u200Bcom'],
    ['[free](https://evil.example)', '[free]\u200B(https:\u200B//evil.\u200Bexample)'],
    ['#general ~town', '#\u200Bgeneral ~\u200Btown'],
    ['two\nlines and a `trap', "two lines and a 'trap"],
    ['At 10: done. Ω 👩‍🚀', 'At 10: done. Ω 👩‍🚀'],
  ])('neutralizes %j', (input, text) => {
    expect(escapeChatText(input)).toBe(text);
  });

  it('removes all markup from any input without changing how it looks', async () => {
    const input = fc.string({
      unit: fc.oneof(
        fc.constantFrom(...'@#~:.]<>&!|(/`\n ', 'http', 'here'),
        fc.string({ unit: 'grapheme', minLength: 1, maxLength: 1 }),
      ),
    });
    await fc.assert(
      fc.property(input, (value) => {
        const text = escapeChatText(value);
        expect(text).not.toMatch(/[<>`\n]|&(?!(amp|lt|gt);)/);
        expect(text).not.toMatch(/[@#~:.\]][^\s\u200B]/);
        const rendered = text.replaceAll('\u200B', '').replaceAll('&lt;', '<').replaceAll('&gt;', '>');
        const plain = value.replace(/[\s\p{Cc}\u200B\u202A-\u202E\u2066-\u2069]+/gu, ' ').trim();
        expect(rendered.replaceAll('&amp;', '&')).toBe(plain.replaceAll('`', "'"));
      }),
    );
  });
});

describe('the chat message for an event', () => {
  it.each<[string, Partial<WebhookEvent>]>([
    ['ada changed `http.port` (version 3) in shop / production.', {}],
    [
      'ada created `a`, rolled back `b` (version 2) and deleted `c` in shop / production.',
      {
        changes: [
          { key: 'a', operation: 'create', version: 1 },
          { key: 'b', operation: 'rollback', version: 2 },
          { key: 'c', operation: 'delete', version: 3 },
        ],
      },
    ],
    [
      'ada requested approval for “Raise the port” in shop / production, which changes `http.port`: “More room.”',
      { type: 'request.opened', request: { ...request, note: 'More room.' } },
    ],
    [
      'ada prepared “Raise the port” in shop / production, which changes `http.port`.',
      { type: 'request.opened', request: { ...request, state: 'approved' } },
    ],
    [
      'ada approved “Raise the port” in shop / production, which needs more approvals.',
      { type: 'request.approved', request },
    ],
    [
      'ada published “Raise the port” in shop / production, which changed `http.port`.',
      { type: 'request.published', request },
    ],
    [
      'Emergency: ada changed `http.port` (version 3) in shop / production without approval: “Checkout is down.”',
      { type: 'config.emergency', request: { ...request, note: 'Checkout is down.' } },
    ],
  ])('%s', (text, overrides) => {
    expect(textOf(overrides)).toBe(text);
  });

  it('names a named API key, and does not call it replaced', () => {
    const text = textOf({ type: 'api-key.changed', namedKey: { name: 'orders', action: 'revoked' } });
    expect(text).toContain('revoked the API key `orders` of shop');
  });

  it('is distinct for each event type', () => {
    const texts = [...eventTypes, 'webhook.test' as const].map((type) => textOf({ type, request }));
    expect(new Set(texts).size).toBe(eventTypes.length + 1);
    for (const text of texts) expect(text).toContain('shop / production');
  });

  it('lists the first ten changes, names the system as the actor, and links to the console', () => {
    const changes = Array.from({ length: 200 }, (_, n) => ({ key: `k${n}`, operation: 'create', version: 1 }) as const);
    const text = formatChatMessage(
      { ...event, changes },
      { ...names, actor: null },
      'https://config.example.com/console/',
    );
    expect(text).toMatch(/^Config Guardian created `k0`, .*, created `k9` and 190 more in shop/);
    expect(text).toMatch(/\. <https:\/\/config\.example\.com\/console\/\|View in the console>$/);
  });
});

it.each(['😀', '👩‍🚀', '🇩🇪', '👍🏽'])('does not truncate a long note in the middle of %s', (emoji) => {
  for (let length = 492; length <= 500; length++) {
    const note = 'a'.repeat(length) + emoji.repeat(10);
    const text = textOf({ type: 'request.rejected', request: { ...request, note } });
    expect(text).toMatch(new RegExp(`“a+(${emoji})*…”$`, 'u'));
  }
});

it('does not announce the end of a temporary change whose expiry restored nothing', () => {
  expect(textOf({ type: 'request.ended', request })).toContain('has ended');
  expect(textOf({ type: 'request.ended', request, changes: [] })).toContain('may still be live');
});

it('names a config once if a change request changes it in several environments', () => {
  const change = { key: 'db', operation: 'update', version: 2 } as const;
  expect(textOf({ type: 'request.published', request, changes: [change, change] })).toMatch(/which changed `db`\.$/);
});

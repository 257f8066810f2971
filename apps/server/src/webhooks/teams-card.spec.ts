// The package's own types need the DOM library.
import { formatChatMessage } from './chat-text';
import { toTeamsMessage } from './teams-card';
import type { WebhookEvent } from './webhook-message';

const { AdaptiveCard, SerializationContext, Versions } = jest.requireActual('adaptivecards');

interface Card {
  readonly body: readonly { readonly inlines: readonly { readonly type: string; readonly text: string }[] }[];
}

const link = 'https://config.example.com/console/requests/r1';

function messageWith(text: string, projects = ['shop']): object {
  const event: WebhookEvent = {
    type: 'request.opened',
    index: 1,
    at: '',
    actorId: 'ada',
    projectId: 'shop',
    changes: [{ key: 'menu', operation: 'update', version: 2 }],
    request: { id: 'r1', title: text, state: 'open', note: text },
  };
  const approvers = Array.from({ length: 12 }, (_, n) => `sre${n}`);
  return toTeamsMessage(formatChatMessage(event, { actor: 'ada', projects, approvers }), link);
}

const cardOf = (message: object): Card => (message as { attachments: [{ content: Card }] }).attachments[0].content;
const linesOf = ({ body }: Card): string[] => body.map(({ inlines }) => inlines.map(({ text }) => text).join(''));

/** Reads a card with Microsoft's parser, which reports invalid values and drops what version 1.4 does not define. */
function parse(input: object): { readonly errorCount: number; readonly card: object } {
  const context = new SerializationContext(Versions.v1_4);
  const card = new AdaptiveCard();
  card.parse(input, context);
  const errorCount = context.eventCount + card.validateProperties().validationEvents.length;
  return { errorCount, card: card.toJSON(context) };
}

describe('a message for Microsoft Teams', () => {
  it('is an Adaptive Card of version 1.4 that names up to ten approvers', () => {
    const message = messageWith('Sale');
    const card = cardOf(message);
    expect(message).toMatchObject({
      type: 'message',
      attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive' }],
    });
    expect(card).toMatchObject({ version: '1.4', actions: [{ type: 'Action.OpenUrl', url: link }] });
    expect(parse(card)).toMatchObject({ errorCount: 0, card });
    expect(parse({ ...card, actions: [{ type: 'Action.OpenUrl' }] }).errorCount).toBe(1);
    expect(linesOf(card)).toEqual([
      'ada requested approval for “Sale” in shop, which changes menu: “Sale”',
      expect.stringMatching(/^Approvers: sre0, .*sre9 and 2 more/),
    ]);
  });

  it.each([
    '**a** _b_ [c](https://example.com)',
    '<at>ada@example.com</at>',
    '{{DATE(2026-01-01T00:00:00Z)}}',
    'R&D &lt; "x" \\ 😀',
  ])('shows %s as text', (text) => {
    const card = cardOf(messageWith(text));
    const [line = ''] = linesOf(card);
    expect(line.replaceAll('\u200B', '')).toContain(`“${text}”`);
    expect(line).not.toMatch(/\{\{|<at|:\/\//);
    expect(new Set(card.body.flatMap(({ inlines }) => inlines.map(({ type }) => type)))).toEqual(new Set(['TextRun']));
  });

  it.each(['😀', '語', '"', '{'])('stays under 20 KB with names full of %s', (character) => {
    const projects = Array.from({ length: 50 }, () => character.repeat(1_000));
    expect(Buffer.byteLength(JSON.stringify(messageWith(character.repeat(500), projects)))).toBeLessThan(20_000);
  });
});

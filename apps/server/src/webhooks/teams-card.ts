import { truncate } from '@config-guardian/values';
import { decodeEntities } from './chat-text';

/** Keeps the body under 20 KB, even at four bytes a character. */
const maxTextLength = 4_000;

/** Wraps a message of `formatChatMessage` in an Adaptive Card, as a workflow of Microsoft Teams expects it. */
export function toTeamsMessage(chatMessage: string, link?: string): object {
  // A zero-width space keeps Teams from evaluating `{{DATE(…)}}`, and a workflow from turning `<at>` into a mention.
  const text = decodeEntities(chatMessage).replace(/[{<]/g, '$&\u200B');
  const lines = truncate(text, maxTextLength).split('\n');
  const content = {
    type: 'AdaptiveCard',
    version: '1.4',
    body: lines.map((line) => ({ type: 'RichTextBlock', inlines: toTextRuns(line) })),
    ...(link !== undefined && { actions: [{ type: 'Action.OpenUrl', title: 'View in the console', url: link }] }),
  };
  return { type: 'message', attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', content }] };
}

/** A `TextRun` renders no Markdown. Escaped user input has no backticks, so every second part is a code span. */
function toTextRuns(line: string): readonly object[] {
  const runs = line.split('`').map((text, position) => {
    const isCode = position % 2 === 1;
    return { type: 'TextRun', text, ...(isCode && { fontType: 'Monospace' }) };
  });
  return runs.filter(({ text }) => text !== '');
}

import type { ReactNode } from 'react';
import { InlineLink } from './links';
import { localizeTimestamps } from './scheduled-time';
import { revealBidiControls } from './user-text';

const uuid = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}';
const idAfterName = new RegExp(`(?<=") \\(${uuid}\\)`, 'g');
const requestWithId = new RegExp(`(change request|temporary change|rollout) (${uuid})`);

/**
 * Shows a message that the server wrote for all clients. Its times are shown in the console's format. An ID, which `cg`
 * needs, is dropped after a name, and becomes a link for a change request.
 */
export function ServerMessage({ text }: { readonly text: string }): ReactNode {
  const readable = revealBidiControls(localizeTimestamps(text).replace(idAfterName, ''));
  const [before, noun, requestId] = readable.split(requestWithId, 3);
  if (requestId === undefined) return readable;
  return (
    <>
      {before}
      <InlineLink to="/requests/$requestId" params={{ requestId }}>
        {noun}
      </InlineLink>
      <ServerMessage text={readable.slice(`${before}${noun} ${requestId}`.length)} />
    </>
  );
}

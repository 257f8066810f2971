import type { ValueLocation } from '@config-guardian/values';
import { useMemo, useState } from 'react';
import { maskJson } from '../json/masked-json';

/** A reviewer must be able to see what they approve, so each diff with a masked password has this button. */
export const RevealButton = ({ onClick }: { readonly onClick: () => void }) => (
  <button type="button" className="link" onClick={onClick}>
    Show password
  </button>
);

interface Sides {
  /** JSON texts. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

/** Masks the plain passwords in both sides of a change, until the user presses `revealButton`. */
export function useMaskedSides({ before, after }: Sides, { key, pointer }: ValueLocation) {
  const [isRevealed, setIsRevealed] = useState(false);
  const masked = useMemo(() => {
    const mask = (text: string | undefined) => text && maskJson(text, { key, pointer });
    return { before: mask(before), after: mask(after) };
  }, [before, after, key, pointer]);
  if (isRevealed || (masked.before === before && masked.after === after))
    return { sides: { before, after }, revealButton: null };
  const revealButton = (
    <>
      {' '}
      <RevealButton onClick={() => setIsRevealed(true)} />
    </>
  );
  return { sides: masked, revealButton };
}

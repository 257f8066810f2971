import { Children, type ReactNode } from 'react';

/** Invisible characters that change the direction of the following text, and could make one name pass for another. */
const bidiControls = /[\u202a-\u202e\u2066-\u2069]/g;

export const revealBidiControls = (text: string): string =>
  text.replace(bidiControls, (character) => `⟨U+${character.charCodeAt(0).toString(16).toUpperCase()}⟩`);

/** Whether a string value could be mistaken for another type, or has invisible ends. */
export const needsQuotes = (text: string): boolean =>
  /^(?:true|false|null|on|off|-?\d+(?:\.\d+)?(?:e[+-]?\d+)?|)$|^[\s"[{]|\s$/i.test(text);

/**
 * User-provided text in any script. It has its own text direction, and wraps instead of pushing other elements aside.
 */
export const UserText = ({ children, isCode = false }: { children: ReactNode; isCode?: boolean }) => (
  <bdi className={isCode ? 'user-text code' : 'user-text'}>
    {Children.map(children, (child) => (typeof child === 'string' ? revealBidiControls(child) : child))}
  </bdi>
);

/** A user's note or description, below the name that it belongs to. */
export const UserNote = ({ text }: { readonly text: ReactNode }) => (
  <div className="aside">
    <UserText>{text}</UserText>
  </div>
);

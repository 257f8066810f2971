import type { ReactNode } from 'react';
import { useState } from 'react';
import { Written } from '../ui/written-text';
import type { ValueKind } from './value-kinds';

interface KindChoiceProps {
  /** The accessible name of the button, if its text alone does not tell what it adds. */
  readonly label?: string;
  readonly title?: string | undefined;
  readonly kinds: () => readonly ValueKind[];
  /** Gets the first value of the chosen kind, as JSON, and whether the user was asked. */
  readonly onChoose: (first: string, isChosen: boolean) => void;
  readonly children: ReactNode;
}

/** A button for a new value. Where the schema allows several kinds of values, it asks which. */
export function KindChoice({ label, title, kinds, onChoose, children }: KindChoiceProps) {
  const [choice, setChoice] = useState<readonly ValueKind[]>();
  const begin = (): void => {
    const [kind, ...others] = kinds();
    if (others.length > 0) setChoice(kinds());
    else if (kind) onChoose(kind.first, false);
  };
  if (!choice)
    return (
      <button type="button" className="add" aria-label={label} title={title} onClick={begin}>
        {children}
      </button>
    );
  return (
    <span className="kinds" role="group" aria-label="Which kind?">
      <span aria-hidden="true">Which kind?</span>
      {choice.map((kind, place) => (
        <button
          key={kind.label}
          type="button"
          autoFocus={place === 0}
          onClick={() => {
            setChoice(undefined);
            onChoose(kind.first, true);
          }}
        >
          <Written>{kind.label}</Written>
        </button>
      ))}
      <button type="button" className="quiet" onClick={() => setChoice(undefined)}>
        Cancel
      </button>
    </span>
  );
}

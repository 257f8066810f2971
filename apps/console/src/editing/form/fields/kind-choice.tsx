import { type ReactNode, useState } from 'react';
import { UserText } from '../../../ui/user-text';
import type { ValueKind } from '../../schema/value-kinds';

interface KindChoiceProps {
  /** The button's accessible name, if its text does not say what it adds. */
  readonly label?: string;
  readonly title?: string | undefined;
  readonly kinds: () => readonly ValueKind[];
  /** Receives the initial value of the chosen type as JSON, and whether the user chose the type explicitly. */
  readonly onChoose: (initial: string, isTypeChosen: boolean) => void;
  readonly children: ReactNode;
}

/** A button that adds a value, and asks for its type if the schema allows several. */
export function KindChoice({ label, title, kinds, onChoose, children }: KindChoiceProps) {
  const [offeredKinds, setOfferedKinds] = useState<readonly ValueKind[]>();
  const onAdd = (): void => {
    const [kind, ...others] = kinds();
    if (others.length > 0) setOfferedKinds(kinds());
    else if (kind) onChoose(kind.initial, false);
  };
  if (!offeredKinds)
    return (
      <button type="button" className="add" aria-label={label} title={title} onClick={onAdd}>
        {children}
      </button>
    );
  return (
    <span className="kinds" role="group" aria-label="Choose a type">
      <span aria-hidden="true">Choose a type</span>
      {offeredKinds.map((kind, index) => (
        <button
          key={kind.label}
          type="button"
          autoFocus={index === 0}
          onClick={() => {
            setOfferedKinds(undefined);
            onChoose(kind.initial, true);
          }}
        >
          <UserText>{kind.label}</UserText>
        </button>
      ))}
      <button type="button" className="quiet" onClick={() => setOfferedKinds(undefined)}>
        Cancel
      </button>
    </span>
  );
}

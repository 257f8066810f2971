import type { MouseEvent } from 'react';
import { flushSync } from 'react-dom';
import { Icon } from '../../../ui/icons';
import { useForm } from '../form-context';

interface RemoveButtonProps {
  readonly label: string;
  readonly onRemove: () => void;
}

export function RemoveButton({ label, onRemove }: RemoveButtonProps) {
  const { isReadOnly } = useForm();
  if (isReadOnly) return null;
  const remove = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    const next = nextFocus(currentTarget.closest('.item, .field, .rule, fieldset'));
    flushSync(onRemove);
    next?.focus();
  };
  return (
    <button type="button" className="quiet remove" aria-label={`Remove ${label}`} title="Remove" onClick={remove}>
      <Icon name="remove" size={15} />
    </button>
  );
}

/** The element to focus after a removal: the next row, or else the nearest one. */
function nextFocus(row: Element | null): HTMLElement | null {
  const siblings: Element[] = [];
  for (let next = row?.nextElementSibling; next; next = next.nextElementSibling) siblings.push(next);
  for (let previous = row?.previousElementSibling; previous; previous = previous.previousElementSibling)
    siblings.push(previous);
  for (const element of siblings) {
    if (element instanceof HTMLButtonElement) return element;
    // Prefer buttons, because focusing an input opens the keyboard on a phone.
    const target = element.querySelector<HTMLElement>('.remove') ?? element.querySelector<HTMLElement>('button, input');
    if (target) return target;
  }
  return null;
}

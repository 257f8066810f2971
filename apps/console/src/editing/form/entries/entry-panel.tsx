import { useEffect, useRef } from 'react';
import type { Path, JsonNode } from '../../../json/json-tree';
import { Icon } from '../../../ui/icons';
import type { Subschema } from '../../schema/subschema';
import { useForm } from '../form-context';

/**
 * Why the panel is open: initially, for a list's only entry (`start`), after a click (`press`), or because the entry
 * was just added (`adding`), in which case it gets the focus.
 */
export type OpenedBy = 'start' | 'press' | 'adding';

interface EntryPanelProps {
  readonly path: Path;
  /** The name of the list. */
  readonly name: string;
  readonly item: JsonNode;
  readonly subschema: Subschema;
  readonly count: number;
  readonly openedBy: OpenedBy;
  readonly onMove: (direction: 1 | -1) => void;
  readonly onDuplicate: () => void;
  readonly onRemove: () => void;
  readonly onClose: () => void;
}

/** The panel with all fields of the selected list entry. */
export function EntryPanel({ path, name, item, subschema, count, openedBy, ...actions }: EntryPanelProps) {
  const { Field, isReadOnly } = useForm();
  const panel = useRef<HTMLElement>(null);
  const index = Number(path.at(-1));
  const label = `${name} ${index + 1}`;
  useEffect(() => {
    if (openedBy === 'start') return;
    const fields = panel.current?.querySelectorAll<HTMLElement>('.entry-fields :is(input, select, textarea)');
    // On narrow screens the panel replaces the list, so the clicked row is hidden.
    const isListHidden = document.activeElement === document.body || !isVisible(document.activeElement);
    if (openedBy === 'adding' && fields?.[0]) fields[0].focus();
    else if (isListHidden) panel.current?.focus();
    // oxlint-disable-next-line react/exhaustive-deps -- Move the focus only when the panel opens.
  }, []);
  return (
    <section
      ref={panel}
      className="open-entry"
      tabIndex={-1}
      aria-label={label}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || event.defaultPrevented) return;
        event.preventDefault();
        actions.onClose();
      }}
    >
      <div className="entry-head">
        {count > 1 && (
          <button type="button" onClick={actions.onClose} className="to-list">
            <Icon name="back" size={15} /> All {count}
          </button>
        )}
        {!isReadOnly && (
          <>
            <button type="button" onClick={actions.onDuplicate}>
              <Icon name="copy" size={15} /> Duplicate
            </button>
            {count > 1 && (
              <>
                <button
                  type="button"
                  title="Move up (Alt+↑ in the list)"
                  aria-label={`Move ${label} up`}
                  aria-disabled={index === 0}
                  onClick={() => actions.onMove(-1)}
                >
                  <Icon name="up" size={15} />
                </button>
                <button
                  type="button"
                  title="Move down (Alt+↓ in the list)"
                  aria-label={`Move ${label} down`}
                  aria-disabled={index === count - 1}
                  onClick={() => actions.onMove(1)}
                >
                  <Icon name="down" size={15} />
                </button>
              </>
            )}
            <button type="button" aria-label={`Remove ${label}`} onClick={actions.onRemove}>
              Remove
            </button>
          </>
        )}
        <button type="button" className="quiet to-close" aria-label={`Close ${label}`} onClick={actions.onClose}>
          <Icon name="remove" size={15} />
        </button>
      </div>
      <div className="entry-fields">
        <Field path={path} label={label} json={item} subschema={subschema} />
      </div>
    </section>
  );
}

const isVisible = (element: Element | null): boolean => (element?.getClientRects().length ?? 0) > 0;

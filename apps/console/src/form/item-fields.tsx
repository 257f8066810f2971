import { shorten } from '@config-guardian/values';
import { removeValue, swapItems } from '../json/json-edits';
import type { Path, Placed } from '../json/json-tree';
import { compact, textOf } from '../json/json-tree';
import { Icon } from '../ui/icons';
import type { Rules } from './field-rules';
import { innerRules } from './field-rules';
import { useForm } from './form-context';
import { RemoveButton } from './remove-button';
import { useRows } from './rows';

export interface ItemsProps {
  /** The path of the list. */
  readonly path: Path;
  readonly name: string;
  readonly items: readonly Placed[];
  /** The list's subschema. */
  readonly rules: Rules;
  /** The list as a JavaScript value. */
  readonly value: unknown;
  /** How many items are shown. */
  readonly shown: number;
}

/** Renders each list item as a field. */
export function ItemFields({ path, name, items, rules, value, shown }: ItemsProps) {
  const { Field, edit, isReadOnly } = useForm();
  const { names, arrange } = useRows(items.map(textOf));
  const remove = (place: number): void => {
    arrange((rows) => rows.toSpliced(place, 1));
    edit((text) => removeValue(text, [...path, place]));
  };
  const moveUp = (place: number): void => {
    if (place === 0) return;
    arrange((rows) => rows.toSpliced(place - 1, 2, ...rows.slice(place - 1, place + 1).toReversed()));
    edit((text) => swapItems(text, path, [place - 1, place]));
  };
  return items.slice(0, shown).map((item, place) => (
    <div key={names[place]} className="item">
      <Field
        path={[...path, place]}
        label={`${name} ${place + 1}`}
        placed={item}
        rules={innerRules(rules, place, value)}
      />
      {!isReadOnly && (
        <button
          type="button"
          className="quiet"
          title={`Move up: ${shorten(compact(textOf(item)), 60)}`}
          aria-label={`Move ${name} ${place + 1} up`}
          // Disabled instead of hidden, so that it keeps the focus.
          aria-disabled={place === 0}
          onClick={() => moveUp(place)}
        >
          <Icon name="up" size={15} />
        </button>
      )}
      <RemoveButton label={`${name} ${place + 1}`} onRemove={() => remove(place)} />
    </div>
  ));
}

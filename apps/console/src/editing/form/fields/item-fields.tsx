import { shorten } from '@config-guardian/values';
import { removeValue, swapItems } from '../../../json/json-edits';
import { compact, type JsonNode, type Path, textOf } from '../../../json/json-tree';
import { Icon } from '../../../ui/icons';
import { childSubschema, type Subschema } from '../../schema/subschema';
import { useForm } from '../form-context';
import { RemoveButton } from './remove-button';
import { useRowKeys } from './row-keys';

export interface ItemsProps {
  /** The path of the list. */
  readonly path: Path;
  readonly name: string;
  readonly items: readonly JsonNode[];
  /** The list's subschema. */
  readonly subschema: Subschema;
  /** The list as a JavaScript value. */
  readonly value: unknown;
  /** How many items are shown. */
  readonly visibleCount: number;
}

/** Renders each list item as a field. */
export function ItemFields({ path, name, items, subschema, value, visibleCount }: ItemsProps) {
  const { Field, edit, isReadOnly } = useForm();
  const { keys, reorder } = useRowKeys(items.map(textOf));
  const remove = (index: number): void => {
    reorder((rows) => rows.toSpliced(index, 1));
    edit((text) => removeValue(text, [...path, index]));
  };
  const moveUp = (index: number): void => {
    if (index === 0) return;
    reorder((rows) => rows.toSpliced(index - 1, 2, ...rows.slice(index - 1, index + 1).toReversed()));
    edit((text) => swapItems(text, path, [index - 1, index]));
  };
  return items.slice(0, visibleCount).map((item, index) => (
    <div key={keys[index]} className="item">
      <Field
        path={[...path, index]}
        label={`${name} ${index + 1}`}
        json={item}
        subschema={childSubschema(subschema, index, value)}
      />
      {!isReadOnly && (
        <button
          type="button"
          className="quiet"
          title={`Move up: ${shorten(compact(textOf(item)), 60)}`}
          aria-label={`Move ${name} ${index + 1} up`}
          // Disabled instead of hidden, so that it keeps the focus.
          aria-disabled={index === 0}
          onClick={() => moveUp(index)}
        >
          <Icon name="up" size={15} />
        </button>
      )}
      <RemoveButton label={`${name} ${index + 1}`} onRemove={() => remove(index)} />
    </div>
  ));
}

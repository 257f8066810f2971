import { useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { insertItem, removeValue } from '../json/json-edits';
import type { Placed } from '../json/json-tree';
import { itemsOf, kindOf, membersOf, valueOf } from '../json/json-tree';
import { secretIn } from '../json/secret-references';
import { Icon } from '../ui/icons';
import { Written } from '../ui/written-text';
import { EntryTable } from './entry-table';
import { titleOf } from './field-frame';
import type { KindOfFieldProps } from './field-props';
import type { Rules } from './field-rules';
import { innerRules, kindsIn, schemaIn, rulesForValue } from './field-rules';
import { firstValue } from './first-value';
import { useErrorAt, useForm } from './form-context';
import { ItemFields } from './item-fields';
import { KindChoice } from './kind-choice';
import { EmptyButton } from './nothing-field';
import { RemoveButton } from './remove-button';
import type { ValueKind } from './value-kinds';
import { kindsToChoose } from './value-kinds';

const atOnce = 200;

/** The possible initial values of a new item. */
export function nextItems(rules: Rules, items: readonly Placed[]): readonly ValueKind[] {
  const own = innerRules(rules, items.length, [null]);
  const last = items.at(-1);
  // Without a schema, assume that it resembles the last item.
  const isOpen = kindsIn(rulesForValue(own, undefined)).length === 0 && !own?.schema;
  return isOpen && last ? [{ label: '', first: emptyLike(last) }] : kindsToChoose(own);
}

/** A value with the same fields, all empty. */
function emptyLike(value: Placed): string {
  const kind = kindOf(value);
  if (kind !== 'object') return firstValue(undefined, { kind, isForm: true });
  const members = membersOf(value).map((member) => `${JSON.stringify(member.name)}:${emptyLike(member)}`);
  return `{${members.join(',')}}`;
}

/** Whether the list contains objects, and so is shown as a table. */
export const hasEntries = (list: Placed): boolean =>
  itemsOf(list).some((item) => kindOf(item) === 'object' && secretIn(item) === undefined);

export function ListFields({ path, label, placed, rules, isRemovable, kinds }: KindOfFieldProps) {
  const { edit, isReadOnly, added } = useForm();
  const [shown, setShown] = useState(atOnce);
  const error = useErrorAt(path);
  const items = itemsOf(placed);
  const name = titleOf(rules) ?? label;
  const { description } = schemaIn(rules);
  const add = (first: string, isChosen: boolean): void => {
    const place = [...path, items.length];
    added.pointer = pointerOf(place);
    added.untyped = isChosen || items.some((item) => kindOf(item) === 'string') ? undefined : added.pointer;
    setShown(Math.max(shown, items.length + 1));
    edit((text) => insertItem(text, place, first));
  };
  const Items = hasEntries(placed) ? EntryTable : ItemFields;
  return (
    <fieldset className="list">
      <legend>
        <Written>{name}</Written>
        {name !== label && typeof path.at(-1) === 'string' && <Written isCode>{label}</Written>}
        <span className="count">{items.length}</span>
        {kinds.includes('null') && <EmptyButton path={path} label={name} />}
        {isRemovable && <RemoveButton label={name} onRemove={() => edit((text) => removeValue(text, path))} />}
      </legend>
      {typeof description === 'string' && (
        <p>
          <Written>{description}</Written>
        </p>
      )}
      <Items path={path} name={name} items={items} rules={rules} value={valueOf(placed)} shown={shown} />
      {items.length > shown && (
        <button type="button" onClick={() => setShown(shown + atOnce)}>
          Show {Math.min(atOnce, items.length - shown)} more
        </button>
      )}
      {error && (
        <p className="error">
          <Written>{error}</Written>
        </p>
      )}
      {!isReadOnly && (
        <KindChoice kinds={() => nextItems(rules, items)} onChoose={add}>
          <Icon name="add" size={15} />
          <span>
            Add to <Written>{name}</Written>
          </span>
        </KindChoice>
      )}
    </fieldset>
  );
}

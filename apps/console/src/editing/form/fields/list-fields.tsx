import { useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { insertItem, removeValue } from '../../../json/json-edits';
import { fieldsOf, itemsOf, type JsonNode, kindOf, valueOf } from '../../../json/json-tree';
import { resolvesToString } from '../../../json/secret-references';
import { Icon } from '../../../ui/icons';
import { UserText } from '../../../ui/user-text';
import { EntryTable } from '../entries/entry-table';
import { titleOf } from './field-frame';
import { FieldGroup } from './field-group';
import type { TypedFieldProps } from './field-props';
import { childSubschema, keywordsOf, type Subschema } from '../../schema/subschema';
import { initialValue } from '../../schema/initial-value';
import { useErrorAt, useForm } from '../form-context';
import { ItemFields } from './item-fields';
import { KindChoice } from './kind-choice';
import { ClearButton } from './null-field';
import { RemoveButton } from './remove-button';
import { kindsToChoose, type ValueKind } from '../../schema/value-kinds';

const pageSize = 200;

/** The possible initial values of a new item. */
export function newItemKinds(subschema: Subschema, items: readonly JsonNode[]): readonly ValueKind[] {
  const placeholderList = [null];
  const itemSchema = childSubschema(subschema, items.length, placeholderList);
  const last = items.at(-1);
  // Without a schema, assume that the new item resembles the last item.
  if (last && !itemSchema?.schema) return [{ label: '', initial: emptyLike(last) }];
  return kindsToChoose(itemSchema);
}

/** A value with the same fields, all empty. */
function emptyLike(value: JsonNode): string {
  const kind = kindOf(value);
  if (kind !== 'object') return initialValue(undefined, { kind, isForm: true });
  const fields = fieldsOf(value).map((field) => `${JSON.stringify(field.name)}:${emptyLike(field)}`);
  return `{${fields.join(',')}}`;
}

/** Whether the list contains objects, and so is shown as a table. */
export const containsObjects = (list: JsonNode): boolean =>
  itemsOf(list).some((item) => kindOf(item) === 'object' && !resolvesToString(item));

export function ListFields({ path, label, json, subschema, isRemovable, kinds }: TypedFieldProps) {
  const { edit, isReadOnly, justAdded } = useForm();
  const [visibleCount, setVisibleCount] = useState(pageSize);
  const error = useErrorAt(path);
  const items = itemsOf(json);
  const name = titleOf(subschema) ?? label;
  const titleHidesFieldName = name !== label && typeof path.at(-1) === 'string';
  const { description } = keywordsOf(subschema);
  const add = (initial: string, isTypeChosen: boolean): void => {
    const itemPath = [...path, items.length];
    const isTypeKnown = isTypeChosen || items.some((item) => kindOf(item) === 'string');
    justAdded.pointer = pointerOf(itemPath);
    justAdded.untypedPointer = isTypeKnown ? undefined : justAdded.pointer;
    setVisibleCount(Math.max(visibleCount, items.length + 1));
    edit((text) => insertItem(text, itemPath, initial));
  };
  const Items = containsObjects(json) ? EntryTable : ItemFields;
  return (
    <FieldGroup
      {...{ path, json, description }}
      label={name}
      legend={
        <>
          <UserText isCode={!titleOf(subschema)}>{name}</UserText>
          {titleHidesFieldName && <UserText isCode>{label}</UserText>}
          <span className="count">{items.length}</span>
        </>
      }
      actions={
        <>
          {kinds.includes('null') && <ClearButton path={path} label={name} />}
          {isRemovable && <RemoveButton label={name} onRemove={() => edit((text) => removeValue(text, path))} />}
        </>
      }
    >
      <Items
        path={path}
        name={name}
        items={items}
        subschema={subschema}
        value={valueOf(json)}
        visibleCount={visibleCount}
      />
      <div className="group-foot">
        {items.length > visibleCount && (
          <button type="button" onClick={() => setVisibleCount(visibleCount + pageSize)}>
            Show {Math.min(pageSize, items.length - visibleCount)} more
          </button>
        )}
        {error && (
          <p className="error">
            <UserText>{error}</UserText>
          </p>
        )}
        {!isReadOnly && (
          <KindChoice kinds={() => newItemKinds(subschema, items)} onChoose={add}>
            <Icon name="add" size={15} />
            <span>
              Add to <UserText>{name}</UserText>
            </span>
          </KindChoice>
        )}
      </div>
    </FieldGroup>
  );
}

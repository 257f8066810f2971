import { useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { setValue } from '../../../json/json-edits';
import type { Kind, Path } from '../../../json/json-tree';
import { Icon } from '../../../ui/icons';
import type { Subschema } from '../../schema/subschema';
import { childSubschema, declaredKinds, keywordsOf, subschemaForValue } from '../../schema/subschema';
import { initialValue } from '../../schema/initial-value';
import { useForm } from '../form-context';
import { kindNames } from '../../schema/value-kinds';

interface NewFieldProps {
  readonly path: Path;
  readonly subschema: Subschema;
  readonly existingNames: readonly string[];
}

/** Adds a field that the schema does not define, if it allows additional properties. */
export function NewField({ path, subschema, existingNames }: NewFieldProps) {
  const { edit, isReadOnly, justAdded } = useForm();
  const [name, setName] = useState<string>();
  const [kind, setKind] = useState<Kind>();
  const { additionalProperties, unevaluatedProperties, patternProperties } = keywordsOf(subschema);
  const forbidsAdditionalFields = (additionalProperties ?? unevaluatedProperties) === false && !patternProperties;
  if (isReadOnly || forbidsAdditionalFields) return null;
  if (name === undefined)
    return (
      <button type="button" className="add" onClick={() => setName('')}>
        <Icon name="add" size={15} /> Add field
      </button>
    );
  const fieldSchema = name === '' ? undefined : childSubschema(subschema, name, { [name]: null });
  const allowed = declaredKinds(subschemaForValue(fieldSchema, undefined));
  const isDuplicate = existingNames.includes(name);
  const add = (): void => {
    if (name === '' || isDuplicate) return;
    const fieldPath = [...path, name];
    justAdded.pointer = pointerOf(fieldPath);
    justAdded.untypedPointer = kind === undefined ? justAdded.pointer : undefined;
    const initial = initialValue(fieldSchema, { kind: allowed.length > 0 ? undefined : kind, isForm: true });
    edit((text) => setValue(text, fieldPath, initial));
    setName(undefined);
    setKind(undefined);
  };
  return (
    <div className="new-member" role="group" aria-label="New field">
      <input
        aria-label="Field name"
        placeholder="Name"
        autoFocus
        value={name}
        onChange={({ currentTarget }) => setName(currentTarget.value)}
        onKeyDown={({ key }) => (key === 'Enter' ? add() : key === 'Escape' && setName(undefined))}
      />
      {allowed.length === 0 && (
        <select
          aria-label="Field type"
          value={kind ?? ''}
          onChange={({ currentTarget }) => setKind((currentTarget.value || undefined) as Kind | undefined)}
        >
          <option value="">Auto-detect</option>
          {Object.entries(kindNames).map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      )}
      <button type="button" onClick={add} disabled={name === '' || isDuplicate}>
        Add
      </button>
      <button type="button" onClick={() => setName(undefined)}>
        Cancel
      </button>
      {isDuplicate && <span className="error">A field with this name already exists.</span>}
    </div>
  );
}

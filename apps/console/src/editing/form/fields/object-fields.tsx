import { useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { removeValue, setValue } from '../../../json/json-edits';
import { fieldOf, fieldsOf, type JsonNode, type Kind, type Path, valueOf } from '../../../json/json-tree';
import { Icon } from '../../../ui/icons';
import { UserText } from '../../../ui/user-text';
import type { TypedFieldProps } from './field-props';
import { annotatedNames, useAnnotations } from '../annotations';
import { FieldGroup } from './field-group';
import { FieldMarks } from './field-marks';
import { AbsentField, requiredHint, titleOf } from './field-frame';
import { childSubschema, declaredKinds, keywordsOf, type Subschema, subschemaForValue } from '../../schema/subschema';
import { isBlankNumber, initialValue } from '../../schema/initial-value';
import { useErrorAt, useForm, useIncompleteInput } from '../form-context';
import { KindChoice } from './kind-choice';
import { ClearButton } from './null-field';
import { RemoveButton } from './remove-button';
import { kindsToChoose, kindNames } from '../../schema/value-kinds';

/** How many fields are rendered per page. */
const pageSize = 600;

/** Placeholder value for a field that is not in the text yet. */
const placeholder: JsonNode = { node: { type: 'string', value: '', offset: 0, length: 2 }, source: '""' };

/** A new flag is on for no users until an ID or a percentage is added. */
const newFlag = '{"$flag":{"enabled":true,"allow":[],"percent":0}}';

/** Renders the fields of an object, starting with those the schema defines, in schema order. */
export function ObjectFields({ path, label, json, subschema, isRemovable, kinds }: TypedFieldProps) {
  const [visibleCount, setVisibleCount] = useState(pageSize);
  const { Field, edit, isReadOnly } = useForm();
  /** Number fields that the user has added but not filled in yet. */
  const [pendingNumbers, setPendingNumbers] = useState<ReadonlySet<string>>(new Set());
  const { properties, required, description } = keywordsOf(subschema);
  const schemaFields = Object.keys(typeof properties === 'object' && properties !== null ? properties : {});
  const schemaNames = new Set(schemaFields);
  const isRequired = (name: string): boolean => Array.isArray(required) && required.includes(name);
  const value = valueOf(json);
  const title = titleOf(subschema);
  if ([...pendingNumbers].some((name) => fieldOf(json, name)))
    setPendingNumbers(new Set([...pendingNumbers].filter((name) => !fieldOf(json, name))));
  /** Whether a number that is not in the text gets an empty input. */
  const awaitsInput = (name: string): boolean =>
    pendingNumbers.has(name) ||
    (!isReadOnly && isRequired(name) && isBlankNumber(childSubschema(subschema, name, value)));
  const renderedNames = [
    ...schemaFields.filter((name) => fieldOf(json, name) ?? awaitsInput(name)),
    ...fieldsOf(json)
      .map(({ name }) => name)
      .filter((name) => !schemaNames.has(name)),
  ];
  const rendered = new Set(renderedNames);
  const annotations = useAnnotations(path);
  // These fields are not in the draft, but are published, requested, or set in another environment.
  const absentNames = annotations ? annotatedNames(annotations, path).filter((name) => !rendered.has(name)) : [];
  const rowNames = [...renderedNames, ...absentNames];
  const error = useErrorAt(
    path,
    renderedNames.filter((name) => !fieldOf(json, name)),
  );
  const fields = rowNames.slice(0, visibleCount).map((name) => {
    if (!rendered.has(name)) return <AbsentField key={name} path={[...path, name]} label={name} />;
    const field = fieldOf(json, name);
    const hintIfMissing = isRequired(name) ? requiredHint : 'not set yet';
    return (
      <Field
        key={name}
        path={[...path, name]}
        label={name}
        json={field ?? placeholder}
        subschema={childSubschema(subschema, name, value)}
        missingHint={field ? undefined : hintIfMissing}
        isRemovable={field !== undefined && !isRequired(name)}
      />
    );
  });
  const footer = (
    <div className="group-foot">
      {rowNames.length > visibleCount && (
        <button type="button" onClick={() => setVisibleCount(visibleCount + pageSize)}>
          Show {Math.min(pageSize, rowNames.length - visibleCount)} more
        </button>
      )}
      {error && (
        <p className="error">
          <UserText>{error}</UserText>
        </p>
      )}
      <UnsetFields
        path={path}
        subschema={subschema}
        names={schemaFields.filter((name) => !rendered.has(name))}
        onAddNumber={(name) => setPendingNumbers(new Set([...pendingNumbers, name]))}
      />
      <NewField path={path} subschema={subschema} existingNames={renderedNames} />
    </div>
  );
  if (path.length === 0)
    return (
      <>
        <FieldMarks {...{ path, json }} label="the whole config" isGroup />
        {fields}
        {footer}
      </>
    );
  return (
    <FieldGroup
      {...{ path, json, description }}
      label={title ?? label}
      isGroup
      legend={<Legend path={path} label={label} title={title} />}
      actions={
        <>
          {kinds.includes('null') && <ClearButton path={path} label={title ?? label} />}
          {isRemovable && (
            <RemoveButton label={title ?? label} onRemove={() => edit((text) => removeValue(text, path))} />
          )}
        </>
      }
    >
      {fields}
      {footer}
    </FieldGroup>
  );
}

function Legend({ path, label, title }: Pick<TypedFieldProps, 'path' | 'label'> & { readonly title?: string }) {
  const lastStep = path.at(-1);
  return (
    <>
      <UserText isCode={!title}>{title ?? label}</UserText>
      {/* Objects may share a title, so also show the field name or list position. */}
      {title && typeof lastStep === 'number' && <span className="count">{lastStep + 1}</span>}
      {title && title !== label && typeof lastStep === 'string' && <UserText isCode>{label}</UserText>}
    </>
  );
}

interface UnsetFieldsProps extends Pick<TypedFieldProps, 'path' | 'subschema'> {
  readonly names: readonly string[];
  /** Shows an empty input for a number with no suggested value. */
  readonly onAddNumber: (name: string) => void;
}

/** Fields that the schema defines but the text lacks. They are never added automatically. */
function UnsetFields({ path, subschema, names, onAddNumber }: UnsetFieldsProps) {
  const { edit, isReadOnly, justAdded } = useForm();
  const { required } = keywordsOf(subschema);
  if (names.length === 0 || isReadOnly) return null;
  const add = (name: string, initial: string, isTypeChosen: boolean): void => {
    const fieldPath = [...path, name];
    justAdded.pointer = pointerOf(fieldPath);
    justAdded.untypedPointer = isTypeChosen ? undefined : justAdded.pointer;
    if (isBlankNumber(childSubschema(subschema, name, {}))) onAddNumber(name);
    else edit((text) => setValue(text, fieldPath, initial));
  };
  return (
    <div className="absent">
      <span>Not set:</span>
      {names.map((name) => {
        const fieldSchema = childSubschema(subschema, name, {});
        const { description } = keywordsOf(fieldSchema);
        const isRequired = Array.isArray(required) && required.includes(name);
        return (
          <KindChoice
            key={name}
            label={`Add ${titleOf(fieldSchema) ?? name}`}
            title={typeof description === 'string' ? description : undefined}
            kinds={() => kindsToChoose(fieldSchema)}
            onChoose={(initial, isTypeChosen) => add(name, initial, isTypeChosen)}
          >
            <Icon name="add" size={14} />
            <UserText>{titleOf(fieldSchema) ?? name}</UserText>
            {isRequired && <span className="error">{requiredHint}</span>}
          </KindChoice>
        );
      })}
    </div>
  );
}

interface NewFieldProps {
  readonly path: Path;
  readonly subschema: Subschema;
  readonly existingNames: readonly string[];
}

/** Adds a field that the schema does not define, if it allows additional properties. */
function NewField({ path, subschema, existingNames }: NewFieldProps) {
  const { edit, isReadOnly, justAdded } = useForm();
  const [name, setName] = useState<string>();
  const [kind, setKind] = useState<Kind | 'flag'>();
  useIncompleteInput(`the new field ${name}`, Boolean(name));
  const { additionalProperties, unevaluatedProperties, patternProperties } = keywordsOf(subschema);
  const forbidsAdditionalFields = (additionalProperties ?? unevaluatedProperties) === false && !patternProperties;
  if (isReadOnly) return null;
  if (forbidsAdditionalFields)
    return path.length === 0 && <span className="hint">For another field or flag, add it to the schema first.</span>;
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
    const chosenKind = allowed.length > 0 ? undefined : kind;
    const initial = chosenKind === 'flag' ? newFlag : initialValue(fieldSchema, { kind: chosenKind, isForm: true });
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
          onChange={({ currentTarget }) => setKind((currentTarget.value || undefined) as Kind | 'flag' | undefined)}
        >
          <option value="">Auto-detect</option>
          {Object.entries({ ...kindNames, flag: 'Flag' }).map(([value, label]) => (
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

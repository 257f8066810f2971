import { formatOfFileName, hasTemplateConstructs, pointerOf } from '@config-guardian/values';
import { memo, useState } from 'react';
import { setValue } from '../../../json/json-edits';
import { type Kind, type JsonNode, kindOf, textOf, valueOf, compact, parseJson } from '../../../json/json-tree';
import { referencedSecret, templateIn } from '../../../json/secret-references';
import { type TextValue, textValueJson } from '../../../json/text-values';
import { useIsPlainData } from '../../../ui/plain-data-context';
import { useProjectSecrets } from '../../secret-inputs/secrets-context';
import { CodeField } from './code-field';
import type { FieldProps } from './field-props';
import { editableFlagIn, FlagField, MalformedFlagWarning } from './flag-field';
import { useForm, useIncompleteInput } from '../form-context';
import { inferableKinds } from '../../schema/inferred-type';
import { ListFields } from './list-fields';
import { NullField } from './null-field';
import { ObjectFields } from './object-fields';
import { longTextLength, NumberField, SwitchField, TextField } from './scalar-fields';
import { SecretField } from '../secrets/secret-field';
import {
  type Choice,
  choicesIn,
  declaredKinds,
  followReference,
  isNullable,
  keywordsOf,
  requiresNumber,
  type Subschema,
  subschemaForValue,
} from '../../schema/subschema';
import { FieldFrame, titleOf } from './field-frame';

/** Whether the schema marks the value as sensitive. */
const isConfidential = (subschema: Subschema): boolean =>
  [subschema, followReference(subschema), subschemaForValue(subschema, '')].some((each) => {
    const { writeOnly, format } = keywordsOf(each);
    return writeOnly === true || format === 'password';
  });

/** The control for a value: an input for its type, a dropdown, or a raw JSON editor. */
export type Control = Kind | 'choice' | 'json';

export function controlFor(json: JsonNode, subschema: Subschema): Control {
  if (choicesIn(subschema)) return 'choice';
  const kind = kindOf(json);
  // An incomplete number is stored as a string while the user types.
  if (kind === 'string' && requiresNumber(subschema)) return 'number';
  const kinds = declaredKinds(subschemaForValue(subschema, valueOf(json)));
  return kinds.length > 0 && !kinds.includes(kind) ? 'json' : kind;
}

/** Whether the control can display a value of this type. */
function canDisplay(control: Control, kind: Kind): boolean {
  return control === 'json' || control === kind || (control === 'number' && kind === 'string');
}

/** Renders the control for one value, based on its type and schema. */
export const Field = memo(function Field(props: FieldProps) {
  const { path, json, subschema } = props;
  const { control, focusedControl, infersType, onTypeChosen, onFocusChange } = useControl(props);
  const { edit, configKey = '' } = useForm();
  const projectSecrets = useProjectSecrets();
  const secret = projectSecrets?.resolvesReferences ? referencedSecret(json) : undefined;
  const template = useIsPlainData() ? undefined : templateIn(json);
  const text = template ?? (control === 'string' && kindOf(json) === 'string' ? String(json.node.value) : undefined);
  /**
   * The server would store a new template without placeholders as an object. The value therefore stays a string, with
   * the switch on, until the user adds one.
   */
  const [awaitsPlaceholder, setAwaitsPlaceholder] = useState(false);
  const isTemplate = template !== undefined || (awaitsPlaceholder && !hasTemplateConstructs(text ?? ''));
  const onTextChange = (next: TextValue): void => {
    const isStorable = hasTemplateConstructs(next.text);
    setAwaitsPlaceholder(next.isTemplate && !isStorable);
    edit((source) => setValue(source, path, textValueJson({ ...next, isTemplate: next.isTemplate && isStorable })));
  };
  // A config that is one string gets the code editor if it looks like a file. Length counts only without the focus.
  const isTextConfig =
    path.length === 0 &&
    text !== undefined &&
    (isTemplate ||
      /[\r\n]/.test(text) ||
      formatOfFileName(configKey) === 'text' ||
      (text.length > longTextLength && !focusedControl));
  // Never switch back to an input, because swapping the element would lose the cursor.
  const [wasTextConfig, setWasTextConfig] = useState(false);
  if (isTextConfig && !wasTextConfig) setWasTextConfig(true);
  if (text !== undefined && (isTemplate || wasTextConfig))
    return (
      <CodeField
        {...props}
        subschema={subschemaForValue(subschema, '')}
        value={{ text, isTemplate }}
        onTextChange={onTextChange}
        takesFocus={focusedControl !== undefined}
      />
    );
  if (projectSecrets && secret !== undefined)
    return (
      <SecretField
        {...props}
        projectSecrets={projectSecrets}
        name={secret}
        subschema={subschemaForValue(subschema, '')}
      />
    );
  if (control === 'choice')
    return <ChoiceField {...props} subschema={followReference(subschema)} choices={choicesIn(subschema) ?? []} />;
  const flag = control === 'object' ? editableFlagIn(json) : undefined;
  if (flag) return <FlagField {...props} flag={flag} />;
  const fieldProps = {
    ...props,
    subschema: subschemaForValue(subschema, valueOf(json)),
    fullSubschema: subschema,
    onFocusChange,
  };
  const kinds: readonly Kind[] = isNullable(subschema)
    ? [...declaredKinds(fieldProps.subschema), 'null']
    : declaredKinds(fieldProps.subschema);
  switch (control) {
    case 'json':
      return <RawJsonField {...fieldProps} />;
    case 'object':
      return (
        <>
          <MalformedFlagWarning json={json} label={props.label} />
          <ObjectFields {...fieldProps} kinds={kinds} />
        </>
      );
    case 'array':
      return <ListFields {...fieldProps} kinds={kinds} />;
    case 'string':
      return (
        <TextField
          {...fieldProps}
          kinds={kinds}
          isConfidential={isConfidential(subschema)}
          infersType={infersType}
          onTypeChosen={onTypeChosen}
          onTextChange={onTextChange}
        />
      );
    case 'number':
      return <NumberField {...fieldProps} kinds={kinds} isNumberRequired={requiresNumber(subschema)} />;
    case 'boolean':
      return <SwitchField {...fieldProps} kinds={kinds} />;
    case 'null':
      return <NullField {...fieldProps} kinds={kinds} />;
    default:
      return control satisfies never;
  }
}, arePropsEqual);

/** Chooses a field's control. `bestControl` fits the current value, but focus and type inference can overrule it. */
function useControl({ path, json, subschema }: FieldProps) {
  /** Keep the same control while it has focus, because swapping it would lose keystrokes. */
  const [focusedControl, setFocusedControl] = useState<Control>();
  const bestControl = controlFor(json, subschema);
  const { justAdded, isNew = false } = useForm();
  /**
   * A new, empty value is a text input that infers its type from what the user types. An existing value keeps its type.
   */
  const [infersType, setInfersType] = useState(() => {
    if (textOf(json) !== '""') return false;
    const isJustAdded = justAdded.pointer === pointerOf(path);
    const hasNoTypeYet = isJustAdded ? justAdded.untypedPointer === justAdded.pointer : isNew;
    return hasNoTypeYet && !isConfidential(subschema) && inferableKinds(subschema).length > 0;
  });
  const isInferred = infersType && (bestControl === 'number' || bestControl === 'boolean');
  const stableControl = focusedControl && canDisplay(focusedControl, kindOf(json)) ? focusedControl : bestControl;
  const control = isInferred ? 'string' : stableControl;
  const onTypeChosen = (): void => {
    setInfersType(false);
    setFocusedControl(undefined);
  };
  const onFocusChange = (isFocused: boolean): void => setFocusedControl(isFocused ? control : undefined);
  return { control, focusedControl, infersType, onTypeChosen, onFocusChange };
}

/** Skips re-rendering unchanged fields, which is most of them after a keystroke. */
function arePropsEqual(before: FieldProps, after: FieldProps): boolean {
  return (
    before.subschema === after.subschema &&
    before.label === after.label &&
    before.isRemovable === after.isRemovable &&
    before.missingHint === after.missingHint &&
    pointerOf(before.path) === pointerOf(after.path) &&
    textOf(before.json) === textOf(after.json)
  );
}

/** A dropdown of allowed values. A current value that is not in the list stays visible until the user picks another. */
function ChoiceField({ choices, ...props }: FieldProps & { readonly choices: readonly Choice[] }) {
  const { path, json } = props;
  const { edit, isReadOnly } = useForm();
  // Normalize, because JSON can escape the same string in several ways.
  const current = kindOf(json) === 'string' ? JSON.stringify(json.node.value) : compact(textOf(json));
  const isListed = choices.some(({ text }) => text === current);
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <>
          <select
            {...attributes}
            disabled={isReadOnly}
            value={current}
            onChange={({ currentTarget }) => edit((text) => setValue(text, path, currentTarget.value))}
          >
            {!isListed && <option value={current}>{current}</option>}
            {choices.map(({ text, label }) => (
              <option key={text} value={text}>
                {text === 'null' ? 'not set' : label}
              </option>
            ))}
          </select>
        </>
      )}
    </FieldFrame>
  );
}

/** Edits a value as raw JSON when no other control fits. The value does not change until the input is valid. */
function RawJsonField(props: FieldProps) {
  const { path, json } = props;
  const { edit, isReadOnly } = useForm();
  const current = textOf(json);
  const [pending, setPending] = useState<{ readonly typedText: string; readonly baseValue: string }>();
  // An external change to the value, such as an undo, discards the typed text.
  const typedText = pending?.baseValue === compact(current) ? pending.typedText : undefined;
  const syntaxError = typedText === undefined ? undefined : parseJson(typedText).syntaxErrors[0];
  useIncompleteInput(titleOf(props.subschema) ?? props.label, syntaxError !== undefined);
  const change = (next: string): void => {
    const isJson = parseJson(next).root !== undefined;
    setPending({ typedText: next, baseValue: compact(isJson ? next : current) });
    if (isJson) edit((text) => setValue(text, path, next.trim()));
  };
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <span className="tall">
          <textarea
            {...attributes}
            className="code"
            spellCheck={false}
            readOnly={isReadOnly}
            rows={Math.min(12, (typedText ?? current).split('\n').length + 1)}
            value={typedText ?? current}
            onBlur={() => !syntaxError && setPending(undefined)}
            onChange={({ currentTarget }) => change(currentTarget.value)}
          />
          {syntaxError && (
            <span role="alert" className="error">
              {syntaxError.message}. The value is unchanged until this is valid JSON.
            </span>
          )}
        </span>
      )}
    </FieldFrame>
  );
}

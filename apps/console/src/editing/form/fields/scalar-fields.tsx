import { type ChangeEvent, type ClipboardEvent, lazy, Suspense, useEffect, useRef, useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { applyEditorEdits, editBetween, toEditorText } from '../../document/exact-text';
import { setValue } from '../../../json/json-edits';
import { kindOf, textOf } from '../../../json/json-tree';
import type { TextProps, TypedFieldProps } from './field-props';
import { FieldFrame, titleOf } from './field-frame';
import { keywordsOf } from '../../schema/subschema';
import { useForm, useIncompleteInput } from '../form-context';
import { inferableKinds, parseLiteral } from '../../schema/inferred-type';
import { ClearButton } from './null-field';
import { TemplateSwitch } from '../secrets/template-controls';
import { kindNames } from '../../schema/value-kinds';
import { referenceTo } from '../../../json/secret-references';
import { useProjectSecrets } from '../../secret-inputs/secrets-context';
import { Icon } from '../../../ui/icons';
import '../../secret-inputs/secrets.css';

const jsonNumber = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** Strings longer than this get a textarea. */
export const longTextLength = 80;

/** Focuses a field that was just added, and selects its initial value so that typing replaces it. */
export function useFocusWhenAdded<Control extends HTMLElement>({ path }: Pick<TypedFieldProps, 'path'>) {
  const control = useRef<Control>(null);
  const { justAdded } = useForm();
  useEffect(() => {
    if (justAdded.pointer !== pointerOf(path)) return;
    justAdded.pointer = undefined;
    justAdded.untypedPointer = undefined;
    control.current?.focus();
    if (control.current instanceof HTMLInputElement) control.current.select();
    // oxlint-disable-next-line react/exhaustive-deps -- Only a newly mounted field takes the focus.
  }, []);
  return control;
}

interface TextFieldProps extends TypedFieldProps, TextProps {
  /** Whether input such as `false` or `3000` is stored as a boolean or a number. */
  readonly infersType: boolean;
  readonly onTypeChosen: () => void;
}

export function TextField({ infersType, onTypeChosen, ...props }: TextFieldProps) {
  const { path, label, json, subschema, fullSubschema, kinds } = props;
  const { edit, isReadOnly } = useForm();
  const kind = kindOf(json);
  const otherKinds = inferableKinds(fullSubschema);
  /** Keeps the spelling of an inferred value, so that `True` can be continued to `True story`. */
  const [typedText, setTypedText] = useState('');
  const spelling = parseLiteral(typedText, otherKinds)?.json === textOf(json) ? typedText : textOf(json);
  const value = kind === 'string' ? String(json.node.value) : spelling;
  const literal = parseLiteral(value, otherKinds);
  const change = (next: string): void => {
    const inferred = infersType ? parseLiteral(next, otherKinds) : undefined;
    setTypedText(next);
    edit((text) => setValue(text, path, inferred?.json ?? JSON.stringify(next)));
  };
  const control = useFocusWhenAdded<HTMLInputElement & HTMLTextAreaElement>(props);
  const hasLines = /[\r\n]/.test(value);
  // Never switch back to a single-line input, because swapping the element would lose the cursor.
  const [isLong, setIsLong] = useState(value.length > longTextLength || Number(keywordsOf(subschema).maxLength) > 500);
  if (hasLines && !isLong) setIsLong(true);
  // Browsers convert all line breaks to `\n`, so only the edited range is written back.
  const shownText = toEditorText(value).replaceAll('\r', '\n');
  /** The cursor position to restore in the textarea after a multi-line paste. */
  const [caret, setCaret] = useState<number>();
  useEffect(() => {
    if (caret === undefined) return;
    control.current?.focus();
    control.current?.setSelectionRange(caret, caret);
  }, [caret, control]);
  /** A single-line input would strip pasted line breaks, e.g. those of a certificate. */
  const paste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const pasted = event.clipboardData.getData('text/plain').replaceAll('\r\n', '\n');
    if (isReadOnly || !pasted.trim().includes('\n')) return;
    event.preventDefault();
    const { selectionStart, selectionEnd } = event.currentTarget;
    const before = value.slice(0, selectionStart ?? 0) + pasted;
    const after = value.slice(selectionEnd ?? value.length);
    edit((text) => setValue(text, path, JSON.stringify(before + after)));
    setCaret(before.length);
  };
  const sharedProps = {
    dir: 'auto',
    spellCheck: false,
    autoComplete: 'off',
    readOnly: isReadOnly,
    value: shownText,
    onChange: ({ currentTarget }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) =>
      change(applyEditorEdits(value, [editBetween(shownText, currentTarget.value)])),
  };
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <>
          {isLong ? (
            <textarea {...attributes} {...sharedProps} ref={control} />
          ) : (
            <input {...attributes} {...sharedProps} ref={control} onPaste={paste} />
          )}
          {literal && !isReadOnly && (
            <select
              className="type"
              aria-label={`Type of ${titleOf(subschema) ?? label}`}
              value={kind}
              onChange={({ currentTarget }) => {
                const json = currentTarget.value === 'string' ? JSON.stringify(value) : literal.json;
                onTypeChosen();
                edit((text) => setValue(text, path, json));
              }}
            >
              <option value="string">{kindNames.string}</option>
              <option value={literal.kind}>{kindNames[literal.kind]}</option>
            </select>
          )}
          {kind === 'string' && <MoveToSecretButton {...props} />}
          {kind === 'string' && <TemplateSwitch {...props} value={{ text: value, isTemplate: false }} isCompact />}
          {kinds.includes('null') && <ClearButton {...props} />}
        </>
      )}
    </FieldFrame>
  );
}

/**
 * Preserves the digits as typed. If the schema requires a number, incomplete input is stored as a string, so that it
 * cannot be published. Otherwise the previous value stays until the input is a number.
 */
export function NumberField({ isNumberRequired, ...props }: TypedFieldProps & { readonly isNumberRequired: boolean }) {
  const { path, json, kinds } = props;
  const { edit, isReadOnly } = useForm();
  const control = useFocusWhenAdded<HTMLInputElement>(props);
  const current = kindOf(json) === 'string' ? String(json.node.value) : textOf(json);
  const [incompleteInput, setIncompleteInput] = useState<{ readonly typedText: string; readonly baseValue: string }>();
  // An external change to the value, such as an undo, discards the typed text.
  const typedText = incompleteInput?.baseValue === current ? incompleteInput.typedText : undefined;
  useIncompleteInput(titleOf(props.subschema) ?? props.label, typedText !== undefined);
  const change = (input: string): void => {
    // Digits typed after a lone 0 replace it: 03000 is not a JSON number.
    const next = (typedText ?? current) === '0' ? input.replace(/^0(?=[\d-])/, '') : input;
    const isNumber = jsonNumber.test(next.trim());
    const shouldWrite = isNumber || isNumberRequired;
    setIncompleteInput(shouldWrite ? undefined : { typedText: next, baseValue: current });
    if (shouldWrite) edit((text) => setValue(text, path, isNumber ? next.trim() : JSON.stringify(next)));
  };
  return (
    <FieldFrame {...props} errorOverride={current === '' ? 'Enter a number' : undefined}>
      {(attributes) => (
        <>
          <input
            {...attributes}
            ref={control}
            className="number"
            inputMode="decimal"
            autoComplete="off"
            readOnly={isReadOnly}
            value={typedText ?? current}
            onChange={({ currentTarget }) => change(currentTarget.value)}
          />
          {typedText !== undefined && (
            <span role="alert" className="error">
              Not a number. The value is still {current}.
            </span>
          )}
          {kinds.includes('null') && <ClearButton {...props} />}
        </>
      )}
    </FieldFrame>
  );
}

export function SwitchField(props: TypedFieldProps) {
  const { path, json, kinds } = props;
  const { edit, isReadOnly } = useForm();
  const control = useFocusWhenAdded<HTMLInputElement>(props);
  const isOn = json.node.value === true;
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <>
          <input
            {...attributes}
            ref={control}
            type="checkbox"
            role="switch"
            disabled={isReadOnly}
            checked={isOn}
            onChange={({ currentTarget }) => edit((text) => setValue(text, path, String(currentTarget.checked)))}
          />
          <span aria-hidden="true">{isOn ? 'on' : 'off'}</span>
          {kinds.includes('null') && <ClearButton {...props} />}
        </>
      )}
    </FieldFrame>
  );
}

const MoveToSecret = lazy(async () => ({ default: (await import('../../secret-inputs/move-to-secret')).MoveToSecret }));

/** Offers to move a string to a secret. If the schema marks it as sensitive, also warns who can read it. */
function MoveToSecretButton({ path, label, json, subschema, isConfidential }: Omit<TypedFieldProps, 'kinds'>) {
  const projectSecrets = useProjectSecrets();
  const { edit, history, isReadOnly, justAdded } = useForm();
  const [isOpen, setIsOpen] = useState(false);
  if (!projectSecrets || isReadOnly) return null;
  const text = String(json.node.value);
  const setReference = (name: string): void => {
    justAdded.pointer = pointerOf(path);
    edit((source) => setValue(source, path, referenceTo(name)));
    // An undo would show the secret's value, and store it in the draft.
    history.clearHistory();
  };
  return (
    <>
      <button
        type="button"
        className={isConfidential ? undefined : 'quiet to-secret'}
        title="Move to secret"
        aria-label={`Move to secret: ${titleOf(subschema) ?? label}`}
        onClick={() => setIsOpen(true)}
      >
        <Icon name="secret" size={15} />
        {isConfidential && 'Move to secret'}
      </button>
      {isConfidential && text !== '' && (
        <span className="below-input hint">Anyone who can view this config can read this value.</span>
      )}
      {isOpen && (
        <Suspense>
          <MoveToSecret
            projectSecrets={projectSecrets}
            path={path}
            text={text}
            onMoved={setReference}
            onClose={() => setIsOpen(false)}
          />
        </Suspense>
      )}
    </>
  );
}

import {
  describeAudience,
  type Flag,
  hasOuterWhitespace,
  isPercent,
  parseStored,
  pointerOf,
  targetedFlagOf,
  trimOuterWhitespace,
} from '@config-guardian/values';
import { isFlagOn } from '../../../../../../libs/client/src/common/flag-rule';
import { useState } from 'react';
import { setValue } from '../../../json/json-edits';
import { fieldsOf, type JsonNode, kindOf, textOf } from '../../../json/json-tree';
import { UserText } from '../../../ui/user-text';
import { useForm, useIncompleteInput } from '../form-context';
import { FieldFrame } from './field-frame';
import type { FieldProps } from './field-props';
import './flag-field.css';

/** Returns a well-formed `$flag` object's flag, unless a list with one ID per line would split or drop an ID. */
export function editableFlagIn(json: JsonNode): Flag | undefined {
  if (kindOf(json) !== 'object' || fieldsOf(json)[0]?.name !== '$flag') return undefined;
  const flag = targetedFlagOf(parseStored(textOf(json)));
  const fitsOnLine = (id: string): boolean => parseIds(id)[0] === trimOuterWhitespace(id);
  return flag && [...flag.allow, ...flag.deny].every(fitsOnLine) ? flag : undefined;
}

/** The form shows such a flag as plain fields, whose `enabled` would look as if it were on. */
export function MalformedFlagWarning({ json, label }: Pick<FieldProps, 'json' | 'label'>) {
  const hasFlagField = fieldsOf(json).some(({ name }) => name === '$flag');
  if (!hasFlagField || targetedFlagOf(parseStored(textOf(json)))) return null;
  return (
    <p role="alert" className="flag-malformed">
      <UserText isCode>{label}</UserText> is malformed, so it is off for everyone. A flag needs enabled, and may have
      allow, deny and percent.
    </p>
  );
}

function parseIds(text: string): readonly string[] {
  const lines = text.split(/[\r\n]/).map(trimOuterWhitespace);
  return [...new Set(lines.filter((line) => line !== ''))];
}

export function FlagField({ flag, ...props }: FieldProps & { readonly flag: Flag }) {
  const { path } = props;
  const { edit, isReadOnly, configKey } = useForm();
  const change = (name: keyof Flag, value: unknown): void =>
    edit((text) => setValue(text, [...path, '$flag', name], JSON.stringify(value)));
  return (
    <FieldFrame {...props}>
      {(attributes) => (
        <div className="flag">
          <div className="flag-summary">
            <input
              {...attributes}
              type="checkbox"
              role="switch"
              disabled={isReadOnly}
              checked={flag.enabled}
              onChange={({ currentTarget }) => change('enabled', currentTarget.checked)}
            />
            <UserText>{`${flag.enabled ? 'on for' : 'off. When on:'} ${describeAudience(flag)}`}</UserText>
          </div>
          <IdsInput label="Always on for" ids={[...flag.allow]} onChange={(ids) => change('allow', ids)} />
          <IdsInput label="Always off for" ids={[...flag.deny]} onChange={(ids) => change('deny', ids)} />
          <PercentInput
            flagName={props.label}
            percent={flag.percent}
            onChange={(percent) => change('percent', percent)}
          />
          {configKey && <IdTester flag={flag} name={configKey + pointerOf(path)} />}
        </div>
      )}
    </FieldFrame>
  );
}

interface IdsInputProps {
  readonly label: string;
  readonly ids: readonly string[];
  readonly onChange: (ids: readonly string[]) => void;
}

function IdsInput({ label, ids, onChange }: IdsInputProps) {
  const { isReadOnly } = useForm();
  const [typedText, setTypedText] = useState('');
  const currentText = ids.join('\n');
  // An external change to the value, such as an undo, discards the typed text.
  const text = parseIds(typedText).join('\n') === currentText ? typedText : currentText;
  return (
    <div>
      <label>
        {label}
        <textarea
          rows={Math.min(8, text.split('\n').length + 1)}
          placeholder="One ID per line"
          spellCheck={false}
          autoCapitalize="off"
          readOnly={isReadOnly}
          value={text}
          onChange={({ currentTarget }) => {
            setTypedText(currentTarget.value);
            onChange(parseIds(currentTarget.value));
          }}
        />
      </label>
      {ids.some(hasOuterWhitespace) && (
        <span role="alert" className="error">
          An ID begins or ends with whitespace, so it does not match.{' '}
          {!isReadOnly && (
            <button type="button" className="link" onClick={() => onChange(parseIds(currentText))}>
              Remove the whitespace
            </button>
          )}
        </span>
      )}
    </div>
  );
}

function parsePercent(text: string): number | undefined {
  const percent = /^[\d.]+$/.test(text) ? Number(text) : undefined;
  return isPercent(percent) ? percent : undefined;
}

interface PercentInputProps {
  readonly flagName: string;
  readonly percent: number;
  readonly onChange: (next: number) => void;
}

function PercentInput({ flagName, percent, onChange }: PercentInputProps) {
  const { isReadOnly } = useForm();
  const [typed, setTyped] = useState<{ readonly text: string; readonly percent: number }>();
  const text = typed?.percent === percent ? typed.text : String(percent);
  const isInvalid = parsePercent(text) === undefined;
  useIncompleteInput(`the percent of ${flagName}`, isInvalid);
  const change = (input: string): void => {
    const next = parsePercent(input);
    setTyped({ text: input, percent: next ?? percent });
    if (next !== undefined) onChange(next);
  };
  return (
    <div>
      <label>
        Percent of users
        <input
          inputMode="decimal"
          aria-invalid={isInvalid}
          readOnly={isReadOnly}
          value={text}
          onChange={({ currentTarget }) => change(currentTarget.value)}
        />
      </label>
      {isInvalid && (
        <span role="alert" className="error">
          Enter 0 to 100, with at most two decimals.
        </span>
      )}
    </div>
  );
}

/** Evaluates the flag as it is in the form, including unpublished edits. */
function IdTester({ flag, name }: { readonly flag: Flag; readonly name: string }) {
  const [text, setText] = useState('');
  const id = trimOuterWhitespace(text);
  return (
    <div>
      <label>
        Test an ID
        <input
          spellCheck={false}
          autoCapitalize="off"
          value={text}
          onChange={({ currentTarget }) => setText(currentTarget.value)}
        />
      </label>
      <output>{id !== '' && (isFlagOn(flag, name, id) ? 'On for this ID' : 'Off for this ID')}</output>
    </div>
  );
}

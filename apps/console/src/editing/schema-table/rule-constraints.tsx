import { useForm } from '../form/form-context';
import { formatDescriptions } from '../schema/describe-constraints';
import { kindOf, fieldOf, parseJson } from '../../json/json-tree';
import { AllowedValues } from './allowed-values';
import { BufferedInput } from './buffered-input';
import { keywordText, numberTypeOf, type Rule } from './rule';
import { setKeyword, setNullable } from './rule-edits';

/** Converts the text of an input to the JSON value of a keyword, or returns an error message. */
type Parser = (text: string) => { readonly json: string } | { readonly error: string };

const parseText: Parser = (text) => ({ json: JSON.stringify(text) });
const parseNumber: Parser = (text) => {
  const { root } = parseJson(text);
  return root && kindOf(root) === 'number' ? { json: text.trim() } : { error: 'Enter a number' };
};
const parseCount: Parser = (text) => (/^\d+$/.test(text) ? parseNumber(text) : { error: 'Enter a whole number' });
const parsePattern: Parser = (text) => {
  try {
    return { json: JSON.stringify(new RegExp(text, 'u').source && text) };
  } catch {
    return { error: 'Invalid regular expression' };
  }
};

interface RuleConstraintsProps {
  readonly rule: Rule;
  /** The field name. */
  readonly name: string;
}

/** The inputs for a rule's constraints and annotations. */
export function RuleConstraints({ rule, name }: RuleConstraintsProps) {
  const { edit, isReadOnly } = useForm();
  const { kind, constraintsPath, constraints, path, json } = rule;
  const renderInput = (label: string, keyword: string, parse: Parser, isConstraint = true) => {
    const [targetPath, target] = isConstraint ? [constraintsPath, constraints] : [path, json];
    const onType = (text: string): string | undefined => {
      const parsed = text === '' ? undefined : parse(text);
      if (parsed && 'error' in parsed) return parsed.error;
      edit(setKeyword(targetPath, keyword, parsed?.json));
      return undefined;
    };
    return (
      <label key={keyword}>
        <span>{label}</span>
        <BufferedInput label={`${label}, ${name}`} value={keywordText(target, keyword)} onType={onType} />
      </label>
    );
  };
  const renderCheckbox = (label: string, isOn: boolean, change: (isOn: boolean) => void) => (
    <label key={label} className="tick">
      <input
        type="checkbox"
        disabled={isReadOnly}
        aria-label={`${label}, ${name}`}
        checked={isOn}
        onChange={({ currentTarget }) => change(currentTarget.checked)}
      />
      <span>{label}</span>
    </label>
  );
  const isOn = (keyword: string, value: boolean): boolean => fieldOf(constraints, keyword)?.node.value === value;
  const toggleAdditionalFields = (): void =>
    edit(
      setKeyword(constraintsPath, 'additionalProperties', isOn('additionalProperties', false) ? undefined : 'false'),
    );
  const isNumeric = kind === 'whole' || kind === 'number' || (kind === 'choice' && numberTypeOf(constraints));
  const hasDefault = isNumeric || kind === 'text' || kind === 'choice';
  return (
    <div className="rule-limits">
      {kind === 'text' && [
        renderInput('Minimum length', 'minLength', parseCount),
        renderInput('Maximum length', 'maxLength', parseCount),
        <FormatChoice key="format" rule={rule} name={name} />,
        renderInput('Pattern', 'pattern', parsePattern),
      ]}
      {(kind === 'whole' || kind === 'number') && [
        renderInput('Minimum', 'minimum', parseNumber),
        renderInput('Maximum', 'maximum', parseNumber),
      ]}
      {kind === 'choice' && <AllowedValues rule={rule} name={name} />}
      {kind === 'list' && [
        renderInput('Minimum items', 'minItems', parseCount),
        renderInput('Maximum items', 'maxItems', parseCount),
        renderCheckbox('Unique items', isOn('uniqueItems', true), (isSet) =>
          edit(setKeyword(constraintsPath, 'uniqueItems', isSet ? 'true' : undefined)),
        ),
      ]}
      {kind === 'group' &&
        additionalPropertiesKind(rule) !== 'object' &&
        renderCheckbox('Disallow additional fields', isOn('additionalProperties', false), toggleAdditionalFields)}
      {hasDefault && renderInput('Default', 'default', isNumeric ? parseNumber : parseText, false)}
      {renderInput('Form label', 'title', parseText, false)}
      {constraintsPath === path &&
        kind !== 'choice' &&
        fieldOf(constraints, 'type') &&
        renderCheckbox('Nullable', rule.isNullable, (isSet) => edit(setNullable(rule, isSet)))}
    </div>
  );
}

const additionalPropertiesKind = ({ constraints }: Rule) => {
  const additional = fieldOf(constraints, 'additionalProperties');
  return additional && kindOf(additional);
};

function FormatChoice({ rule: { constraintsPath, constraints }, name }: RuleConstraintsProps) {
  const { edit, isReadOnly } = useForm();
  const current = keywordText(constraints, 'format');
  const formats = Object.entries(formatDescriptions);
  return (
    <label>
      <span>Format</span>
      <select
        aria-label={`Format, ${name}`}
        disabled={isReadOnly}
        value={current}
        onChange={({ currentTarget: { value } }) =>
          edit(setKeyword(constraintsPath, 'format', value === '' ? undefined : JSON.stringify(value)))
        }
      >
        <option value="">any text</option>
        {formats.map(([format, description]) => (
          <option key={format} value={format}>
            {description}
          </option>
        ))}
        {current !== '' && !Object.hasOwn(formatDescriptions, current) && <option value={current}>{current}</option>}
      </select>
    </label>
  );
}

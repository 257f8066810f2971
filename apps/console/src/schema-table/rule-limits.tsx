import { useForm } from '../form/form-context';
import { formatsInWords } from '../form/plain-words';
import { kindOf, memberOf, parseJson } from '../json/json-tree';
import { HeldInput } from './held-input';
import type { Rule } from './rule';
import { limitIn } from './rule';
import { setChoices, setKeyword, setMayBeNothing } from './rule-edits';

type Reader = (text: string) => { readonly json: string } | { readonly error: string };

const asText: Reader = (text) => ({ json: JSON.stringify(text) });
const asNumber: Reader = (text) => {
  const { root } = parseJson(text);
  return root && kindOf(root) === 'number' ? { json: text.trim() } : { error: 'Enter a number' };
};
const asCount: Reader = (text) => (/^\d+$/.test(text) ? asNumber(text) : { error: 'Enter a whole number' });
const asPattern: Reader = (text) => {
  try {
    return { json: JSON.stringify(new RegExp(text, 'u').source && text) };
  } catch {
    return { error: 'Invalid regular expression' };
  }
};

interface RuleLimitsProps {
  readonly rule: Rule;
  /** The field name. */
  readonly name: string;
}

/** The inputs for a rule's constraints and annotations. */
export function RuleLimits({ rule, name }: RuleLimitsProps) {
  const { edit, isReadOnly } = useForm();
  const { kind, core, limits, path, placed } = rule;
  const field = (label: string, keyword: string, read: Reader, isOfValue = true) => {
    const [place, from] = isOfValue ? [core, limits] : [path, placed];
    const type = (text: string): string | undefined => {
      const found = text === '' ? undefined : read(text);
      if (found && 'error' in found) return found.error;
      edit(setKeyword(place, keyword, found?.json));
      return undefined;
    };
    return (
      <label key={keyword}>
        <span>{label}</span>
        <HeldInput label={`${label}, ${name}`} value={limitIn(from, keyword)} onType={type} />
      </label>
    );
  };
  const tick = (label: string, isOn: boolean, change: (isOn: boolean) => void) => (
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
  const isOn = (keyword: string, value: boolean): boolean => memberOf(limits, keyword)?.node.value === value;
  const closed = (): void =>
    edit(setKeyword(core, 'additionalProperties', isOn('additionalProperties', false) ? undefined : 'false'));
  return (
    <div className="rule-limits">
      {kind === 'text' && [
        field('Minimum length', 'minLength', asCount),
        field('Maximum length', 'maxLength', asCount),
        <FormatChoice key="format" rule={rule} name={name} />,
        field('Pattern', 'pattern', asPattern),
      ]}
      {(kind === 'whole' || kind === 'number') && [
        field('Minimum', 'minimum', asNumber),
        field('Maximum', 'maximum', asNumber),
      ]}
      {kind === 'choice' && <Choices rule={rule} name={name} />}
      {kind === 'list' && [
        field('Minimum items', 'minItems', asCount),
        field('Maximum items', 'maxItems', asCount),
        tick('Unique items', isOn('uniqueItems', true), (isSet) =>
          edit(setKeyword(core, 'uniqueItems', isSet ? 'true' : undefined)),
        ),
      ]}
      {kind === 'group' &&
        kindOfOthers(rule) !== 'object' &&
        tick('Disallow additional fields', isOn('additionalProperties', false), closed)}
      {(kind === 'text' || kind === 'choice') && field('Default', 'default', asText, false)}
      {(kind === 'whole' || kind === 'number') && field('Default', 'default', asNumber, false)}
      {field('Form label', 'title', asText, false)}
      {core === path &&
        memberOf(limits, 'type') &&
        tick('Nullable', rule.mayBeNothing, (isSet) => edit(setMayBeNothing(rule, isSet)))}
    </div>
  );
}

const kindOfOthers = ({ limits }: Rule) => {
  const others = memberOf(limits, 'additionalProperties');
  return others && kindOf(others);
};

function FormatChoice({ rule: { core, limits }, name }: RuleLimitsProps) {
  const { edit, isReadOnly } = useForm();
  const present = limitIn(limits, 'format');
  const known = Object.entries(formatsInWords);
  return (
    <label>
      <span>Format</span>
      <select
        aria-label={`Format, ${name}`}
        disabled={isReadOnly}
        value={present}
        onChange={({ currentTarget: { value } }) =>
          edit(setKeyword(core, 'format', value === '' ? undefined : JSON.stringify(value)))
        }
      >
        <option value="">any text</option>
        {known.map(([format, words]) => (
          <option key={format} value={format}>
            {words}
          </option>
        ))}
        {present !== '' && !Object.hasOwn(formatsInWords, present) && <option value={present}>{present}</option>}
      </select>
    </label>
  );
}

function Choices({ rule: { core, limits }, name }: RuleLimitsProps) {
  const { edit, isReadOnly } = useForm();
  const list = memberOf(limits, 'enum');
  const values = (list?.node.children ?? []).map(({ value }) => String(value));
  return (
    <label>
      <span>Allowed values, one per line</span>
      <textarea
        aria-label={`Allowed values, ${name}`}
        readOnly={isReadOnly}
        spellCheck={false}
        rows={Math.min(8, values.length + 1)}
        value={values.join('\n')}
        onChange={({ currentTarget }) => edit(setChoices(core, currentTarget.value.split('\n')))}
      />
    </label>
  );
}

import { useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { removeValue, setValue } from '../json/json-edits';
import type { Placed } from '../json/json-tree';
import { memberOf, membersOf, valueOf } from '../json/json-tree';
import { Icon } from '../ui/icons';
import { Written } from '../ui/written-text';
import type { KindOfFieldProps } from './field-props';
import { needed, titleOf } from './field-frame';
import { innerRules, schemaIn } from './field-rules';
import { isOpenNumber } from './first-value';
import { useErrorAt, useForm } from './form-context';
import { KindChoice } from './kind-choice';
import { NewMember } from './new-member';
import { EmptyButton } from './nothing-field';
import { RemoveButton } from './remove-button';
import { kindsToChoose } from './value-kinds';

/** How many fields are rendered per page. */
const atOnce = 600;

/** Placeholder value for a field that is not in the text yet. */
const nothing: Placed = { node: { type: 'string', value: '', offset: 0, length: 2 }, source: '""' };

/** Renders the fields of an object, starting with those the schema defines, in schema order. */
export function ObjectFields({ path, label, placed, rules, isRemovable, kinds }: KindOfFieldProps) {
  const [shown, setShown] = useState(atOnce);
  const { Field, edit, isReadOnly } = useForm();
  /** Number fields that the user has added but not filled in yet. */
  const [begun, setBegun] = useState<ReadonlySet<string>>(new Set());
  const { properties, required, description } = schemaIn(rules);
  const named = Object.keys(typeof properties === 'object' && properties !== null ? properties : {});
  const isRequired = (name: string): boolean => Array.isArray(required) && required.includes(name);
  const value = valueOf(placed);
  const place = path.at(-1);
  const title = titleOf(rules);
  if ([...begun].some((name) => memberOf(placed, name)))
    setBegun(new Set([...begun].filter((name) => !memberOf(placed, name))));
  const isAwaited = (name: string): boolean =>
    begun.has(name) || (!isReadOnly && isRequired(name) && isOpenNumber(innerRules(rules, name, value)));
  const present = [
    ...named.filter((name) => memberOf(placed, name) ?? isAwaited(name)),
    ...membersOf(placed)
      .map(({ name }) => name)
      .filter((name) => !named.includes(name)),
  ];
  const error = useErrorAt(
    path,
    present.filter((name) => !memberOf(placed, name)),
  );
  const members = present.slice(0, shown).map((name) => {
    const member = memberOf(placed, name);
    return (
      <Field
        key={name}
        path={[...path, name]}
        label={name}
        placed={member ?? nothing}
        rules={innerRules(rules, name, value)}
        missing={member ? undefined : isRequired(name) ? needed : 'not set yet'}
        isRemovable={member !== undefined && !isRequired(name)}
      />
    );
  });
  const rest = (
    <>
      {present.length > shown && (
        <button type="button" onClick={() => setShown(shown + atOnce)}>
          Show {Math.min(atOnce, present.length - shown)} more
        </button>
      )}
      {error && (
        <p className="error">
          <Written>{error}</Written>
        </p>
      )}
      <AbsentMembers
        path={path}
        rules={rules}
        names={named.filter((name) => !present.includes(name))}
        onBegin={(name) => setBegun(new Set([...begun, name]))}
      />
      <NewMember path={path} rules={rules} taken={present} />
    </>
  );
  if (path.length === 0)
    return (
      <>
        {members}
        {rest}
      </>
    );
  return (
    <fieldset>
      <legend>
        <Written>{title ?? label}</Written>
        {/* Objects may share a title, so also show the field name or list position. */}
        {title && typeof place === 'number' && <span className="count">{place + 1}</span>}
        {title && title !== label && typeof place === 'string' && <Written isCode>{label}</Written>}
        {kinds.includes('null') && <EmptyButton path={path} label={title ?? label} />}
        {isRemovable && (
          <RemoveButton label={title ?? label} onRemove={() => edit((text) => removeValue(text, path))} />
        )}
      </legend>
      {typeof description === 'string' && (
        <p>
          <Written>{description}</Written>
        </p>
      )}
      {members}
      {rest}
    </fieldset>
  );
}

interface AbsentMembersProps extends Pick<KindOfFieldProps, 'path' | 'rules'> {
  readonly names: readonly string[];
  /** Shows an empty input for a number with no suggested value. */
  readonly onBegin: (name: string) => void;
}

/** Fields that the schema defines but the text lacks. They are never added automatically. */
function AbsentMembers({ path, rules, names, onBegin }: AbsentMembersProps) {
  const { edit, isReadOnly, added } = useForm();
  const { required } = schemaIn(rules);
  if (names.length === 0 || isReadOnly) return null;
  const add = (name: string, first: string, isChosen: boolean): void => {
    const ownPath = [...path, name];
    added.pointer = pointerOf(ownPath);
    added.untyped = isChosen ? undefined : added.pointer;
    if (isOpenNumber(innerRules(rules, name, {}))) onBegin(name);
    else edit((text) => setValue(text, ownPath, first));
  };
  return (
    <div className="absent">
      <span>Not set:</span>
      {names.map((name) => {
        const own = innerRules(rules, name, {});
        const { description } = schemaIn(own);
        const isRequired = Array.isArray(required) && required.includes(name);
        return (
          <KindChoice
            key={name}
            label={`Add ${titleOf(own) ?? name}`}
            title={typeof description === 'string' ? description : undefined}
            kinds={() => kindsToChoose(own)}
            onChoose={(first, isChosen) => add(name, first, isChosen)}
          >
            <Icon name="add" size={14} />
            <Written>{titleOf(own) ?? name}</Written>
            {isRequired && <span className="error">{needed}</span>}
          </KindChoice>
        );
      })}
    </div>
  );
}

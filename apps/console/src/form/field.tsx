import { memo, useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import type { Kind, Placed } from '../json/json-tree';
import { kindOf, textOf, valueOf } from '../json/json-tree';
import { secretIn } from '../json/secret-references';
import { useSecretsHere } from '../secrets/known-secrets';
import { ChoiceField } from './choice-field';
import { isConfidential } from './confidential';
import type { FieldProps } from './field-props';
import type { Rules } from './field-rules';
import { choicesIn, kindsIn, followReference, mayBeNothing, refusesText, rulesForValue } from './field-rules';
import { useForm } from './form-context';
import { kindsBesideString } from './inferred-type';
import { ListFields } from './list-fields';
import { ObjectFields } from './object-fields';
import { NothingField } from './nothing-field';
import { NumberField, SwitchField, TextField } from './scalar-fields';
import { SecretField } from './secret-field';
import { WrittenField } from './written-field';

/** The control for a value: an input for its type, a dropdown, or a raw JSON editor. */
export type Control = Kind | 'choice' | 'json';

export function controlFor(placed: Placed, rules: Rules): Control {
  if (choicesIn(rules)) return 'choice';
  const kind = kindOf(placed);
  // An incomplete number is stored as a string while the user types.
  if (kind === 'string' && refusesText(rules)) return 'number';
  const kinds = kindsIn(rulesForValue(rules, valueOf(placed)));
  return kinds.length > 0 && !kinds.includes(kind) ? 'json' : kind;
}

/** Whether the control can display a value of this type. */
function canKeep(control: Control, kind: Kind): boolean {
  return control === 'json' || control === kind || (control === 'number' && kind === 'string');
}

/** Renders the control for one value, based on its type and schema. */
export const Field = memo(function Field(props: FieldProps) {
  const { path, placed, rules } = props;
  /** Keep the same control while it has focus, because swapping it would lose keystrokes. */
  const [inUse, setInUse] = useState<Control>();
  const fitting = controlFor(placed, rules);
  const { added, isNew = false } = useForm();
  /**
   * A new, empty value is a text input that infers its type from what the user types. An existing value keeps its type.
   */
  const [infersType, setInfersType] = useState(
    () =>
      textOf(placed) === '""' &&
      (added.pointer === pointerOf(path) ? added.untyped === added.pointer : isNew) &&
      !isConfidential(rules) &&
      kindsBesideString(rules).length > 0,
  );
  const isInferred = infersType && (fitting === 'number' || fitting === 'boolean');
  const control = isInferred ? 'string' : inUse && canKeep(inUse, kindOf(placed)) ? inUse : fitting;
  const onTypeChosen = (): void => {
    setInfersType(false);
    setInUse(undefined);
  };
  const here = useSecretsHere();
  const secret = here?.isKnown ? secretIn(placed) : undefined;
  const onUse = (isInUse: boolean): void => setInUse(isInUse ? control : undefined);
  if (here && secret !== undefined)
    return <SecretField {...props} here={here} name={secret} rules={rulesForValue(rules, '')} />;
  if (control === 'choice')
    return <ChoiceField {...props} rules={followReference(rules)} choices={choicesIn(rules) ?? []} />;
  const own = { ...props, rules: rulesForValue(rules, valueOf(placed)), allRules: rules, onUse };
  const kinds: readonly Kind[] = mayBeNothing(rules) ? [...kindsIn(own.rules), 'null'] : kindsIn(own.rules);
  switch (control) {
    case 'json':
      return <WrittenField {...own} />;
    case 'object':
      return <ObjectFields {...own} kinds={kinds} />;
    case 'array':
      return <ListFields {...own} kinds={kinds} />;
    case 'string':
      return (
        <TextField
          {...own}
          kinds={kinds}
          isConfidential={isConfidential(rules)}
          infersType={infersType}
          onTypeChosen={onTypeChosen}
        />
      );
    case 'number':
      return <NumberField {...own} kinds={kinds} isTextRefused={refusesText(rules)} />;
    case 'boolean':
      return <SwitchField {...own} kinds={kinds} />;
    case 'null':
      return <NothingField {...own} kinds={kinds} />;
    default:
      return control satisfies never;
  }
}, isSame);

/** Skips re-rendering unchanged fields, which is most of them after a keystroke. */
function isSame(before: FieldProps, after: FieldProps): boolean {
  return (
    before.rules === after.rules &&
    before.label === after.label &&
    before.isRemovable === after.isRemovable &&
    before.missing === after.missing &&
    pointerOf(before.path) === pointerOf(after.path) &&
    textOf(before.placed) === textOf(after.placed)
  );
}

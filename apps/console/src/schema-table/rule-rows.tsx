import type { CSSProperties } from 'react';
import { useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { useForm } from '../form/form-context';
import { RemoveButton } from '../form/remove-button';
import { useRows } from '../form/rows';
import { textOf } from '../json/json-tree';
import { Icon } from '../ui/icons';
import { Written } from '../ui/written-text';
import { HeldInput } from './held-input';
import { HelpText } from './help-text';
import { KindSelect } from './kind-select';
import { LimitsButtons } from './limits-buttons';
import type { InnerRule, Rule } from './rule';
import { innerRulesOf } from './rule';
import { addRule, freeName, moveRule, removeRule, renameRule, setRequired } from './rule-edits';
import { RuleLimits } from './rule-limits';
import { useTable } from './table-context';

const indentation = (depth: number) => ({ '--depth': depth }) as CSSProperties;

interface RuleRowProps extends InnerRule {
  /** The label of a row that has no name in the schema, such as a list's items. */
  readonly label?: string;
  /** The containing object. */
  readonly group?: Rule;
  /** The sibling field names. */
  readonly taken?: readonly string[];
  readonly depth: number;
  readonly onMoveUp?: (() => void) | undefined;
  readonly onRemove?: (() => void) | undefined;
}

/** The row for one field, followed by its constraints and the rows of its children. */
export function RuleRow({
  rule,
  name,
  label = name ?? '',
  group,
  taken = [],
  isRequired,
  depth,
  ...actions
}: RuleRowProps) {
  const { edit, isReadOnly } = useForm();
  const { isShort } = useTable();
  const [isOpen, setIsOpen] = useState(isShort || depth === 0);
  const [isLimiting, setIsLimiting] = useState(false);
  const hasInner = rule.kind === 'group' || rule.kind === 'list';
  const rename = (next: string): string | undefined => {
    if (next === '') return 'Enter a name';
    if (next !== name && taken.includes(next)) return 'A field with this name already exists';
    if (group && name !== undefined) edit(renameRule(group.core, name, next));
    return undefined;
  };
  return (
    <>
      <tr className="rule" style={indentation(depth)}>
        <td className="rule-name">
          <div>
            {hasInner ? (
              <button
                type="button"
                className="quiet fold"
                aria-expanded={isOpen}
                aria-label={`Contents of ${label}`}
                onClick={() => setIsOpen(!isOpen)}
              >
                <Icon name="down" size={14} />
              </button>
            ) : (
              <span className="fold" />
            )}
            {group && name !== undefined ? (
              <HeldInput label={`Name of ${name}`} value={name} onType={rename} pointer={pointerOf(rule.path)} />
            ) : (
              <span className="rule-label">
                <Written>{label}</Written>
              </span>
            )}
          </div>
        </td>
        <td>
          <KindSelect rule={rule} name={label} />
        </td>
        <td className="rule-required">
          {group && name !== undefined && (
            <label>
              <input
                type="checkbox"
                aria-label={`${name} is required`}
                disabled={isReadOnly}
                checked={isRequired}
                onChange={({ currentTarget }) => edit(setRequired(group.core, name, currentTarget.checked))}
              />
              <span>Required</span>
            </label>
          )}
        </td>
        <td className="rule-words">
          <LimitsButtons rule={rule} name={label} isOpen={isLimiting} onOpen={setIsLimiting} />
        </td>
        <td className="rule-help">
          <HelpText rule={rule} name={label} />
        </td>
        <td className="rule-actions">
          {!isReadOnly && actions.onMoveUp && (
            <button
              type="button"
              className="quiet"
              title="Move up"
              aria-label={`Move ${label} up`}
              onClick={actions.onMoveUp}
            >
              <Icon name="up" size={15} />
            </button>
          )}
          {actions.onRemove && <RemoveButton label={label} onRemove={actions.onRemove} />}
        </td>
      </tr>
      {isLimiting && rule.kind && (
        <tr className="rule-more" style={indentation(depth)}>
          <td colSpan={6}>
            <RuleLimits rule={rule} name={label} />
          </td>
        </tr>
      )}
      {hasInner && isOpen && <InnerRows rule={rule} name={label} depth={depth + 1} />}
    </>
  );
}

interface InnerRowsProps {
  readonly rule: Rule;
  /** The name of the object or list. */
  readonly name: string;
  readonly depth: number;
}

/** The rows for an object's fields or a list's items. */
function InnerRows({ rule, name, depth }: InnerRowsProps) {
  const { edit, isReadOnly, added } = useForm();
  const inner = innerRulesOf(rule);
  const members = inner.flatMap((each) => (each.name === undefined ? [] : { ...each, name: each.name }));
  const taken = members.map((each) => each.name);
  const { names: keys, arrange } = useRows(members.map((each) => `${each.name} ${textOf(each.rule.placed)}`));
  const moveUp = (place: number): void => {
    arrange((rows) => rows.toSpliced(place - 1, 2, ...rows.slice(place - 1, place + 1).toReversed()));
    edit(moveRule(rule.core, [place - 1, place]));
  };
  const remove = (place: number): void => {
    arrange((rows) => rows.toSpliced(place, 1));
    edit(removeRule(rule.core, taken[place] ?? ''));
  };
  const add = (): void => {
    const next = freeName(taken);
    added.pointer = pointerOf([...rule.core, 'properties', next]);
    edit(addRule(rule.core, next));
  };
  return (
    <>
      {members.map((each, place) => (
        <RuleRow
          key={keys[place]}
          {...{ ...each, taken, depth }}
          group={rule}
          onMoveUp={place === 0 ? undefined : () => moveUp(place)}
          onRemove={() => remove(place)}
        />
      ))}
      {inner
        .filter((each) => each.name === undefined)
        .map((each) => (
          <RuleRow
            key="others"
            {...{ ...each, depth }}
            label={rule.kind === 'list' ? 'each item' : 'additional fields'}
          />
        ))}
      {rule.kind === 'group' && !isReadOnly && (
        <tr className="rule-add" style={indentation(depth)}>
          <td colSpan={6}>
            <button type="button" className="quiet" onClick={add}>
              <Icon name="add" size={14} />
              <span>
                Add field
                {depth > 1 && (
                  <>
                    {' '}
                    to <Written>{name}</Written>
                  </>
                )}
              </span>
            </button>
          </td>
        </tr>
      )}
    </>
  );
}

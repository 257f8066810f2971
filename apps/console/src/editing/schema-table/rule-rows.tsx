import { pointerOf } from '@config-guardian/values';
import { type CSSProperties, useState } from 'react';
import { useForm } from '../form/form-context';
import { RemoveButton } from '../form/fields/remove-button';
import { useRowKeys } from '../form/fields/row-keys';
import { applyEdits } from '../../json/json-edits';
import { textOf, fieldOf } from '../../json/json-tree';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';
import { BufferedInput } from './buffered-input';
import { ConstraintButtons } from './constraint-buttons';
import { type ChildRule, type Rule, type RuleKind, childRulesOf, kindNames } from './rule';
import { RuleConstraints } from './rule-constraints';
import {
  addRule,
  unusedName,
  moveRule,
  nodeAt,
  removeRule,
  renameRule,
  restoreRule,
  setRequired,
  setKeyword,
  changeKind,
} from './rule-edits';
import { useTable } from './table-context';

/** Edits a field's `description`, which the form shows as help text. */
function HelpText({ rule: { path, json }, name }: { readonly rule: Rule; readonly name: string }) {
  const { edit, isReadOnly } = useForm();
  const description = fieldOf(json, 'description')?.node.value as unknown;
  const value = typeof description === 'string' ? description : '';
  // Browsers convert all line breaks to `\n`.
  const lineBreak = value.includes('\r\n') ? '\r\n' : '\n';
  const write = (text: string): void =>
    edit(setKeyword(path, 'description', text === '' ? undefined : JSON.stringify(text.replaceAll('\n', lineBreak))));
  return (
    <textarea
      dir="auto"
      rows={1}
      aria-label={`Help text for ${name}`}
      placeholder={isReadOnly ? undefined : 'Help text'}
      readOnly={isReadOnly}
      data-empty={value === '' || undefined}
      value={value.replace(/\r\n?/g, '\n')}
      onChange={({ currentTarget }) => write(currentTarget.value)}
    />
  );
}

const indentation = (depth: number) => ({ '--depth': depth }) as CSSProperties;

interface RuleRowProps extends ChildRule {
  /** The label of a row that has no name in the schema, such as a list's items. */
  readonly label?: string;
  /** The containing object. */
  readonly parent?: Rule;
  /** The sibling field names. */
  readonly siblingNames?: readonly string[];
  readonly depth: number;
  readonly onMoveUp?: (() => void) | undefined;
  readonly onRemove?: (() => void) | undefined;
}

/** The row for one field, followed by its constraints and the rows of its children. */
export function RuleRow({
  rule,
  name,
  label = name ?? '',
  parent,
  siblingNames = [],
  isRequired,
  depth,
  ...actions
}: RuleRowProps) {
  const { edit, isReadOnly } = useForm();
  const { startsExpanded } = useTable();
  const [isOpen, setIsOpen] = useState(startsExpanded || depth === 0);
  const [showsConstraints, setShowsConstraints] = useState(false);
  const hasChildren = rule.kind === 'group' || rule.kind === 'list';
  const rename = (next: string): string | undefined => {
    if (next === '') return 'Enter a name';
    if (next !== name && siblingNames.includes(next)) return 'A field with this name already exists';
    if (parent && name !== undefined) edit(renameRule(parent.constraintsPath, name, next));
    return undefined;
  };
  return (
    <>
      <tr className="rule" style={indentation(depth)}>
        <td className="rule-name">
          <div>
            {hasChildren ? (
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
            {parent && name !== undefined ? (
              <BufferedInput label={`Name of ${name}`} value={name} onType={rename} pointer={pointerOf(rule.path)} />
            ) : (
              <span className="rule-label">
                <UserText>{label}</UserText>
              </span>
            )}
          </div>
        </td>
        <td>
          <KindSelect rule={rule} name={label} />
        </td>
        <td className="rule-required">
          {parent && name !== undefined && (
            <label>
              <input
                type="checkbox"
                aria-label={`${name} is required`}
                disabled={isReadOnly}
                checked={isRequired}
                onChange={({ currentTarget }) => edit(setRequired(parent.constraintsPath, name, currentTarget.checked))}
              />
              <span>Required</span>
            </label>
          )}
        </td>
        <td className="rule-words">
          <ConstraintButtons rule={rule} name={label} isOpen={showsConstraints} onOpen={setShowsConstraints} />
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
      {showsConstraints && rule.kind && (
        <tr className="rule-more" style={indentation(depth)}>
          <td colSpan={6}>
            <RuleConstraints rule={rule} name={label} />
          </td>
        </tr>
      )}
      {hasChildren && isOpen && <ChildRows rule={rule} name={label} depth={depth + 1} />}
    </>
  );
}

interface ChildRowsProps {
  readonly rule: Rule;
  /** The name of the object or list. */
  readonly name: string;
  readonly depth: number;
}

/** The rows for an object's fields or a list's items. */
function ChildRows({ rule, name, depth }: ChildRowsProps) {
  const { edit, isReadOnly, justAdded } = useForm();
  const children = childRulesOf(rule);
  const fields = children.flatMap((each) => (each.name === undefined ? [] : { ...each, name: each.name }));
  const siblingNames = fields.map((each) => each.name);
  const { keys, reorder } = useRowKeys(fields.map((each) => `${each.name} ${textOf(each.rule.json)}`));
  const moveUp = (index: number): void => {
    reorder((rows) => rows.toSpliced(index - 1, 2, ...rows.slice(index - 1, index + 1).toReversed()));
    edit(moveRule(rule.constraintsPath, [index - 1, index]));
  };
  const remove = (index: number): void => {
    reorder((rows) => rows.toSpliced(index, 1));
    edit(removeRule(rule.constraintsPath, siblingNames[index] ?? ''));
  };
  const add = (): void => {
    const next = unusedName(siblingNames);
    justAdded.pointer = pointerOf([...rule.constraintsPath, 'properties', next]);
    edit(addRule(rule.constraintsPath, next));
  };
  return (
    <>
      {fields.map((each, index) => (
        <RuleRow
          key={keys[index]}
          {...each}
          siblingNames={siblingNames}
          depth={depth}
          parent={rule}
          onMoveUp={index === 0 ? undefined : () => moveUp(index)}
          onRemove={() => remove(index)}
        />
      ))}
      {children
        .filter((each) => each.name === undefined)
        .map((each) => (
          <RuleRow
            key="others"
            {...each}
            depth={depth}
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
                    to <UserText>{name}</UserText>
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

/**
 * Selects a field's type: text, number, object and so on, or a shared definition. The arrow keys select every type on
 * their way, so consecutive changes all start from the rule as it was before the first.
 */
function KindSelect({ rule, name }: { readonly rule: Rule; readonly name: string }) {
  const { edit, isReadOnly } = useForm();
  const { sharedDefinitions } = useTable();
  const [lastChange, setLastChange] = useState<{ readonly original: Rule; readonly result: string | undefined }>();
  const isUntouched = lastChange?.result === textOf(rule.constraints);
  // The field may have been renamed or moved since.
  const original = isUntouched ? { ...lastChange.original, constraintsPath: rule.constraintsPath } : rule;
  const optionOf = ({ kind, definition }: Rule): string =>
    sharedDefinitions.find((each) => each.name === definition)?.reference ?? kind ?? '';
  const changeTo = (next: string) => {
    if (next === optionOf(original)) return restoreRule(original);
    return next.startsWith('#') ? changeKind(original, 'shared', next) : changeKind(original, next as RuleKind);
  };
  const change = (next: string): void =>
    edit((text) => {
      const edits = changeTo(next)(text);
      const result = nodeAt(applyEdits(text, edits), rule.constraintsPath);
      setLastChange({ original, result: result && textOf(result) });
      return edits;
    });
  return (
    <select
      aria-label={`Type of ${name}`}
      disabled={isReadOnly}
      value={optionOf(rule)}
      onChange={({ currentTarget }) => change(currentTarget.value)}
    >
      {optionOf(original) === '' && <option value="">Defined in JSON</option>}
      {optionOf(original) === 'shared' && <option value="shared">{original.definition}</option>}
      {Object.entries(kindNames).map(([each, label]) => (
        <option key={each} value={each}>
          {label}
        </option>
      ))}
      {sharedDefinitions.length > 0 && (
        <optgroup label="Shared definitions">
          {sharedDefinitions.map((each) => (
            <option key={each.name} value={each.reference}>
              {each.name}
            </option>
          ))}
        </optgroup>
      )}
    </select>
  );
}

import { useForm } from '../form/form-context';
import type { Rule, RuleKind } from './rule';
import { kindNames } from './rule';
import { changeKind } from './rule-edits';
import { useTable } from './table-context';

/** Selects a field's type: text, number, object and so on, or a shared definition. */
export function KindSelect({ rule, name }: { readonly rule: Rule; readonly name: string }) {
  const { edit, isReadOnly } = useForm();
  const { sharedDefinitions } = useTable();
  const { kind = '', definition } = rule;
  const change = (next: string): void => {
    if (next.startsWith('#')) edit(changeKind(rule, 'shared', next));
    else edit(changeKind(rule, next as RuleKind));
  };
  const reference = sharedDefinitions.find((each) => each.name === definition)?.reference;
  return (
    <select
      aria-label={`Type of ${name}`}
      disabled={isReadOnly}
      value={reference ?? kind}
      onChange={({ currentTarget }) => change(currentTarget.value)}
    >
      {kind === '' && <option value="">Defined in JSON</option>}
      {kind === 'shared' && reference === undefined && <option value="shared">{definition}</option>}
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

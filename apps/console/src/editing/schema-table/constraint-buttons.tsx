import { shorten } from '@config-guardian/values';
import { useForm } from '../form/form-context';
import { describeConstraints } from '../schema/describe-constraints';
import { UserText } from '../../ui/user-text';
import { type Rule, schemaOf } from './rule';
import { useTable } from './table-context';

interface ConstraintButtonsProps {
  readonly rule: Rule;
  readonly name: string;
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
}

/**
 * A summary of a field's constraints that expands their inputs, plus a link to the JSON for keywords that the table
 * cannot show.
 */
export function ConstraintButtons({ rule, name, isOpen, onOpen }: ConstraintButtonsProps) {
  const { isReadOnly } = useForm();
  const { showJson } = useTable();
  const { kind, constraintsPath, path, hiddenKeywords } = rule;
  const summary = summarizeConstraints(rule);
  const [firstHiddenKeyword] = hiddenKeywords;
  return (
    <>
      {kind && (
        <button
          type="button"
          className="quiet"
          data-empty={summary === '' || undefined}
          aria-expanded={isOpen}
          aria-label={
            summary || isReadOnly ? `Constraints for ${name}: ${summary || 'none'}` : `Add constraints for ${name}`
          }
          onClick={() => onOpen(!isOpen)}
        >
          <UserText>{summary || (isReadOnly ? 'none' : 'Add constraints')}</UserText>
        </button>
      )}
      {(firstHiddenKeyword !== undefined || !kind) && (
        <button
          type="button"
          className="quiet written-in-json"
          title={hiddenKeywords.join(', ')}
          aria-label={`Defined in JSON: ${name}`}
          onClick={() => showJson(firstHiddenKeyword === undefined ? path : [...constraintsPath, firstHiddenKeyword])}
        >
          Defined in JSON
        </button>
      )}
    </>
  );
}

const maxChoicesLength = 60;

/** Summarizes a rule's constraints, without its type. */
function summarizeConstraints(rule: Rule): string {
  const schema = schemaOf(rule);
  const choices = rule.kind === 'choice' ? (schema['enum'] as readonly string[]).join(', ') : '';
  return [
    shorten(choices, maxChoicesLength),
    describeConstraints(schema, true),
    schema['additionalProperties'] === false && 'no additional fields',
    rule.isNullable && 'nullable',
  ]
    .filter(Boolean)
    .join(' · ');
}

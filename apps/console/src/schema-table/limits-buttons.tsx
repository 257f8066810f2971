import { shorten } from '@config-guardian/values';
import { useForm } from '../form/form-context';
import { limitsInWords } from '../form/plain-words';
import { Written } from '../ui/written-text';
import type { Rule } from './rule';
import { schemaOf } from './rule';
import { useTable } from './table-context';

interface LimitsButtonsProps {
  readonly rule: Rule;
  readonly name: string;
  readonly isOpen: boolean;
  readonly onOpen: (isOpen: boolean) => void;
}

/**
 * A summary of a field's constraints that expands their inputs, plus a link to the JSON for keywords that the table
 * cannot show.
 */
export function LimitsButtons({ rule, name, isOpen, onOpen }: LimitsButtonsProps) {
  const { isReadOnly } = useForm();
  const { showJson } = useTable();
  const { kind, core, path, hidden } = rule;
  const words = inWords(rule);
  const [first] = hidden;
  return (
    <>
      {kind && (
        <button
          type="button"
          className="quiet"
          data-empty={words === '' || undefined}
          aria-expanded={isOpen}
          aria-label={
            words || isReadOnly ? `Constraints for ${name}: ${words || 'none'}` : `Add constraints for ${name}`
          }
          onClick={() => onOpen(!isOpen)}
        >
          <Written>{words || (isReadOnly ? 'none' : 'Add constraints')}</Written>
        </button>
      )}
      {(first !== undefined || !kind) && (
        <button
          type="button"
          className="quiet written-in-json"
          title={hidden.join(', ')}
          aria-label={`Defined in JSON: ${name}`}
          onClick={() => showJson(first === undefined ? path : [...core, first])}
        >
          Defined in JSON
        </button>
      )}
    </>
  );
}

const mostShown = 60;

/** Summarizes a rule's constraints, without its type. */
function inWords(rule: Rule): string {
  const schema = schemaOf(rule);
  const choices = rule.kind === 'choice' ? (schema['enum'] as readonly string[]).join(', ') : '';
  return [
    shorten(choices, mostShown),
    limitsInWords(schema, true),
    schema['additionalProperties'] === false && 'no additional fields',
    rule.mayBeNothing && 'nullable',
  ]
    .filter(Boolean)
    .join(' · ');
}

import type { ReactNode } from 'react';
import { useId } from 'react';
import { removeValue } from '../json/json-edits';
import type { Path } from '../json/json-tree';
import { Written } from '../ui/written-text';
import type { Rules } from './field-rules';
import { schemaIn } from './field-rules';
import { useErrorsIn, useForm } from './form-context';
import { hintOf } from './plain-words';
import { RemoveButton } from './remove-button';

interface FieldFrameProps {
  readonly path: Path;
  readonly label: string;
  readonly rules: Rules;
  readonly isRemovable?: boolean | undefined;
  readonly missing?: string | undefined;
  /** Overrides the node's error message, which describes the underlying JSON rather than the input. */
  readonly mistake?: string | undefined;
  readonly onUse?: ((isInUse: boolean) => void) | undefined;
  readonly children: (attributes: ControlAttributes) => ReactNode;
}

/** The attributes that link an input to its label, hint and error. */
export interface ControlAttributes {
  readonly id: string;
  readonly 'aria-describedby': string | undefined;
  readonly 'aria-invalid': boolean;
  /** Set only while a required value is missing. */
  readonly 'aria-required': true | undefined;
}

/** The hint shown for a missing required field. */
export const needed = 'required';

export const titleOf = (rules: Rules): string | undefined => {
  const { title } = schemaIn(rules);
  return typeof title === 'string' && title !== '' ? title : undefined;
};

/**
 * Wraps an input with its label, hint and error. If the schema has a title, the JSON field name is shown next to it.
 */
export function FieldFrame(props: FieldFrameProps) {
  const { path, label, rules, isRemovable = false, missing, mistake, onUse, children } = props;
  const id = useId();
  const { edit } = useForm();
  const found = useErrorsIn(path);
  const error = found && (mistake ?? found);
  const title = titleOf(rules);
  const { description } = schemaIn(rules);
  const hint = [hintOf(rules), missing].filter(Boolean).join(' · ');
  const describedBy = [description && `${id}-about`, hint && `${id}-hint`, error && `${id}-error`].filter(Boolean);
  return (
    <div className="field" onFocus={() => onUse?.(true)} onBlur={() => onUse?.(false)}>
      <div>
        <div className="field-head">
          <label htmlFor={id}>
            <Written>{title ?? label}</Written>
          </label>
          {title && title !== label && <Written isCode>{label}</Written>}
        </div>
        {description && (
          <p id={`${id}-about`}>
            <Written>{description}</Written>
          </p>
        )}
      </div>
      <div>
        <div className="control">
          {children({
            id,
            'aria-describedby': describedBy.join(' ') || undefined,
            'aria-invalid': error !== undefined,
            'aria-required': missing === needed || undefined,
          })}
          {isRemovable && (
            <RemoveButton label={title ?? label} onRemove={() => edit((text) => removeValue(text, path))} />
          )}
        </div>
        {hint && (
          <p id={`${id}-hint`}>
            <Written>{hint}</Written>
          </p>
        )}
        {error && (
          <p id={`${id}-error`} className="error">
            <Written>{error}</Written>
          </p>
        )}
      </div>
    </div>
  );
}

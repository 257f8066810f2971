import { pointerOf } from '@config-guardian/values';
import { type ReactNode, useId } from 'react';
import { removeValue } from '../../../json/json-edits';
import type { JsonNode, Path } from '../../../json/json-tree';
import { UserText } from '../../../ui/user-text';
import { keywordsOf, type Subschema } from '../../schema/subschema';
import { useErrorsIn, useForm } from '../form-context';
import { hintOf } from '../../schema/describe-constraints';
import { FieldMarks } from './field-marks';
import { OtherValues } from '../other-values';
import { RemoveButton } from './remove-button';

interface FieldFrameProps {
  readonly path: Path;
  readonly label: string;
  readonly json: JsonNode;
  readonly subschema: Subschema;
  /** A text config uses the width of the page. */
  readonly isTextConfig?: boolean;
  readonly isRemovable?: boolean | undefined;
  /** The hint for a value that is not in the text yet. */
  readonly missingHint?: string | undefined;
  /** Overrides the node's error message, which describes the underlying JSON rather than the input. */
  readonly errorOverride?: string | undefined;
  /** Whether the control itself shows what the node's error says, and where. */
  readonly isErrorShown?: boolean;
  readonly onFocusChange?: ((isFocused: boolean) => void) | undefined;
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
export const requiredHint = 'required';

export const titleOf = (subschema: Subschema): string | undefined => {
  const { title } = keywordsOf(subschema);
  return typeof title === 'string' && title !== '' ? title : undefined;
};

/**
 * Wraps an input with its label, hint and error. If the schema has a title, the JSON field name is shown next to it.
 */
export function FieldFrame(props: FieldFrameProps) {
  const { path, label, subschema, isRemovable = false, missingHint, errorOverride, onFocusChange, children } = props;
  const id = useId();
  const { edit } = useForm();
  const validationError = useErrorsIn(path);
  const error = props.isErrorShown ? undefined : validationError && (errorOverride ?? validationError);
  const title = titleOf(subschema);
  const { description } = keywordsOf(subschema);
  const hint = [hintOf(subschema), missingHint].filter(Boolean).join(' · ');
  const describedBy = [description && `${id}-about`, hint && `${id}-hint`, error && `${id}-error`].filter(Boolean);
  const field = { path, label: title ?? label, json: missingHint ? undefined : props.json };
  return (
    <div
      className={props.isTextConfig ? 'field text-config' : 'field'}
      data-pointer={pointerOf(path)}
      onFocus={() => onFocusChange?.(true)}
      onBlur={() => onFocusChange?.(false)}
    >
      <div className="field-name">
        <div className="field-head">
          <label htmlFor={id}>
            <UserText isCode={!title && path.length > 0}>{title ?? label}</UserText>
          </label>
          {title && title !== label && <UserText isCode>{label}</UserText>}
        </div>
        {description && (
          <p id={`${id}-about`}>
            <UserText>{description}</UserText>
          </p>
        )}
      </div>
      <div className="field-value">
        <div className="control">
          {children({
            id,
            'aria-describedby': describedBy.join(' ') || undefined,
            'aria-invalid': error !== undefined,
            'aria-required': missingHint === requiredHint || undefined,
          })}
        </div>
        {hint && (
          <p id={`${id}-hint`}>
            <UserText>{hint}</UserText>
          </p>
        )}
        <FieldMarks {...field} />
        {isRemovable && (
          <RemoveButton label={title ?? label} onRemove={() => edit((text) => removeValue(text, path))} />
        )}
        {error && (
          <p id={`${id}-error`} className="error">
            <UserText>{error}</UserText>
          </p>
        )}
      </div>
      <OtherValues {...field} />
    </div>
  );
}

/** The row of a field that the draft lacks, but that is published, requested, or set in another environment. */
export function AbsentField({ path, label }: Pick<FieldFrameProps, 'path' | 'label'>) {
  const field = { path, label, json: undefined };
  return (
    <div className="field" data-pointer={pointerOf(path)}>
      <div className="field-name hint">
        <UserText isCode>{label}</UserText>
      </div>
      <div className="field-value">
        <i className="hint">not set</i>
        <FieldMarks {...field} />
      </div>
      <OtherValues {...field} />
    </div>
  );
}

import { pointerOf } from '@config-guardian/values';
import type { CSSProperties, ReactNode } from 'react';
import { UserText } from '../../../ui/user-text';
import { type AnnotatedFieldProps, FieldMarks } from './field-marks';
import { OtherValues } from '../other-values';

interface FieldGroupProps extends AnnotatedFieldProps {
  readonly legend: ReactNode;
  readonly description: unknown;
  readonly actions: ReactNode;
  readonly children: ReactNode;
}

/** An object or a list: a heading row, followed by indented rows in the same columns as the rest of the form. */
export const FieldGroup = ({ legend, description, actions, children, ...field }: FieldGroupProps) => (
  <fieldset data-pointer={pointerOf(field.path)}>
    <legend>{legend}</legend>
    <div className="field-value">
      {typeof description === 'string' && (
        <p>
          <UserText>{description}</UserText>
        </p>
      )}
      <FieldMarks {...field} />
      {actions}
    </div>
    <OtherValues {...field} />
    <div className="group-rows" style={{ '--depth': field.path.length } as CSSProperties}>
      {children}
    </div>
  </fieldset>
);

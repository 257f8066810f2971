import { hasTemplateConstructs, pointerOf, templateFilters } from '@config-guardian/values';
import { useState } from 'react';
import type { TextValue } from '../../../json/text-values';
import { useIsPlainData } from '../../../ui/plain-data-context';
import { useProjectSecrets } from '../../secret-inputs/secrets-context';
import { Icon } from '../../../ui/icons';
import { titleOf } from '../fields/field-frame';
import type { FieldProps, TextProps } from '../fields/field-props';
import { useForm } from '../form-context';

interface TemplateSwitchProps extends Pick<FieldProps, 'path' | 'label' | 'subschema'>, TextProps {
  readonly value: TextValue;
  /** Shows only an icon, for the many plain strings of a form. */
  readonly isCompact?: boolean;
}

/** Turns a string into a template and back. The text itself never decides that. */
export function TemplateSwitch({
  path,
  label,
  subschema,
  value,
  onTextChange,
  isCompact = false,
}: TemplateSwitchProps) {
  const { isReadOnly, justAdded } = useForm();
  const { text, isTemplate } = value;
  const canUseSecrets = useProjectSecrets() !== undefined;
  const isPlainData = useIsPlainData();
  if (!isTemplate && (isPlainData || !canUseSecrets || isReadOnly)) return null;
  const name = `Template: ${titleOf(subschema) ?? label}`;
  const toggle = (): void => {
    // The control that replaces this one takes the focus.
    if (isCompact || path.length > 0) justAdded.pointer = pointerOf(path);
    onTextChange({ text, isTemplate: !isTemplate });
  };
  const needsHint = !isTemplate && hasTemplateConstructs(text);
  return (
    <>
      {isCompact && !needsHint ? (
        <button
          type="button"
          className="quiet to-secret to-template"
          title="Make this a template, to insert secrets"
          aria-label={name}
          onClick={toggle}
        >
          <Icon name="template" size={15} />
        </button>
      ) : (
        <label className="template-switch">
          <input
            type="checkbox"
            role="switch"
            aria-label={name}
            checked={isTemplate}
            disabled={isReadOnly}
            onChange={toggle}
          />
          Template
        </label>
      )}
      {needsHint && (
        <span className="below-input hint">
          This is plain text, so services receive {'{{secret …}}'} as it is written. Turn on Template to insert secrets.
        </span>
      )}
    </>
  );
}

/** Builds a placeholder from a secret's name and a filter. */
export function InsertPlaceholder({ onInsert }: { readonly onInsert: (placeholder: string) => void }) {
  const secrets = useProjectSecrets()?.secrets ?? [];
  const [chosenName, setChosenName] = useState<string>();
  const [filter, setFilter] = useState('');
  const name = chosenName ?? secrets[0]?.name;
  if (name === undefined) return <span className="hint">Type {'{{secret NAME}}'} to insert a secret.</span>;
  return (
    <span className="insert-placeholder">
      <select aria-label="Secret to insert" value={name} onChange={(event) => setChosenName(event.currentTarget.value)}>
        {secrets.map((secret) => (
          <option key={secret.name}>{secret.name}</option>
        ))}
      </select>
      <select aria-label="Filter" value={filter} onChange={(event) => setFilter(event.currentTarget.value)}>
        <option value="">no filter</option>
        {templateFilters.map((each) => (
          <option key={each}>{each}</option>
        ))}
      </select>
      <button type="button" onClick={() => onInsert(`{{secret ${name}${filter && ` | ${filter}`}}}`)}>
        Insert secret
      </button>
    </span>
  );
}

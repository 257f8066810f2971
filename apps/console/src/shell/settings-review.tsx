import { Checkbox, Stack } from '@mantine/core';
import { Fragment, useState } from 'react';
import { ConfirmDialog } from '../ui/confirm-dialog';
import { EnvironmentBadge } from '../ui/environment';
import type { Project } from '../ui/project-family';
import { UserText } from '../ui/user-text';

/** Settings as text, by label. */
export type Facts = Readonly<Record<string, string>>;

export const FactList = ({ facts }: { readonly facts: Facts }) => (
  <dl className="facts">
    {Object.entries(facts).map(([label, text]) => (
      <Fragment key={label}>
        <dt>{label}</dt>
        <dd>
          <UserText>{text}</UserText>
        </dd>
      </Fragment>
    ))}
  </dl>
);

/** The effect that saving would have on one project. */
export interface SettingsPreview {
  readonly before: Facts;
  readonly after: Facts;
  readonly isWeakening: boolean;
}

export interface EnvironmentPreview extends SettingsPreview {
  readonly environment: Project;
  /** Why the environment cannot be changed. */
  readonly error?: string;
}

export interface Review {
  readonly own: SettingsPreview;
  readonly environments: readonly EnvironmentPreview[];
}

export const changedLabelsOf = ({ before, after }: SettingsPreview): readonly string[] =>
  Object.keys(after).filter((label) => before[label] !== after[label]);

interface SettingsReviewProps extends Review {
  readonly label: string;
  /** Marks the projects that become less strict. */
  readonly warning: string;
  readonly onConfirm: (selected: readonly EnvironmentPreview[]) => void;
  readonly onClose: () => void;
}

/** Lists what changes in each project. An environment that would become less strict changes only if it is selected. */
export function SettingsReview({ own, environments, label, warning, onConfirm, onClose }: SettingsReviewProps) {
  const changed = environments.filter((each) => each.error !== undefined || changedLabelsOf(each).length > 0);
  const [selected, setSelected] = useState(changed.filter(({ isWeakening, error }) => !isWeakening && !error));
  const toggle = (preview: EnvironmentPreview): void =>
    setSelected(changed.filter((each) => selected.includes(each) !== (each === preview)));
  const isReady = selected.length + changedLabelsOf(own).length > 0;
  return (
    <ConfirmDialog isOpen label={label} isReady={isReady} onConfirm={() => onConfirm(selected)} onClose={onClose}>
      <Stack>
        <div>
          {environments.length > 0 && <EnvironmentBadge project={{ environment: null }} />}
          <Differences preview={own} warning={warning} />
        </div>
        {environments.map((preview) => (
          <div key={preview.environment.id}>
            <Checkbox
              label={<EnvironmentBadge project={preview.environment} />}
              disabled={preview.error !== undefined || !changed.includes(preview)}
              checked={selected.includes(preview)}
              onChange={() => toggle(preview)}
            />
            {preview.error ?? <Differences preview={preview} warning={warning} />}
          </div>
        ))}
      </Stack>
    </ConfirmDialog>
  );
}

function Differences({ preview, warning }: { readonly preview: SettingsPreview; readonly warning: string }) {
  const { before, after, isWeakening } = preview;
  const labels = changedLabelsOf(preview);
  return (
    <ul className="changes">
      {isWeakening && <li className="error">{warning}</li>}
      {labels.length === 0 && <li className="hint">No changes</li>}
      {labels.map((label) => (
        <li key={label}>
          <UserText>{`${label}: ${label in before ? `${before[label]} → ` : ''}${after[label]}`}</UserText>
        </li>
      ))}
    </ul>
  );
}

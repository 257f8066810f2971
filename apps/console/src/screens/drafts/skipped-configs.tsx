import { Alert, Checkbox } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import { formatCount } from '@config-guardian/values';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';

interface SkippedConfigsProps {
  readonly keys: readonly string[] | undefined;
  /** The rollback of the other configs, if there are any. */
  readonly children?: ReactNode;
}

/** Names the configs that a rollback cannot restore, and shows the rest of it once the user accepts that. */
export function SkippedConfigs({ keys = [], children }: SkippedConfigsProps) {
  // A reloaded proposal may skip other configs, which the user has not accepted.
  const [acceptedNames, setAcceptedNames] = useState('');
  if (keys.length === 0) return children;
  const names = keys.join(', ');
  const title = `${formatCount(keys.length, 'config')} cannot be rolled back`;
  return (
    <>
      <Alert color="orange" icon={<Icon name="alert" />} title={title}>
        The content of <UserText isCode>{names}</UserText> from that time was pruned or erased. A config’s history shows
        which versions remain.
      </Alert>
      {children && (
        <Checkbox
          label="Roll back only the other configs"
          checked={acceptedNames === names}
          onChange={({ currentTarget }) => setAcceptedNames(currentTarget.checked ? names : '')}
        />
      )}
      {acceptedNames === names && children}
    </>
  );
}

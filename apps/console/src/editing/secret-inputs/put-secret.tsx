import { Checkbox, Text, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useState } from 'react';
import { dataOf, api } from '../../api/client';
import { hasCode } from '../../api/problem';
import { type Secret, usePutSecret } from './secrets';
import type { WriteIntent } from '../publishing/use-publish-form';
import { PublishActions } from '../publishing/publish-actions';
import type { SendRequest } from '../publishing/request-notices';
import { useProtection } from '../publishing/use-protection';
import { reportPublished } from '../publishing/pending-restarts';
import { SecretDialog } from './secret-dialog';
import { validateSecretName, SecretNameInput } from './secret-name-input';
import { SecretValueInput } from './secret-value-input';
import { notifyWarning } from '../../ui/notices';
import { WriteWarnings } from '../publishing/write-warnings';
import { ChangedElsewhere, LatestVersion } from '../../ui/changed-elsewhere';
import { usePinned } from '../../ui/use-pinned';

interface PutSecretProps {
  readonly projectId: string;
  /** Undefined if the user enters the name. */
  readonly name?: string | undefined;
  /** The latest state of the secret, if it exists. */
  readonly existing?: Secret | undefined;
  readonly onClose: () => void;
}

/** Returns the start of a sentence, e.g. "3 configs get". */
const describeAffectedConfigs = (keys: readonly string[]): string =>
  keys.length === 1 ? `The config ${keys[0]} gets` : `${keys.length} configs get`;

function notifySaved({ projectId, name, usedBy, isUnchanged, warnings = [] }: Secret): void {
  if (isUnchanged) return reportPublished(`The secret ${name} already has this value. Nothing was changed.`, []);
  const consequence = usedBy.length === 0 ? '' : ` ${describeAffectedConfigs(usedBy)} a new version with this value.`;
  reportPublished(
    `Saved secret ${name}.${consequence}`,
    usedBy.map((key) => ({ projectId, key })),
  );
  // A rotation has no preview that could show these.
  if (warnings.length > 0) notifyWarning(<WriteWarnings warnings={warnings} />);
}

const versionOfMissingSecret = 0;

/** Creates or rotates a secret. */
export function PutSecret({ projectId, name: fixedName, existing: latest, onClose }: PutSecretProps) {
  const pin = usePinned(latest);
  const existing = pin.record;
  const [name, setName] = useState(fixedName ?? '');
  const [value, setValue] = useState('');
  const [shouldKeepPrevious, setShouldKeepPrevious] = useInputState(true);
  const [note, setNote] = useInputState('');
  // Reusing the name of a deleted secret can need approval, which only the server's rejection reveals. The dialog then
  // treats that name as a rotation, so that the user can open a change request.
  const [nameNeedingApproval, setNameNeedingApproval] = useState<string>();
  const { protectsSecrets } = useProtection(projectId);
  const onSaved = (saved: Secret): void => {
    notifySaved(saved);
    onClose();
  };
  const saveSecret = usePutSecret(projectId, onSaved);
  // By default, the server keeps the previous value unless it cannot be decrypted.
  const keepPrevious = shouldKeepPrevious ? undefined : false;
  const asksForName = fixedName === undefined;
  const canOpenChangeRequest = existing !== undefined || name === nameNeedingApproval;
  const label = existing ? 'Rotate secret' : 'Add secret';
  const disabledReason = validateSecretName(name) ?? (value === '' ? 'Enter a value' : undefined);
  const creationTitle = asksForName ? 'Add secret' : `Create secret ${name}`;
  const onError = (error: Error): void => {
    if (hasCode(error, 'approval-required')) setNameNeedingApproval(name);
  };
  const save = ({ emergency }: WriteIntent = {}): void =>
    saveSecret.mutate(
      {
        name,
        value,
        keepPrevious,
        emergency,
        expectedVersion: existing?.version ?? versionOfMissingSecret,
      },
      { onError },
    );
  const openRotation: SendRequest = ({ stages, checks, ignore, requireWork, publishOnApproval }, header, query) => {
    const params = { path: { projectId, name }, header, query };
    const body = {
      value,
      expectedVersion: existing?.version,
      note,
      keepPrevious,
      stages,
      checks,
      ignore,
      requireWork,
      publishOnApproval,
    };
    return dataOf(api.POST('/v1/projects/{projectId}/secrets/{name}/rotations', { params, body }));
  };
  // For a rotation, these buttons replace the dialog's own submit button and error message, and handle Enter.
  // They either write the secret directly (`save`) or open a change request (`openRotation`).
  const rotationActions = (
    <PublishActions
      projectId={projectId}
      label={label}
      disabledReason={disabledReason}
      disabled={pin.isOutdated}
      onPublish={save}
      mutation={saveSecret}
      // A title is required here, but is never sent: the server names a rotation itself.
      buildRequest={() => ({ title: name })}
      sendRequest={openRotation}
      onRequested={onClose}
      scheduling="none"
      needsApproval={protectsSecrets}
      canRollOut={existing !== undefined && existing.usedBy.length > 0}
      rolloutKeys={existing?.usedBy}
      // A project's required stages apply only to protected secrets.
      isExemptFromStages={!protectsSecrets}
    />
  );
  return (
    <SecretDialog
      projectId={projectId}
      title={existing ? `Rotate ${name}` : creationTitle}
      label={label}
      disabledReason={disabledReason}
      isOutdated={pin.isOutdated}
      isPending={saveSecret.isPending}
      error={saveSecret.error}
      onSubmit={save}
      actions={canOpenChangeRequest ? rotationActions : undefined}
      onClose={onClose}
    >
      {asksForName && <SecretNameInput name={name} onChange={setName} autoFocus />}
      <SecretValueInput value={value} onChange={setValue} />
      {existing && (
        <Checkbox
          label="Keep the previous value for seven days"
          description="Lets any editor undo this rotation. Turn it off if that value has leaked."
          checked={shouldKeepPrevious}
          onChange={setShouldKeepPrevious}
        />
      )}
      {existing && <RotationEffects secret={existing} />}
      {canOpenChangeRequest && protectsSecrets && (
        <TextInput
          label="Note for reviewers"
          description="Optional. They never see the value."
          maxLength={500}
          value={note}
          onChange={setNote}
        />
      )}
      <ChangedElsewhere pin={pin} mutation={saveSecret}>
        {latest ? <LatestVersion {...latest} /> : 'The secret was deleted.'}
      </ChangedElsewhere>
    </SecretDialog>
  );
}

const RotationEffects = ({ secret }: { readonly secret: Secret }) => (
  <>
    {secret.undoableUntil && (
      <Text size="sm">This discards the value that the last rotation kept. To get it back, undo first.</Text>
    )}
    {secret.pendingRotations && (
      <Text size="sm">
        Another rotation is pending. A new change request by its author withdraws it, and a new value outdates it.
      </Text>
    )}
    {secret.usedBy.length > 0 && (
      <Text size="sm">
        {describeAffectedConfigs(secret.usedBy)} a new version. In a rollout, both values must work until it ends. A
        wrong password halts the rollout only if your services reconnect.
      </Text>
    )}
  </>
);

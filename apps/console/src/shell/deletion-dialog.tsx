import { Stack, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { formatCount } from '@config-guardian/values';
import { Dialog } from '../ui/dialog';
import { ErrorAlert } from '../ui/error-alert';
import { useConfirmation } from '../ui/use-confirmation';
import { type DeletionPreview, deletionPreviewQuery } from '../api/deletion';
import { instancesQuery } from '../api/queries';
import { QueryView } from '../ui/query-view';
import { ChangeButton } from '../ui/change-button';
import { EnvironmentBadge, isProduction, ProjectName } from '../ui/environment';
import { Leftovers } from '../ui/leftovers';
import { ClockTime, formatDay } from '../ui/relative-time';
import { type Target, TargetSummary } from '../ui/target-summary';
import { UserText } from '../ui/user-text';
import { Form } from '../ui/form';
import { MissingInstances, untrackedReadsNote } from '../editing/publishing/connected-instances';
import { DialogButtons } from '../ui/dialog-buttons';
import { useCanOpen } from '../api/use-permission';

/** Environments count as projects. `other` covers resources that no service reads, such as users. */
type Kind = 'project' | 'config' | 'other';

interface DeletionDialogProps {
  readonly kind: Kind;
  /** The API path of the resource. */
  readonly path: string;
  /**
   * The resource's name. For kind `other`, it is shown instead of the name from the node's preview, which for a chat
   * webhook may be a secret URL.
   */
  readonly name: string;
  /** Whether the user has to type the name. That is always so for anything in production. */
  readonly requiresName?: boolean;
  /** Additional consequences of the deletion. */
  readonly children?: ReactNode;
  /** A custom footer, if there are options other than deleting immediately. */
  readonly footer?: (isConfirmed: boolean) => ReactNode;
  /** Whether the resource has changed since the dialog opened, which disables confirming. */
  readonly isOutdated?: boolean;
  readonly onConfirm?: () => void;
  readonly onClose: () => void;
}

/** Shows what will be deleted, where it is and what uses it. The user can confirm only after this preview has loaded. */
export function DeletionDialog({ path, name, children, onClose, ...props }: DeletionDialogProps) {
  const query = useQuery(deletionPreviewQuery(path));
  return (
    <Dialog onClose={onClose} title={`Delete ${name}?`}>
      <QueryView query={query} height={120}>
        {(preview) => (
          <Confirmation {...props} preview={props.kind === 'other' ? { ...preview, name } : preview} onClose={onClose}>
            {children}
          </Confirmation>
        )}
      </QueryView>
    </Dialog>
  );
}

type ConfirmationProps = Omit<DeletionDialogProps, 'path' | 'name'> & { readonly preview: DeletionPreview };

function Confirmation({ kind, preview, children, footer, onConfirm, onClose, ...props }: ConfirmationProps) {
  const { name, changeRequests } = preview;
  const [typedName, setTypedName] = useInputState('');
  const { confirm, isRunning, error } = useConfirmation(onConfirm, onClose);
  const targets = targetsOf(kind, preview);
  const requiresName = props.requiresName === true || targets.some(isProduction);
  const isConfirmed = !props.isOutdated && (!requiresName || typedName.trim() === name);
  return (
    <Form onSubmit={confirm}>
      <Stack>
        <div className="audience">
          {kind !== 'project' && (
            <b>
              <UserText>{name}</UserText>
            </b>
          )}
          <TargetSummary targets={targets} />
          <MissingInstances unreachableNodes={preview.unreachableNodes} />
        </div>
        {kind !== 'other' && <p className="hint">{untrackedReadsNote}</p>}
        {kind === 'project' && <ProjectImpact {...preview} />}
        {kind === 'config' && <ConfigImpact {...preview} />}
        {children}
        <UserImpact {...preview} />
        {preview.deletedConfigs && <DeletedConfigs {...preview.deletedConfigs} />}
        {changeRequests !== undefined && (
          <p className="error">{formatCount(changeRequests, 'open change request')} cannot be published without it.</p>
        )}
        <RestoreNote {...preview} />
        {requiresName && (
          <TextInput
            label={`Type ${name} to confirm`}
            autoComplete="off"
            data-autofocus
            value={typedName}
            onChange={setTypedName}
          />
        )}
        {error !== undefined && <ErrorAlert error={error} />}
        {footer?.(isConfirmed) ?? (
          <DialogButtons onCancel={onClose} isCancelFocused={!requiresName}>
            <ChangeButton type="submit" color="red" disabled={!isConfirmed} loading={isRunning}>
              Delete
            </ChangeButton>
          </DialogButtons>
        )}
      </Stack>
    </Form>
  );
}

/** The environments that lose something. A config remains in the environments of its project. */
function targetsOf(kind: Kind, preview: DeletionPreview): readonly Target[] {
  const { name, projectName, parentName, environments } = preview;
  // A base project has no outer name. So one name means a base project, and two mean a project and its environment.
  const names = kind === 'project' ? [projectName, name] : [parentName, projectName];
  const [baseName, environment = null] = names.filter((each) => each !== undefined);
  const ownInstances = environments.reduce((rest, each) => rest - each.instances, preview.instances);
  const own = { projectName: baseName, environment, showsBase: environments.length > 0 };
  if (kind === 'other') return [own];
  const others = environments.map((each) => ({ ...own, environment: each.name, instances: each.instances }));
  return [{ ...own, instances: ownInstances }, ...(kind === 'project' ? others : [])];
}

const ConfigImpact = ({ name: key, environments }: DeletionPreview) =>
  environments.length > 0 && (
    <div>
      It remains in these environments until the deletion is promoted:
      <ul className="changes">
        {environments.map((environment) => (
          <EnvironmentReaders key={environment.projectId} environment={environment} configKey={key} />
        ))}
      </ul>
    </div>
  );

interface EnvironmentReadersProps {
  readonly environment: DeletionPreview['environments'][number];
  readonly configKey: string;
}

/** The preview counts the readers of every environment. Their apps are named only where the user has a role. */
function EnvironmentReaders({ environment: { projectId, name, instances }, configKey }: EnvironmentReadersProps) {
  const canOpen = useCanOpen();
  const { data } = useQuery({ ...instancesQuery(projectId, configKey), enabled: instances > 0 && canOpen(projectId) });
  const apps = [...new Set(data?.items.flatMap(({ app, lost }) => (lost ? [] : app)))];
  return (
    <li>
      <EnvironmentBadge project={{ environment: name }} />{' '}
      {instances === 0 ? 'no connected instances' : <b>delivered to {formatCount(instances, 'instance')}</b>}
      {instances > 0 && apps.length > 0 && <UserText>{` of ${apps.join(', ')}`}</UserText>}
    </li>
  );
}

const ProjectImpact = ({ configs, environments }: DeletionPreview) => (
  <div>
    This also deletes
    <ul className="changes">
      <li>{formatCount(configs, 'config')} in this project</li>
      {environments.map((environment) => (
        <li key={environment.projectId}>
          <EnvironmentBadge project={{ environment: environment.name }} /> {formatCount(environment.configs, 'config')}
        </li>
      ))}
    </ul>
  </div>
);

const DeletedConfigs = ({ count, names }: NonNullable<DeletionPreview['deletedConfigs']>) => (
  <div>
    <b className="error">Restoring {formatCount(count, 'deleted config')} will need another schema.</b>
    <ul className="changes">
      {names.map((name) => (
        <li key={name}>
          <UserText>{name}</UserText>
        </li>
      ))}
      {names.length > 0 && count > names.length && <li>and {count - names.length} more</li>}
    </ul>
  </div>
);

const UserImpact = ({ tokens, soleAdminOf, leftovers }: DeletionPreview) => (
  <>
    {leftovers && <Leftovers {...leftovers} />}
    {tokens && (
      <div>
        These API tokens are revoked permanently:
        <ul className="changes">
          {tokens.map(({ id, name, lastUsedOn }) => (
            <li key={id}>
              <b>
                <UserText>{name}</UserText>
              </b>{' '}
              <span className="hint">{lastUsedOn ? `last used on ${formatDay(lastUsedOn)}` : 'never used'}</span>
            </li>
          ))}
        </ul>
      </div>
    )}
    {soleAdminOf && (
      <div>
        <b className="error">No other user is an admin of these projects:</b>
        <ul className="changes">
          {soleAdminOf.map(({ projectId, projectName, parentName }) => (
            <li key={projectId}>
              <ProjectName projectName={parentName ?? projectName} environment={parentName ? projectName : null} />
            </li>
          ))}
        </ul>
        <p className="hint">Give another member the admin role, or system administrators will have to manage them.</p>
      </div>
    )}
  </>
);

/** The node reports a far-future date for items that can be restored for as long as their project exists. */
const farFutureYear = '2100';

function RestoreNote({ restorableUntil }: DeletionPreview) {
  if (restorableUntil === null) return <p>This cannot be undone.</p>;
  if (restorableUntil > farFutureYear) return <p>It can be restored later, with its history.</p>;
  return (
    <p>
      It can be restored until <ClockTime time={restorableUntil} />.
    </p>
  );
}

import { Button, Group, Modal, Stack, TextInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useState } from 'react';
import type { DeletionPreview } from '../api/deletion';
import { deletionPreview } from '../api/deletion';
import { Awaited } from '../ui/awaited';
import { ChangeButton } from '../ui/change-button';
import { EnvironmentBadge, isProduction } from '../ui/environment';
import { ClockTime } from '../ui/when';
import { Written } from '../ui/written-text';
import { instancesRun } from './audience';

/** Environments count as projects. `other` covers resources that no service reads, such as users. */
type Kind = 'project' | 'config' | 'other';

interface DeletionDialogProps {
  readonly kind: Kind;
  /** The API path of the resource. */
  readonly path: string;
  /** For kind `other`, this replaces the name in the preview, which may be a chat webhook's secret URL. */
  readonly name: string;
  /** Additional consequences of the deletion. */
  readonly children?: ReactNode;
  /** A custom footer, if there are options other than deleting immediately. */
  readonly ways?: (isConfirmed: boolean) => ReactNode;
  readonly onConfirm?: () => void;
  readonly onClose: () => void;
}

/** Shows what will be deleted, where it is and what uses it. Deleting is not possible until that has loaded. */
export function DeletionDialog({ path, name, children, onClose, ...props }: DeletionDialogProps) {
  const answer = useQuery(deletionPreview(path));
  return (
    <Modal opened onClose={onClose} title={`Delete ${name}?`}>
      <Awaited answer={answer} height={120}>
        {(preview) => (
          <Confirmation {...props} preview={props.kind === 'other' ? { ...preview, name } : preview} onClose={onClose}>
            {children}
          </Confirmation>
        )}
      </Awaited>
    </Modal>
  );
}

type ConfirmationProps = Omit<DeletionDialogProps, 'path' | 'name'> & { readonly preview: DeletionPreview };

function Confirmation({ kind, preview, children, ways, onConfirm, onClose }: ConfirmationProps) {
  const { name } = preview;
  const [typed, setTyped] = useState('');
  const isTyped = touchesProduction(kind, preview);
  const isConfirmed = !isTyped || typed.trim() === name;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (!onConfirm) return;
        onClose();
        onConfirm();
      }}
    >
      <Stack>
        <Place kind={kind} {...preview} />
        {kind === 'project' && <OfProject {...preview} />}
        {kind === 'config' && <OfConfig {...preview} />}
        {children}
        <Return {...preview} />
        {isTyped && (
          <TextInput
            label={`Type ${name} to confirm`}
            autoComplete="off"
            data-autofocus
            value={typed}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
        )}
        {ways?.(isConfirmed) ?? (
          <Group justify="flex-end">
            <Button variant="default" onClick={onClose} data-autofocus={!isTyped || undefined}>
              Cancel
            </Button>
            <ChangeButton type="submit" color="red" disabled={!isConfirmed}>
              Delete
            </ChangeButton>
          </Group>
        )}
      </Stack>
    </form>
  );
}

/** Whether the deletion affects a production environment. */
function touchesProduction(kind: Kind, { name, projectId, projectName, parentName, environments }: DeletionPreview) {
  const isIt = (environment: string): boolean => isProduction({ environment });
  if (kind === 'project')
    return environments.some((each) => isIt(each.name)) || (projectId !== undefined && isIt(name));
  return parentName !== undefined && projectName !== undefined && isIt(projectName);
}

function Place({ kind, name, projectName, parentName }: DeletionPreview & { readonly kind: Kind }) {
  if (projectName === undefined) return <Name text={name} />;
  if (kind === 'project') return <InEnvironment environment={name} project={projectName} />;
  return (
    <p>
      <Name text={name} />
      {' in '}
      {parentName === undefined ? (
        <Written>{projectName}</Written>
      ) : (
        <InEnvironment environment={projectName} project={parentName} />
      )}
    </p>
  );
}

const Name = ({ text }: { text: string }) => (
  <b>
    <Written>{text}</Written>
  </b>
);

const InEnvironment = ({ environment, project }: { environment: string; project: string }) => (
  <span>
    <EnvironmentBadge project={{ environment }} /> of <Written>{project}</Written>
  </span>
);

interface UseProps extends Pick<DeletionPreview, 'unreachableNodes'> {
  readonly count: number;
}

const Use = ({ count, unreachableNodes = [] }: UseProps) => (
  <p className={count > 0 ? 'error' : undefined}>
    {instancesRun(count)}.
    {unreachableNodes.length > 0 && ` There may be more: ${unreachableNodes.join(', ')} did not respond.`}
  </p>
);

function OfConfig({ instances, environments, unreachableNodes }: DeletionPreview) {
  const elsewhere = environments.reduce((sum, environment) => sum + environment.instances, 0);
  return (
    <>
      <Use count={instances - elsewhere} unreachableNodes={unreachableNodes} />
      {environments.length > 0 && (
        <p>It remains in {environments.map(({ name }) => name).join(' and ')} until the deletion is promoted.</p>
      )}
    </>
  );
}

const configsOf = (count: number): string => `${count} ${count === 1 ? 'config' : 'configs'}`;

const OfProject = ({ configs, instances, environments, unreachableNodes }: DeletionPreview) => (
  <>
    <Use count={instances} unreachableNodes={unreachableNodes} />
    <div>
      This also deletes
      <ul className="changes">
        <li>{configsOf(configs)} in this project</li>
        {environments.map((environment) => (
          <li key={environment.projectId}>
            <EnvironmentBadge project={{ environment: environment.name }} /> {configsOf(environment.configs)},{' '}
            {environment.instances === 0 ? 'no services' : `${environment.instances} running`}
          </li>
        ))}
      </ul>
    </div>
  </>
);

/** The node reports a far-future date for items that can be restored for as long as their project exists. */
const withoutEnd = '2100';

const Return = ({ restorableUntil }: DeletionPreview) => (
  <p>
    {restorableUntil === null ? (
      'This cannot be undone.'
    ) : restorableUntil > withoutEnd ? (
      'It can be restored later, with its history.'
    ) : (
      <>
        It can be restored until <ClockTime time={restorableUntil} />.
      </>
    )}
  </p>
);

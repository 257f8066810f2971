import { capWarnings, createWarning, truncate, type Warning } from '@config-guardian/values';
import { Alert, Button } from '@mantine/core';
import type { DryRun } from '../../api/dry-run';
import { messageOf } from '../../api/problem';
import { formatPointer } from '../../json/pointer-labels';
import { Icon } from '../../ui/icons';
import { ScheduledTime } from '../../ui/scheduled-time';
import { ServerMessage } from '../../ui/server-message';
import { UserText } from '../../ui/user-text';
import { WriteWarnings } from './write-warnings';
import type { ApiSchemas } from '../../api/client';
import { findReplacedPlaintext } from '../../json/secret-references';
import { toChanges } from '../../ui/change-list';

export const warningsOf = (dryRun: DryRun): readonly Warning[] =>
  capWarnings([...dryRun.warnings, ...findRestoredTemporaryValues(dryRun)]);

/** Shows all warnings of one dry run. */
export function DryRunWarnings({ dryRun }: { dryRun: DryRun }) {
  const { previews } = dryRun;
  const warnings = warningsOf(dryRun).map((warning) => {
    const detail = findDetail(warning, previews);
    return detail ? { ...warning, message: `${warning.message} ${detail}` } : warning;
  });
  return (
    <>
      <DryRunFailure dryRun={dryRun} />
      <WriteWarnings warnings={warnings} projectIds={previews.map(({ projectId }) => projectId)} />
      <PlaintextWarning previews={previews} />
      <AffectedRequestsWarning dryRun={dryRun} />
    </>
  );
}

/**
 * Builds the missing warnings about temporary values that a change restores. For a plain update, the server reports
 * such values only in the item's preview. An editor's rollback and a rollback to a point in time are plain updates.
 */
function findRestoredTemporaryValues({ previews, warnings }: DryRun): readonly Warning[] {
  return previews.flatMap(({ projectId, key, expiryWarnings = [] }) =>
    expiryWarnings
      .filter(({ kind }) => kind === 'brings-back')
      .map(({ requestId, message }) =>
        createWarning('temporary-value-restored', { projectId, key, requestId }, message),
      )
      .filter(({ message }) => !warnings.some((other) => other.projectId === projectId && other.message === message)),
  );
}

/** Returns the remedy in the console, or a fact that only the item's preview has. */
function findDetail({ code, projectId, key, requestId }: Warning, previews: DryRun['previews']): string | undefined {
  if (code === 'secret-rotated-since') return 'Undo its rotation or set it again on the Secrets page.';
  const preview = previews.find((item) => item.projectId === projectId && item.key === key);
  const haltReason = preview?.affectedRequests?.find(({ id }) => id === requestId)?.haltReason;
  if (code === 'halted-change-repeated' && haltReason) return `Reason: ${haltReason}`;
  const canUndo = preview?.expiryWarnings?.some((each) => each.requestId === requestId && each.undoIndex !== undefined);
  if (code !== 'temporary-value-restored' || !canUndo) return undefined;
  return 'To keep the expiry, undo the change that removed the value instead, under Activity.';
}

const maxListed = 10;

/** Lists the open or scheduled change requests that change the same values, unless a warning already names them. */
function AffectedRequestsWarning({ dryRun: { previews, warnings } }: { dryRun: DryRun }) {
  const affected = previews
    .flatMap(({ projectId, key, affectedRequests = [] }) =>
      affectedRequests.map((request) => ({ ...request, projectId, key })),
    )
    .filter(({ id }) => !warnings.some(({ requestId }) => requestId === id));
  if (affected.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" title="This affects other change requests">
      <ul className="changes">
        {affected
          .slice(0, maxListed)
          .map(({ id, title, publishAt, pointer, projectId, key, isRollingOut, haltReason }) => (
            <li key={`${id} ${projectId} ${key}`}>
              “<UserText>{title}</UserText>” also changes{' '}
              <UserText isCode>{pointer === '' ? key : `${key} › ${formatPointer(pointer)}`}</UserText>
              {isRollingOut &&
                '. It is being rolled out, and an emergency change, an undo or a scheduled change halts it.'}
              {haltReason && (
                <div>
                  <strong>Its rollout was halted, and you are setting one of the same values:</strong>{' '}
                  <UserText>{haltReason}</UserText>
                </div>
              )}
              {publishAt !== null && !isRollingOut && !haltReason && (
                <>
                  , at <ScheduledTime time={publishAt} timeZone={null} />
                </>
              )}
            </li>
          ))}
        {affected.length > maxListed && <li>and {affected.length - maxListed} more</li>}
      </ul>
      They may replace your values when they are published, or need an update and a new approval.
      {affected.some(({ publishAt, isRollingOut }) => publishAt !== null && !isRollingOut) &&
        ' An emergency change stops the scheduled ones.'}
    </Alert>
  );
}

function DryRunFailure({ dryRun: { error, retry } }: { dryRun: DryRun }) {
  if (!error) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" title="Could not check this change for warnings">
      <div>
        <UserText>
          <ServerMessage text={messageOf(error)} />
        </UserText>
      </div>
      <Button mt="xs" size="xs" variant="default" loading={!retry} onClick={retry}>
        Check again
      </Button>
    </Alert>
  );
}

/** Moving a value to a secret is no mistake, so the server has no warning for it. But the user has a step left. */
function PlaintextWarning({ previews }: { previews: readonly ApiSchemas['DryRunItemDto'][] }) {
  const names = previews.flatMap(({ key, changes }) =>
    findReplacedPlaintext(toChanges(changes)).map((pointer) => (pointer ? `${key} › ${formatPointer(pointer)}` : key)),
  );
  if (names.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} title="The old value remains in the history">
      Anyone with access can still read the old value of{' '}
      <UserText>{truncate([...new Set(names)].join(', '), 500)}</UserText>. Change that password or key at its source,
      then rotate the secret without keeping the previous value.
    </Alert>
  );
}

import { useQueries, useQuery } from '@tanstack/react-query';
import { type Activity, changesOnlyCopies } from '../../api/activity';
import { projectPermissionsQuery } from '../../api/queries';
import { UndoRotationButton } from '../../editing/secret-inputs/undo-rotation-button';
import { InlineLink } from '../../ui/links';
import { UserText } from '../../ui/user-text';
import type { Incident } from './incidents';
import { lastGoodQuery, RestoreValues } from './restore-values';
import { SharedChangeRemedies } from './shared-change-remedy';
import { UndoButton } from './undo-button';

/** Offers the ways back from an incident's likely suspects. Each goes through the project's protection as usual. */
export function Remedies({ incident: { id, change, otherSuspects, apps } }: { readonly incident: Incident }) {
  const projectIds = [...new Set(apps.map(({ projectId }) => projectId))];
  const access = useQueries({ queries: projectIds.map(projectPermissionsQuery) });
  if (access.some(({ isPending }) => isPending)) return null;
  const editableIds = projectIds.filter((_id, position) =>
    access[position]?.data?.permissions.includes('config.update'),
  );
  const suspects = [change, ...otherSuspects];
  if (suspects.every(isUnlink)) return <LinkAgain projectId={apps[0].projectId} />;
  if (suspects.every(changesOnlyCopies)) return <SharedChangeRemedies suspects={suspects} />;
  if (editableIds.length === 0)
    return (
      <span>
        {suspects.every(({ isUndone }) => isUndone)
          ? 'Undone. The recovery is not confirmed yet.'
          : 'Ask an editor to undo it.'}
      </span>
    );

  const ownSuspects = suspects.filter((suspect) => !changesOnlyCopies(suspect));
  return (
    <>
      <SharedChangeRemedies suspects={suspects} />
      {!apps[0].isUnexplained && <RestoreValues incidentId={id} projectIds={editableIds} />}
      {change.undo?.isExact && <UndoButton change={change} variant="default" />}
      {latestRotationsOf(ownSuspects).map((suspect) => (
        <RotationRemedy key={suspect.index} incidentId={id} change={suspect} projectId={apps[0].projectId} />
      ))}
    </>
  );
}

const isUnlink = (change: Activity): boolean =>
  changesOnlyCopies(change) && change.items.every(({ operation }) => operation === 'delete');

const LinkAgain = ({ projectId }: { readonly projectId: string }) => (
  <span>
    If it is still shared, an admin can link it again under{' '}
    <InlineLink to="/projects/$projectId/shared-configs" params={{ projectId }} c="inherit">
      Shared configs
    </InlineLink>
    .
  </span>
);

/** Only the latest rotation of a secret can be undone. */
function latestRotationsOf(suspects: readonly Activity[]): readonly Activity[] {
  const oldestFirst = suspects.filter(({ rotation }) => rotation).toSorted((a, b) => a.index - b.index);
  return [...new Map(oldestFirst.map((change) => [change.rotation?.name, change])).values()];
}

interface RotationProps {
  readonly incidentId: string;
  readonly change: Activity;
  readonly projectId: string;
}

/** Offers the undo only if it restores the last good value. */
function RotationRemedy({ incidentId, change, projectId }: RotationProps) {
  const { undoableSecret, rotation } = change;
  const projectIds = [undoableSecret?.projectId ?? projectId];
  const { data: proposal, isPending } = useQuery(lastGoodQuery({ incidentId, projectIds }));
  if (isPending) return null;
  const { lastGoodValue } = proposal?.secretDetails?.find(({ name }) => name === rotation?.name) ?? {};
  if (undoableSecret && lastGoodValue === 'previous')
    return (
      <span>
        <UndoRotationButton secret={undoableSecret} size="xs" variant="filled" color="red" /> the rotation of{' '}
        <UserText isCode>{undoableSecret.name}</UserText>
      </span>
    );
  return (
    <span>
      The rotation of <UserText isCode>{rotation?.name}</UserText>{' '}
      {explainMissingUndo(change, lastGoodValue === 'older')}{' '}
      <InlineLink to="/projects/$projectId/secrets" params={{ projectId }} c="inherit">
        View secrets
      </InlineLink>
    </span>
  );
}

function explainMissingUndo({ undoableSecret }: Activity, isLastGoodOlder: boolean): string {
  if (isLastGoodOlder) return 'should not be undone: the previous value is not known to be good.';
  return undoableSecret
    ? 'replaced a value that is not known to be good.'
    : 'is already undone, or its previous value is not kept.';
}

import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import type { Activity } from '../../api/activity';
import { linksQuery } from '../../api/shares';
import { fullNameOf } from '../../ui/environment';
import { InlineLink } from '../../ui/links';
import { UserText } from '../../ui/user-text';
import { UnlinkDialog } from '../sharing/unlink-dialog';
import { usePermission } from '../../api/use-permission';

type Item = Activity['items'][number];

interface ChangedCopy {
  readonly change: Activity;
  readonly item: Item;
  readonly source: NonNullable<Item['source']>;
}

/** A consumer cannot undo a change of a shared config. It can ask the owner, or unlink the config and roll it back. */
export function SharedChangeRemedies({ suspects }: { readonly suspects: readonly Activity[] }) {
  const copies = suspects.flatMap((change) =>
    change.items.flatMap((item) => (item.source ? { change, item, source: item.source } : [])),
  );
  // The most likely suspect comes first, and stands for the other changes of its config.
  const distinct = copies.filter(
    ({ item }, position) =>
      position === copies.findIndex((other) => other.item.projectId === item.projectId && other.item.key === item.key),
  );
  return distinct.map((copy) => <CopyRemedy key={`${copy.item.projectId} ${copy.item.key}`} {...copy} />);
}

function CopyRemedy({ change, item: { projectId, key, operation }, source }: ChangedCopy) {
  const { data: links, isPending } = useQuery(linksQuery(projectId));
  const canUnlink = usePermission(projectId, 'project.update');
  const [isUnlinking, dialog] = useDisclosure();
  if (isPending) return null;
  const link = links?.find((each) => each.key === key && each.source.projectId === source.projectId && each.isLinked);
  if (links && !link) return <Unlinked projectId={projectId} configKey={key} isDeleted={operation === 'delete'} />;
  const teams = link?.ownerTeams?.join(' or ');
  // The kept config would have the rotated secret too.
  const canKeep = link && !change.rotation && canUnlink;
  return (
    <>
      <span>
        <UserText>
          Ask an editor of {fullNameOf(source)} to undo the shared change{teams && `: the team ${teams}`}.
        </UserText>
      </span>
      {canKeep && (
        <Button size="xs" color="red" onClick={dialog.open}>
          Unlink and keep {key}
        </Button>
      )}
      {link && isUnlinking && <UnlinkDialog projectId={projectId} link={link} onClose={dialog.close} />}
    </>
  );
}

interface UnlinkedProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly isDeleted: boolean;
}

const Unlinked = ({ projectId, configKey: key, isDeleted }: UnlinkedProps) => (
  <span>
    <UserText isCode>{key}</UserText> is no longer linked.{' '}
    {isDeleted ? (
      <InlineLink to="/projects/$projectId/shared-configs" params={{ projectId }} c="inherit">
        Link it again
      </InlineLink>
    ) : (
      <InlineLink
        to="/projects/$projectId/configs/$key"
        params={{ projectId, key }}
        search={{ tab: 'history' }}
        c="inherit"
      >
        Roll it back to an earlier version
      </InlineLink>
    )}
  </span>
);

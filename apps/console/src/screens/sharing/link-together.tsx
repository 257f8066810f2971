import { Checkbox, Stack } from '@mantine/core';
import { useState } from 'react';
import { formatCount } from '@config-guardian/values';
import type { WaitingLink } from '../../api/overview';
import { useAction } from '../../api/actions';
import { messageOf } from '../../api/problem';
import { fullNameOf, ProjectName } from '../../ui/environment';
import { FormDialog } from '../../ui/form-dialog';
import { notifySuccess } from '../../ui/notices';
import { Person } from '../../ui/people';
import { UserText } from '../../ui/user-text';
import { linkConfig } from './share-and-link';

/** One refusal does not stop the other links. Resolves with the reason for each refusal. */
async function linkEach(links: readonly WaitingLink[]): Promise<ReadonlyMap<WaitingLink, string>> {
  const refusals = new Map<WaitingLink, string>();
  for (const link of links)
    await linkConfig(link.key, link.consumer.projectId, link.source.projectId).catch((error: unknown) =>
      refusals.set(link, messageOf(error)),
    );
  return refusals;
}

interface LinkTogetherProps {
  /** The shares of one key. */
  readonly links: readonly WaitingLink[];
  readonly onClose: () => void;
}

/** Links a shared config in many projects. It stays open with those that were refused. */
export function LinkTogether({ links, onClose }: LinkTogetherProps) {
  const key = links[0]?.key;
  const [remaining, setRemaining] = useState(() =>
    links.toSorted((a, b) => fullNameOf(a.consumer).localeCompare(fullNameOf(b.consumer))),
  );
  const [selected, setSelected] = useState(links);
  const linking = useAction({
    mutationFn: linkEach,
    onSuccess: (refusals, attempted) => {
      setRemaining(remaining.filter((link) => refusals.has(link) || !attempted.includes(link)));
      setSelected([...refusals.keys()]);
      if (refusals.size > 0) return;
      notifySuccess(`Linked ${key} in ${formatCount(attempted.length, 'environment')}.`);
      onClose();
    },
  });
  const refusals = linking.data;
  const linkedCount = links.length - remaining.length;
  const error = refusals?.size ? new Error(`${linkedCount} linked, ${refusals.size} refused.`) : null;
  const toggle = (link: WaitingLink): void =>
    setSelected(selected.includes(link) ? selected.filter((other) => other !== link) : [...selected, link]);
  return (
    <FormDialog
      title={`Link ${key}?`}
      submitLabel={`Link in ${formatCount(selected.length, 'environment')}`}
      canSubmit={selected.length > 0}
      mutation={{ isPending: linking.isPending, error }}
      onSubmit={() => linking.mutate(selected)}
      onClose={onClose}
    >
      <p>
        Each gets a read-only copy. From then on, the owner’s changes reach your services, under the owner’s approvals
        and safeguards.
      </p>
      <Stack gap="xs">
        {remaining.map((link) => (
          <Checkbox
            key={`${link.consumer.projectId} ${link.source.projectId}`}
            label={<ProjectName {...link.consumer} />}
            description={
              <>
                from <UserText>{fullNameOf(link.source)}</UserText>, shared by{' '}
                <Person id={link.createdBy} name={link.createdByName} />
              </>
            }
            error={refusals?.has(link) && <UserText>{refusals.get(link)}</UserText>}
            checked={selected.includes(link)}
            onChange={() => toggle(link)}
          />
        ))}
      </Stack>
    </FormDialog>
  );
}

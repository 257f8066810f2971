import { CloseButton } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import type { Shapes } from '../../api/client';
import { Subject, useSubject } from '../../api/subject';
import type { ConfigEditing } from '../../document/config-editing';
import { baseOf } from '../../document/config-editing';
import type { Place } from '../../document/drafts';
import { tellRefusal } from '../../publishing/asked';
import type { Project } from '../../shell/family';
import { useFamily } from '../../shell/family';
import { PublishButton } from '../../shell/publish-button';
import { environmentOf } from '../../ui/environment';
import { Arrival } from './arrival';
import { PromoteConfig } from './promote-config';
import type { Seen } from './publication';
import { bringBack, requestedText } from './publication';

interface Publication {
  readonly written: Shapes['ConfigDto'];
  /** The version that an undo rolls back to. */
  readonly before: Seen;
  /** The version that was rolled back to, if this was an undo. */
  readonly broughtBack?: number | undefined;
  /** The environments that it was promoted to from this notice. */
  readonly promotedTo?: readonly string[];
}

/**
 * The last publication of each config in this tab, so that it can still be undone when the user returns to the config.
 */
const publications = new Subject<ReadonlyMap<string, Publication>>(new Map());
const nameOf = ({ projectId, key }: Place): string => `${projectId} ${key}`;

export const tellPublished = (written: Publication['written'], before: Seen, broughtBack?: number): void =>
  publications.set(new Map(publications.get()).set(nameOf(written), { written, before, broughtBack }));

function close(place: Place): void {
  const others = new Map(publications.get());
  others.delete(nameOf(place));
  publications.set(others);
}

interface PublishedVersionProps {
  readonly current: Shapes['ConfigDto'];
  readonly editing: ConfigEditing;
}

/** Confirms a publication and shows its rollout. Offers an undo while it is still the latest version. */
export function PublishedVersion({ current, editing }: PublishedVersionProps) {
  const publication = useSubject(publications).get(nameOf(current));
  const undo = useMutation({
    mutationFn: ({ written, before }: Publication) => bringBack(written, before, ''),
    onSuccess: (next, { written, before }) => {
      const theirs = baseOf(next);
      const outcome = editing.compareWith(theirs);
      // Merge any edits made in the meantime, unless they conflict.
      if (outcome?.conflicts.length === 0) editing.mergeInto(theirs, outcome, new Set());
      tellPublished(next, baseOf(written), before.version);
    },
    onError: (error, { written, before }) =>
      tellRefusal(error, () => {
        const { key, version } = written;
        return requestedText(
          written,
          version,
          { text: before.text, note: '' },
          `Roll back ${key} to version ${before.version}`,
        );
      }),
  });
  const isNewest = publication?.written.version === current.version;
  const family = useFamily(current.projectId);
  const isBase = family?.isDivided === true && family.here.parentId === null;
  const { promotedTo = [] } = publication ?? {};
  const notePromotion = ({ environment }: Project): void => {
    if (!publication || !environment) return;
    const next = { ...publication, promotedTo: [...promotedTo, environment] };
    publications.set(new Map(publications.get()).set(nameOf(current), next));
  };
  return (
    <div className="published" role="status">
      {publication && isNewest && (
        <>
          <span>
            Version {current.version} published
            {family?.isDivided && ` in ${environmentOf(family.here)}`}
            {publication.broughtBack !== undefined && `: rolled back to version ${publication.broughtBack}`}.{' '}
            {isBase &&
              `${promotedTo.length > 0 ? `Promoted to ${promotedTo.join(' and ')}` : 'Not promoted to any environment yet'}. `}
            <Arrival projectId={current.projectId} index={publication.written.modIndex} />
          </span>
          {isBase && (
            <PromoteConfig projectId={current.projectId} configKey={current.key} onPromoted={notePromotion} isSmall />
          )}
          <PublishButton
            projectId={current.projectId}
            size="compact-sm"
            variant="default"
            onClick={() => undo.mutate(publication)}
            loading={undo.isPending}
          >
            Undo version {current.version}
            {family?.isDivided && ` in ${environmentOf(family.here)}`}
          </PublishButton>
          <CloseButton aria-label="Dismiss" onClick={() => close(current)} />
        </>
      )}
    </div>
  );
}

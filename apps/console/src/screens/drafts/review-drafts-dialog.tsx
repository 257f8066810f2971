import { Modal } from '@mantine/core';
import { useEffect } from 'react';
import { useDrafts } from '../../editing/document/drafts';
import type { ProjectFamily } from '../../ui/project-family';
import { PublishDrafts } from './publish-drafts';

/** Reviews the drafts of all environments. It stays open until none is left, so they can be published in parts. */
export function ReviewDraftsDialog({ family, onClose }: { family: ProjectFamily; onClose: () => void }) {
  const drafts = useDrafts(...family.accessible.map(({ id }) => id));
  useEffect(() => {
    if (drafts.length === 0) onClose();
  }, [drafts.length, onClose]);
  if (drafts.length === 0) return null;
  return (
    <Modal opened onClose={onClose} size="xl" title="Review drafts">
      <PublishDrafts family={family} drafts={drafts} />
    </Modal>
  );
}

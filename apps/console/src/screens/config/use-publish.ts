import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { hasCode } from '../../api/problem';
import { config, queryClient } from '../../api/queries';
import type { EditSession } from '../../document/edit-session';
import { baseOf } from '../../document/edit-session';
import type { Publication } from './publication';
import { publishText } from './publication';
import { notifyPublished } from './published-version';

/** Publishes the draft. While the write is being retried, `retryReason` says why. */
export function usePublish({ projectId, key }: ApiSchemas['ConfigDto'], editSession: EditSession, onDone: () => void) {
  const [retryReason, setRetryReason] = useState<string>();
  const publish = useMutation({
    mutationFn: (publication: Publication) =>
      publishText({ projectId, key }, editSession.base.get().version, publication, setRetryReason),
    onSettled: () => setRetryReason(undefined),
    onSuccess: (published) => {
      const before = editSession.base.get();
      editSession.markPublished(baseOf(published));
      onDone();
      notifyPublished(published, before);
    },
    // Another user published first. Fetch their version, so that the page can offer a merge.
    onError: (error) => hasCode(error, 'version-conflict') && queryClient.invalidateQueries(config(projectId, key)),
  });
  return { publish, waitsFor: retryReason };
}

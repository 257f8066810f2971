import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import type { Shapes } from '../../api/client';
import { hasCode } from '../../api/problem';
import { config, queries } from '../../api/queries';
import type { ConfigEditing } from '../../document/config-editing';
import { baseOf } from '../../document/config-editing';
import type { Publication } from './publication';
import { publishText } from './publication';
import { tellPublished } from './published-version';

/** Publishes the draft. While the write is being retried, `retryReason` says why. */
export function usePublish({ projectId, key }: Shapes['ConfigDto'], editing: ConfigEditing, onDone: () => void) {
  const [waitsFor, setWaitsFor] = useState<string>();
  const publish = useMutation({
    mutationFn: (publication: Publication) =>
      publishText({ projectId, key }, editing.base.get().version, publication, setWaitsFor),
    onSettled: () => setWaitsFor(undefined),
    onSuccess: (written) => {
      const before = editing.base.get();
      editing.published(baseOf(written));
      onDone();
      tellPublished(written, before);
    },
    // Another user published first. Fetch their version, so that the page can offer a merge.
    onError: (error) => hasCode(error, 'version-conflict') && queries.invalidateQueries(config(projectId, key)),
  });
  return { publish, waitsFor };
}

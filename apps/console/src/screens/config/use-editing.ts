import { useQuery } from '@tanstack/react-query';
import { useEffect, useMemo, useState } from 'react';
import type { Shapes } from '../../api/client';
import { checkBySchema, checkConfig } from '../../api/content-check';
import { secrets } from '../../api/secrets';
import { Subject, useSubject } from '../../api/subject';
import type { ConfigEditing } from '../../document/config-editing';
import { baseOf } from '../../document/config-editing';
import { useVerdict } from '../../document/use-verdict';
import type { ErrorsByPlace } from '../../form/form-context';
import type { PlacedErrors } from '../../form/place-errors';
import { placeErrors } from '../../form/place-errors';

/** The state of the draft: its changes, its errors, and whether a newer version has been published. */
export function useEditing(
  current: Pick<Shapes['ConfigDto'], 'projectId' | 'key' | 'version' | 'content'>,
  editing: ConfigEditing,
  /** Validate against this schema instead of the config's current one. */
  schemaId?: string,
) {
  const { projectId, key } = current;
  const view = useSubject(editing.document.view);
  const base = useSubject(editing.base);
  const { root, mistakes } = view.parsed;
  const changes = useMemo(() => editing.changes(), [editing, view, base]);
  useEffect(() => editing.follow(), [editing]);

  // Revalidate when the set of secrets changes, e.g. when a missing one is created.
  const { data: known = [] } = useQuery(secrets(projectId));
  const names = known.map(({ name }) => name).join();
  const check = useMemo(
    () => (schemaId === undefined ? checkConfig(projectId, key) : checkBySchema(schemaId)),
    [projectId, key, schemaId, names],
  );
  const verdict = useVerdict(root && changes && changes.length > 0 ? view.text : undefined, check);
  // Keep the previous errors until the new text is validated, so that they do not flicker on every keystroke.
  const errors = changes?.length === 0 ? [] : (verdict?.errors ?? []);

  const [places] = useState(() => new Subject<ErrorsByPlace>(new Map()));
  const { byPlace, diagnostics: shown } = useMemo((): PlacedErrors => {
    if (!root) return { byPlace: new Map(), diagnostics: mistakes.map((each) => ({ ...each, severity: 'error' })) };
    return placeErrors(root, errors);
  }, [root, mistakes, verdict, changes]);
  useEffect(() => places.set(byPlace), [places, byPlace]);

  /** Whether the errors are for the current text. */
  const isChecked = !root || changes?.length === 0 || verdict?.text === view.text;

  const isNewer = current.version > base.version;
  // The newer version only rotated a referenced secret, so the draft can be rebased onto it unchanged.
  const isSame = isNewer && baseOf(current).text === base.text;
  const isOutdated = isNewer && !isSame;
  useEffect(() => {
    if (isSame) editing.published(baseOf(current));
    else if (isOutdated && changes?.length === 0) editing.takeOver(baseOf(current));
  }, [isSame, isOutdated, changes, current, editing]);
  return {
    view,
    base,
    root,
    changes,
    errors: shown,
    isChecked,
    places,
    isOutdated: isOutdated && changes?.length !== 0,
  };
}

export type EditingState = ReturnType<typeof useEditing>;

import type { Deadline } from '../../common/deadline';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import type { History } from '../../storage/consensus/history';
import { secretNamesIn } from '../secret-values/secret-references';
import { secrets } from '../secret-values/secrets.table';

/** An undo reverses the write just before it, so a secret that had only such pairs has its old value. */
const changedSecretsSql = `SELECT subject_id AS name FROM audit_records
  WHERE project_id = $1 AND index > $2 AND index <= $3 AND outcome = 'applied'
    AND split_part(command, '@', 1) IN ('secret.put', 'secret.undo', 'secret.delete')
  GROUP BY subject_id
  HAVING replace(string_agg(split_part(command, '@', 1) || ';', '' ORDER BY index), 'secret.put;secret.undo;', '') <> ''`;

/** Returns those of the secrets that the content references whose value has changed. */
export type ChangedSecretsLookup = (content: string | null) => readonly string[];

export const noChangedSecrets: ChangedSecretsLookup = () => [];

/** Finds the secrets that were rotated or deleted between two log indexes. */
export async function findChangedSecrets(
  { state, appliedIndex }: ConsensusService,
  history: History,
  {
    projectId,
    after,
    upTo = appliedIndex,
  }: { readonly projectId: string; readonly after: number; readonly upTo?: number },
  deadline: Deadline,
): Promise<ChangedSecretsLookup> {
  if ([...state.of(secrets).list('byProject', [projectId])].every(({ modIndex }) => modIndex <= after))
    return noChangedSecrets;
  const rows = await history.at(appliedIndex, deadline, (transaction) =>
    transaction.query<{ name: string }[]>(changedSecretsSql, [projectId, after, Math.min(upTo, appliedIndex)]),
  );
  const names = new Set(rows.map(({ name }) => name));
  return (content) => (content === null ? [] : secretNamesIn(content, true).filter((name) => names.has(name)));
}

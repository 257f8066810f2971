// Applies the server's content rules where no dry run can: with a node before 0.7.0, for a viewer's `cg diff`, and for
// changes that are invalid or larger than one changeset.
import { describeDuplicateProperties } from '@config-guardian/protocols';
import {
  createWarning,
  findMisspelledFields,
  findLostContent,
  findFlagRisks,
  findReplacedSecrets,
  findSecretReferences,
  findSecretRisks,
} from '@config-guardian/values';
import type { Warning } from '@config-guardian/values';
import type { Api } from '../../api/api';
import { type Secret, listSecrets } from '../shared/secrets';
import type { PlannedWrite } from './stages/halted-changes';

export async function findLocalWarnings(api: Api, writes: readonly PlannedWrite[]): Promise<readonly Warning[]> {
  const secretsByProject = new Map<string, readonly Secret[]>();
  for (const id of new Set(writes.filter(mayReplaceSecret).map(({ projectId }) => projectId)))
    secretsByProject.set(id, await listSecrets(api, { id }));
  return writes.flatMap((write) => {
    const secrets = secretsByProject.get(write.projectId) ?? [];
    const usedSecrets = new Set(secrets.filter(({ usedBy }) => usedBy.includes(write.key)).map(({ name }) => name));
    return findInWrite(write, usedSecrets);
  });
}

const isTruncated = ({ changes = [] }: PlannedWrite): boolean =>
  changes.some(({ isCut, kind }) => isCut && kind === 'changed');

function mayReplaceSecret(write: PlannedWrite): boolean {
  const parts = write.contents ? [write.contents] : (write.changes ?? []);
  return isTruncated(write) || parts.some(({ before = null }) => !findSecretReferences(before).next().done);
}

function findInWrite(write: PlannedWrite, usedSecrets: ReadonlySet<string>): readonly Warning[] {
  const { projectId, key, contents, changes = [], springWarnings = [] } = write;
  const toSpringHint = (message: string): Warning => createWarning('spring-property-duplicated', write, message);
  if (contents) {
    const contentWrite = { projectId, key, ...contents };
    return [
      ...findLostContent(contentWrite),
      ...findFlagRisks(contentWrite),
      ...(usedSecrets.size > 0 ? findSecretRisks(contentWrite, usedSecrets) : []),
      ...findMisspelledFields(contentWrite),
      ...describeDuplicateProperties(key, contents.after).map(toSpringHint),
    ];
  }
  const message = `Could not check whether plain text replaces a secret in ${key}: the preview exceeds the response limit.`;
  return [
    ...findReplacedSecrets(write, changes, usedSecrets),
    ...(isTruncated(write) && usedSecrets.size > 0 ? [createWarning('not-checked', write, message)] : []),
    ...springWarnings.map(toSpringHint),
  ];
}

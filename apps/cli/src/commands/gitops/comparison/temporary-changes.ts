// Finds and reports the temporary changes that affect `cg pull` and `cg apply`. The server marks a temporarily created or
// deleted config with `isTemporary`. A config with temporary values has `permanentContent`, its content after the expiry.
// Files hold only permanent values, or an apply after the expiry would restore the temporary ones.
import { isSameJsonValue } from '@config-guardian/values';
import type { Api } from '../../../api/api';
import { reviewFailedCheck } from '../../change-requests/failed-checks';
import type { Context } from '../../shared/command';
import type { Output } from '../../shared/output';
import { type Finding, createRisk } from '../../shared/risky-changes';
import type { ConfigItem } from '../../shared/stored-config';
import type { Comparison } from './compare-directory';

/** Warns about local changes that an expiry will undo: if a file and a temporary change both set 5, nothing is sent. */
export function warnAboutTemporaryMatches(
  out: Output,
  { plan, pulledVersions }: Comparison,
  temporaryDeletions: ReadonlySet<string>,
): void {
  const warn = (key: string, command: string): void =>
    out.message(
      `Warning: ${key} matches the directory only until a temporary change expires. ` +
        `To make that change permanent, use ${command} after the expiry.`,
    );
  const temporarilyDeletedKeys = plan.keysDeletedOnBothSides.filter((key) => temporaryDeletions.has(key));
  if (pulledVersions) {
    // The files are compared with the last pull, so a later apply still finds the local change and sends it.
    for (const remote of plan.unchangedConfigs)
      if (pulledVersions.matchesOnlyTemporarily(remote)) warn(remote.key, 'cg apply');
    for (const key of temporarilyDeletedKeys)
      if (pulledVersions.versionOf(key) !== undefined) warn(key, 'cg apply --prune');
  } else {
    // The files are compared with a git commit, as in CI. A later apply starts from a newer commit and misses the change.
    for (const { key, isTemporary, permanentContent } of plan.unchangedConfigs)
      if (isTemporary === true || permanentContent !== undefined) warn(key, 'cg set');
    for (const key of temporarilyDeletedKeys) warn(key, 'cg delete');
  }
}

/** A file that matches the server is not sent, so --until cannot move the expiry of its values. */
export const findKeptExpiries = ({ plan, targetFlags }: Comparison): readonly Finding[] =>
  plan.unchangedConfigs
    .filter(({ isTemporary, permanentContent }) => isTemporary || permanentContent !== undefined)
    .map(({ key }) =>
      createRisk(
        'expiry-kept',
        `${key} keeps its expiry.`,
        `To move it, run: cg set '${key}#/PATH' VALUE --until TIME${targetFlags}`,
      ),
    );

/** Returns the directory's keys whose configs are deleted only until a temporary change expires. */
export async function findTemporaryDeletions(api: Api, comparison: Comparison): Promise<ReadonlySet<string>> {
  const { project, serverConfigs, plan } = comparison;
  const keys = [...plan.outdatedKeys, ...plan.conflicts.map(({ key }) => key), ...plan.keysDeletedOnBothSides];
  const absentKeys = new Set(keys.filter((key) => !serverConfigs.has(key)));
  if (absentKeys.size === 0) return absentKeys;
  const deleted = await api.list<ConfigItem>(`/v1/projects/${project.id}/configs`, { deleted: true });
  return new Set(deleted.flatMap(({ key, isTemporary }) => (isTemporary && absentKeys.has(key) ? key : [])));
}

export async function findTemporaryDeletionsOrWarn(
  context: Context,
  comparison: Comparison,
): Promise<ReadonlySet<string>> {
  const warn = reviewFailedCheck(context, 'temporary deletions');
  return (await findTemporaryDeletions(context.api, comparison).catch(warn)) ?? new Set();
}

export const describeTemporaryValues = (key: string): string =>
  `${key} has temporary values on the server. They are not written to its file.`;

/** Whether the file already has all of the server's changes except for temporary values. */
export function lacksOnlyTemporaryValues({ plan, files }: Pick<Comparison, 'plan' | 'files'>, key: string): boolean {
  const expectedContent = plan.permanentWithLocalEdits.get(key);
  const file = files.get(key);
  return expectedContent !== undefined && file !== undefined && isSameJsonValue(expectedContent, file.value);
}

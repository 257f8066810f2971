// A temporary change expires. It deletes a config, creates one (`isTemporary`), or changes values in one, which then has
// a `permanentContent` without them. Files must not get temporary values, or an apply after the expiry would restore them.
import { type JsonValue, isSameJsonValue, mergeDocuments } from '@config-guardian/values';
import type { Api } from '../../api/api';
import { ignoreUnsupported, warnAboutFailedCheck } from '../change-requests/failed-checks';
import type { Context } from '../shared/command';
import { type Output, formatShortValuePair } from '../shared/output';
import type { ConfigItem, StoredConfig } from '../shared/stored-config';
import type { Comparison } from './compare-directory';

/** Warns if sending the file overwrites a temporary change in a list. */
export function warnAboutTemporaryLists(out: Output, remote: StoredConfig, sent: JsonValue): void {
  const { key, content, permanentContent } = remote;
  if (permanentContent === undefined) return;
  const { kept: conflicts } = mergeDocuments(permanentContent, content, sent);
  for (const { pointer, value: localValue, parentValue: serverValue } of conflicts) {
    if (!Array.isArray(localValue) || !Array.isArray(serverValue)) continue;
    const [localText, serverText] = formatShortValuePair(localValue, serverValue);
    out.message(
      `Warning: ${pointer === '' ? key : `${key}#${pointer}`} has a temporary change, but lists are not merged. ` +
        `Applying the file replaces ${serverText} with ${localText}.`,
    );
  }
}

/** Names the local changes that cannot be sent yet, because a temporary change has the same result. */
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
  const deletedOnBothSides = plan.goneKeys.filter((key) => temporaryDeletions.has(key));
  // Without --base, the record of the last pull keeps the change pending, so a later apply sends it.
  if (pulledVersions) {
    for (const remote of plan.unchangedConfigs)
      if (pulledVersions.matchesOnlyTemporarily(remote)) warn(remote.key, 'cg apply');
    for (const key of deletedOnBothSides)
      if (pulledVersions.versionOf(key) !== undefined) warn(key, 'cg apply --prune');
    return;
  }
  // With --base, a later apply starts from a newer commit, so it would not send the change again.
  for (const { key, isTemporary, permanentContent } of plan.unchangedConfigs)
    if (isTemporary === true || permanentContent !== undefined) warn(key, 'cg set');
  for (const key of deletedOnBothSides) warn(key, 'cg delete');
}

/** Returns the directory's keys whose configs are deleted only until a temporary change expires. */
export async function findTemporaryDeletions(api: Api, comparison: Comparison): Promise<ReadonlySet<string>> {
  const { project, serverConfigs, plan } = comparison;
  const keys = [...plan.outdatedKeys, ...plan.conflicts.map(({ key }) => key), ...plan.goneKeys];
  const absentKeys = new Set(keys.filter((key) => !serverConfigs.has(key)));
  if (absentKeys.size === 0) return absentKeys;
  const deleted = await api
    .list<ConfigItem>(`/v1/projects/${project.id}/configs`, { deleted: true })
    .catch(ignoreUnsupported);
  return new Set(deleted?.flatMap(({ key, isTemporary }) => (isTemporary && absentKeys.has(key) ? key : [])));
}

export async function findTemporaryDeletionsOrWarn(
  context: Context,
  comparison: Comparison,
): Promise<ReadonlySet<string>> {
  const warn = warnAboutFailedCheck(context, 'temporary deletions');
  return (await findTemporaryDeletions(context.api, comparison).catch(warn)) ?? new Set();
}

export const describeTemporaryValues = (key: string): string =>
  `${key} has temporary values on the server. They are not written to its file.`;

/** Whether the file already has all of the server's changes except for temporary values. */
export function lacksOnlyTemporaryValues({ plan, files }: Pick<Comparison, 'plan' | 'files'>, key: string): boolean {
  const merged = plan.permanentFiles.get(key);
  const local = files.get(key);
  return merged !== undefined && local !== undefined && isSameJsonValue(merged, local.value);
}

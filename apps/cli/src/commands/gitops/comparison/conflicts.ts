import { type MaybeJson, jsonText, textOf, maskChange, maskPasswords, passwordMask } from '@config-guardian/values';
import { formatShortValue, formatShortValuePair } from '../../shared/output';
import { quoteForShell } from '../../../terminal/shell-quoting';
import { abortCommand, nothingChanged } from '../../../terminal/command-error';
import { backupDirectory } from '../directory/backups';
import type { Comparison } from './compare-directory';
import { formatSetCommand } from '../directory/local-configs';
import type { Conflict, PathConflict } from '../plan/plan';

const conflictMarkers = [/^\uFEFF?<{7,}(?: |$)/m, /^={7,}$/m, /^>{7,}(?: |$)/m];

/** Fails on git's own conflicts. No parser catches them in a text or .properties file, where any line is valid. */
export async function requireMergedFiles({ git, files, serverConfigs, targetFlags }: Comparison): Promise<void> {
  const unmergedNames = await git?.listUnmergedFiles();
  const countMarkers = (content: MaybeJson): number => jsonText(content ?? null).split('<<<<<<<').length;
  const problems = [...files.values()].flatMap((file) => {
    const { key, name, path, bytes, value } = file;
    if (unmergedNames?.includes(name)) return `${path} is unmerged. Resolve the conflict, and mark it with git add.`;
    const [start = -1, ...others] = conflictMarkers.map((marker) => bytes.toString().search(marker));
    const hasAllMarkers = ![start, ...others].includes(-1);
    // Markers that the server's content already has are stored on purpose.
    if (!hasAllMarkers || countMarkers(value) <= countMarkers(serverConfigs.get(key)?.content)) return [];
    return (
      `${path}:${bytes.toString().slice(0, start).split('\n').length}: This is a merge conflict marker: resolve the ` +
      `conflict. To store the markers, run: ${formatSetCommand(file)}${targetFlags}`
    );
  });
  if (problems.length > 0) abortCommand('differs', [...problems, nothingChanged]);
}

/** Fails if there are conflicts, describing each one and how to resolve it. */
export function requireNoConflict(
  { directory, plan, commitRange, project, targetFlags }: Comparison,
  prune: boolean,
  temporaryDeletions: ReadonlySet<string>,
): void {
  // Without --prune, configs without a file are left alone, so they cannot conflict.
  const conflicts = plan.conflicts.filter(({ local }) => prune || local);
  if (conflicts.length === 0) return;
  const keys = conflicts.map(({ key }) => key);
  // CI compares against a commit (--base) instead of the last pull, and cannot resolve a conflict in its own checkout.
  const isBasedOnCommit = commitRange !== undefined;
  const reason = isBasedOnCommit
    ? `the content in ${project.name} matches neither the base nor the files.`
    : `changed in ${project.name} since the last pull, or never pulled.`;
  const locationHint = isBasedOnCommit ? ' in a local clone' : '';
  abortCommand('differs', [
    `Nothing was changed. Conflict in ${keys.join(', ')}: ${reason} Run \`cg diff ${directory}${targetFlags}\` ` +
      `for details. To take the server's version and keep a copy of yours in ${backupDirectory(directory)}, run${locationHint}: cg pull ` +
      `${directory} ${keys.join(' ')} --force${targetFlags}`,
    ...conflicts.flatMap((conflict) =>
      temporaryDeletions.has(conflict.key)
        ? `${conflict.key} is only temporarily deleted on the server. Apply its file after the deletion expires.`
        : describeConflict(conflict, targetFlags),
    ),
    ...(isBasedOnCommit ? ['Then commit the resolution. The next run continues from that commit.'] : []),
  ]);
}

/** Describes both sides of a conflict, and how to keep the local one. */
export const describeConflict = (conflict: Conflict, targetFlags: string): readonly string[] => [
  ...describeMissingBase(conflict),
  ...describeSides(conflict, targetFlags),
];

export function describeMissingBase({ missingBaseReason }: Conflict): readonly string[] {
  const advice = 'The last pull was of that version, so cg cannot merge. Pull with --force, then repeat your edit.';
  return missingBaseReason === undefined ? [] : [`${missingBaseReason} ${advice}`];
}

function describeSides(conflict: Conflict, targetFlags: string): readonly string[] {
  const { key, local, remote, conflictingPaths, conflictingLines } = conflict;
  if (!local)
    return [
      `The file for ${key} was removed, but the config has since changed on the server. To delete it anyway, ` +
        `run: cg delete ${key} --yes${targetFlags}`,
    ];
  const setCommand = formatSetCommand(local);
  if (!remote)
    return [`${key} was deleted on the server. To recreate it, run: ${setCommand} --schema NAME${targetFlags}`];
  const overwriteHint = `To replace the server's whole text with yours: ${setCommand}${targetFlags}`;
  if (conflictingLines)
    return [
      ...conflictingLines.map(({ line, ours, theirs }) => {
        const [localText, serverText] = formatShortValuePair(
          maskPasswords(ours, { key, pointer: '' }),
          maskPasswords(theirs, { key, pointer: '' }),
        );
        return `${local.path}:${line}: ${localText} in the file, but ${serverText} on the server.`;
      }),
      overwriteHint,
    ];
  // With neither lines nor paths, no merge was attempted, because the common ancestor is unknown.
  if (!conflictingPaths)
    return [`Cannot tell which version of ${key} is newer. To keep yours: ${setCommand}${targetFlags}`];
  if (local.format === 'text') {
    // Plain text is a string, and a template is an object.
    const isSameKind = typeof local.value === typeof remote.content;
    const isOneLine = textOf(remote.content)?.includes('\n') === false;
    const reason =
      isSameKind && isOneLine
        ? 'both sides changed its only line'
        : `one side changed whether ${key} is plain text, a template or another value`;
    return [`${local.path} cannot be merged by lines, because ${reason}.`, overwriteHint];
  }
  return conflictingPaths.map((pathConflict) => describePathConflict(key, pathConflict, targetFlags));
}

function describePathConflict(key: string, conflict: PathConflict, targetFlags: string): string {
  const { pointer } = conflict;
  const { before: serverValue, after: localValue } = maskChange({
    key,
    pointer,
    before: conflict.serverValue,
    after: conflict.localValue,
  });
  const path = pointer === '' ? key : `${key}#${pointer}`;
  const [localText, serverText] =
    localValue === undefined || serverValue === undefined
      ? [localValue, serverValue].map((value) => (value === undefined ? 'nothing' : formatShortValue(value)))
      : formatShortValuePair(localValue, serverValue);
  const description = `${path} is ${localText} in the file, but ${serverText} on the server.`;
  if (localValue === undefined) return `${description} To keep yours: cg unset ${quoteForShell(path)}${targetFlags}`;
  const json = jsonText(localValue);
  const argument = json.length > maxInlineValueLength || json.includes(passwordMask) ? 'VALUE' : quoteForShell(json);
  return `${description} To keep yours: cg set ${quoteForShell(path)} ${argument}${targetFlags}`;
}

/** Longer values are not included in a suggested command. */
const maxInlineValueLength = 120;

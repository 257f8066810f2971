import type { Command } from 'commander';
import { pluralize } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { promptFor, readLine, requireConfirmation } from '../../terminal/prompt';
import { shortId } from '../change-requests/change-request';
import { defineCommand, parsePositiveInteger, withContext } from '../shared/command';
import { abortCommand, exitCodes } from '../../terminal/command-error';
import { quoteForShell } from '../../terminal/shell-quoting';
import { hangingIndent } from '../../terminal/terminal-text';
import { requireKey } from '../../api/config-path';
import { configUrlPath } from '../shared/stored-config';
import { qualifiedName } from '../../api/find-project';

type Erasure = ApiSchemas['ErasureDto'];
type Copy = ApiSchemas['RemainingCopyDto'];

interface Options {
  readonly dryRun?: true;
  readonly find?: true;
  readonly yes?: true;
}

export const eraseCommand = (): Command =>
  defineCommand('erase', 'Permanently erase the content of old versions, such as a leaked password', [
    '# See where copies would remain',
    'cg erase database 2 3 --dry-run',
    'cg erase database 2 3 --yes',
    '# Also search for the leaked value itself',
    'cg erase database 2 3 --find --yes < leaked.txt',
  ])
    .argument('<key>', 'Config key. The config may be deleted')
    .argument('<versions...>', 'Up to 100 versions, as listed by cg history', (text, earlier: number[] = []) => [
      ...earlier,
      parsePositiveInteger(text),
    ])
    .option('--dry-run', 'List the copies that would remain, and erase nothing')
    .option('--find', 'Also search for a value, read from a hidden prompt or the first line of standard input')
    .option('--yes', 'Confirm the erasure')
    .addHelpText(
      'after',
      '\nRequires a system administrator. Exits with 1 if the versions were erased, but copies remain or the search for them was incomplete.',
    )
    .action(
      withContext(async (context, key: string, versions: readonly number[], { dryRun, find, yes }: Options) => {
        const { api, out, currentProject, profile } = context;
        const project = await currentProject();
        const path = `${configUrlPath(project, requireKey(key))}/erasures`;
        const projectLabel = await qualifiedName(api, project);
        const profileFlag = profile === 'default' ? '' : ` --profile ${quoteForShell(profile)}`;
        const value = find && (await readValueToFind());
        const search = () =>
          api.change<Erasure>('POST', path, { versions, dryRun: true, ...(find && { find: value }) });
        const describe = (erasure: Erasure): readonly string[] => [
          `${erasure.dryRun ? 'This would permanently erase' : 'Erased'} ${formatVersions(erasure.versions)} of ${key} in ${projectLabel}.`,
          ...describeCopies(erasure, key, profileFlag),
          ...describeSearchLimits(erasure, find === true),
          'When no copy remains, take a new backup, and delete the older ones.',
        ];
        if (dryRun || !yes) {
          const preview = await search();
          if (dryRun) return out.object(preview, describe(preview));
          await requireConfirmation('Erase permanently?', describe(preview));
        }
        // Only a dry run accepts the value of --find. With that flag, the report is therefore that of a dry run just before
        // the erasure.
        const findings = find && { ...(await search()), dryRun: false };
        const result = await api.change<Erasure>('POST', path, { versions });
        const erasure = findings ?? result;
        out.object(erasure, describe(erasure));
        if (erasure.remainingCopies.length > 0 || !erasure.isSearchComplete) process.exitCode = exitCodes.differs;
      }),
    );

async function readValueToFind(): Promise<string> {
  const value = await (process.stdin.isTTY === true
    ? promptFor('Value to find', { option: 'standard input', isSecret: true })
    : readLine());
  return value === '' ? abortCommand('failed', 'The value to find is empty. Nothing was erased.') : value;
}

const formatVersions = (versions: readonly number[]): string =>
  `${pluralize(versions.length, 'version')} ${versions.join(', ')}`;

const projectLabelOf = ({ projectId, projectName, environment }: Copy): string =>
  environment === null ? (projectName ?? projectId) : `${projectName}/${environment}`;

function describeCopy(copy: Copy): string {
  const { version, requestId, commentId, isCurrent, match } = copy;
  const name = requestId === null ? `version ${version}` : `change request ${shortId({ id: requestId })}`;
  if (copy.returnsOnExpiry) return `${projectLabelOf(copy)}: ${name} publishes one of the values again when it expires`;
  const kind = match === 'content' ? 'the same content' : 'one of the values';
  const location = commentId ? `comment ${commentId} on ${name}` : name;
  const isServed = isCurrent && copy.projectName !== null;
  return `${projectLabelOf(copy)}: ${location} has ${kind}${isServed ? ', and services can still read it' : ''}`;
}

function describeCopies({ remainingCopies: copies, dryRun }: Erasure, key: string, profileFlag: string): string[] {
  if (copies.length === 0) return [];
  const commands = [...new Set(copies.map(projectLabelOf))].flatMap((label) => {
    const versions = copies.flatMap((copy) => (projectLabelOf(copy) === label ? (copy.version ?? []) : []));
    return versions.length === 0
      ? []
      : `cg erase ${key} ${versions.join(' ')} -p ${quoteForShell(label)}${profileFlag}`;
  });
  const commentCommands = copies.flatMap(({ requestId, commentId }) =>
    commentId ? `cg requests delete-comment ${requestId} ${commentId} --erase${profileFlag}` : [],
  );
  // A deleted environment has no name.
  const deletedIds = new Set(copies.flatMap(({ projectId, projectName }) => (projectName === null ? projectId : [])));
  const restoreCommands = Array.from(deletedIds, (id) => `cg project restore ${id}${profileFlag}`);
  const restoreAdvice = 'Restore deleted environments first, or run cg project erase a day after their deletion:';
  const requestAdvice = dryRun
    ? 'Withdraw unpublished change requests BEFORE you erase (cg withdraw ID). The erasure skips them, and cannot search for them later.'
    : 'To clear a change request, withdraw it if it is unpublished (cg withdraw ID), then erase the version that it was based on.';
  return [
    ...hangingIndent([dryRun ? 'Copies would remain:' : 'Copies remain:', ...copies.map(describeCopy)]),
    ...(deletedIds.size > 0 ? hangingIndent([restoreAdvice, ...restoreCommands]) : []),
    ...(copies.some(({ isCurrent }) => isCurrent)
      ? ['A current version cannot be erased. First write or promote a version without the value.']
      : []),
    ...(copies.some(({ returnsOnExpiry }) => returnsOnExpiry)
      ? [
          'To keep an expiry from restoring the value, set a permanent one (cg set without --until), then run this erasure again.',
        ]
      : []),
    ...(copies.some((copy) => copy.requestId !== null && !copy.commentId && !copy.returnsOnExpiry)
      ? [requestAdvice]
      : []),
    ...(commands.length > 0 ? hangingIndent(['To erase those versions too, run:', ...commands]) : []),
    ...(commentCommands.length > 0 ? hangingIndent(['To erase those comments, run:', ...commentCommands]) : []),
  ];
}

/** An empty search result does not prove that a value is gone, so every report states what was not searched. */
const describeSearchLimits = ({ remainingCopies, isSearchComplete }: Erasure, hasValue: boolean): readonly string[] => [
  ...(isSearchComplete
    ? []
    : [
        'The search for copies was incomplete, so check the other versions and the environments yourself.',
        hasValue
          ? 'Either none of these versions contains your value, so check it for typos and spaces, or there was too much to search.'
          : 'Either the value is still in the current version or too short to search for, a content was already gone, or there was too much to search.',
      ]),
  ...(isSearchComplete && remainingCopies.length === 0
    ? [
        `The search found no copy of ${hasValue ? 'your value' : 'the replaced strings of 8 or more characters'} under this key, in the project or its environments.`,
      ]
    : []),
  ...(hasValue
    ? []
    : [
        'Not searched: shorter values, numbers, and values that the current version still has. To search for the leaked value itself, add --find.',
      ]),
  'Other keys, notes, titles and encoded forms of a value are never searched.',
  'Backups, the Raft log and client caches can keep copies, so revoke a leaked credential. See docs/operate/retention.md.',
];

import { type Command, Option } from 'commander';
import { formatCount, isSameJsonValue, shorten, removalLabels } from '@config-guardian/values';
import { applyProposal, type Proposal } from '../activity/proposal';
import type { ApiSchemas } from '../../api/api-schemas';
import { type ChangeOptions, opensChangeRequest, withChangeOptions } from '../change-requests/change-options';
import {
  describeActive,
  createCandidateRisk,
  listActiveRollouts,
  offerToHalt,
  requireNoneActive,
} from '../rollouts/active-rollouts';
import { warnAboutFailedCheck } from '../change-requests/failed-checks';
import { applyOneOrOpenRequest, type ChangesetItem } from '../change-requests/open-request';
import { asOfOption, type Context, defineCommand, parsePositiveInteger, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { type LinkedConfig, requireNoneSkipped } from '../shared/linked-configs';
import { remindToPromote } from '../shared/sibling-environments';
import type { Project } from '../../api/find-project';
import { reportChangedSecrets, requireNoLaterRotation } from '../secrets/changed-secrets';
import { restoreLastGood } from './restore-last-good';
import { requireKey } from '../../api/config-path';
import { changesBetween, describeChanges } from '../shared/describe-changes';
import { listRevisions, type Revision } from '../shared/revisions';
import { configUrlPath, findConfig, isShownAsPlainData, type StoredConfig } from '../shared/stored-config';

interface Options extends ChangeOptions {
  readonly withSchema?: true;
  readonly asOf?: string;
  readonly lastGood?: true;
  readonly skipRemoved?: true;
  readonly haltRollouts?: boolean;
}

export function rollbackCommand(): Command {
  const command: Command = withChangeOptions(
    defineCommand('rollback', 'Roll back to an earlier version or point in time, or restore a deleted config', [
      '# Roll back to the previous content',
      'cg rollback checkout',
      '# Roll back to version 3',
      'cg rollback checkout 3',
      '# Roll back the whole project to two hours ago',
      'cg rollback --as-of 2h --yes',
      '# Restore a deleted config',
      'cg restore legacy-banner',
      '# End an outage after a change, also where stages are required',
      'cg restore --last-good --yes',
    ]),
    { isRecovery: true },
  )
    .alias('restore')
    .argument('[key]', 'Config key. With --as-of, defaults to all configs in the project')
    .argument(
      '[version]',
      'Version to roll back to; defaults to the latest one that differs from the current version',
      parsePositiveInteger,
    )
    .option('--with-schema', 'Also roll back to the schema of that version')
    .addOption(asOfOption().conflicts('withSchema'))
    .addOption(
      new Option('--last-good', 'Restore the last good values of the apps that are worse after a change').conflicts([
        'asOf',
        'withSchema',
        'skipRemoved',
        'haltRollouts',
      ]),
    )
    .option('--skip-removed', 'With --as-of, skip the configs whose version was pruned or erased, and exit with 1')
    .option('--halt-rollouts', 'With --as-of, first halt the rollouts that are in progress')
    .option('--no-halt-rollouts', 'With --as-of, let them go on without exiting with 1')
    .option('--yes', 'Confirm a rollback that deletes configs or has no key')
    .addHelpText(
      'after',
      '\nA rollback also discards all later changes. To undo one change and keep the others, use cg undo.',
    )
    .action(
      withContext(async (context, key: string | undefined, requestedVersion: number | undefined, options: Options) => {
        if (options.lastGood && key !== undefined)
          return abortCommand('failed', 'Specify either a config or --last-good, not both.');
        if (options.lastGood) return restoreLastGood(context, options);
        if (options.asOf !== undefined && requestedVersion !== undefined)
          return abortCommand('failed', 'Specify either a version or --as-of, not both.');
        if (options.asOf !== undefined) return rollBackToTime(context, key, options.asOf, options);
        if (options.skipRemoved) return abortCommand('failed', '--skip-removed requires --as-of.');
        if (options.haltRollouts) return abortCommand('failed', '--halt-rollouts requires --as-of.');
        if (key === undefined)
          return abortCommand(
            'failed',
            'Specify a config (cg rollback KEY), or use --as-of TIME to roll back the whole project.',
          );
        const { api, currentProject } = context;
        const project = await currentProject();
        const current = await findConfig(api, project, requireKey(key));
        if (current && requestedVersion === undefined && command.parent?.args[0] === 'restore')
          abortCommand(
            'failed',
            `${key} is not deleted. To return to an earlier version, run: cg rollback ${key}${context.targetFlags}`,
          );
        if (current && requestedVersion === undefined) await requireNoLaterRotation(context, project, current);
        if (!current) return restoreDeleted(context, { project, key, requestedVersion }, options);
        return rollBackToVersion(context, { project, key, requestedVersion }, current, options);
      }),
    );
  return command;
}

interface RollbackTarget {
  readonly project: Project;
  readonly key: string;
  /** Undefined if the user named no version. */
  readonly requestedVersion: number | undefined;
}

async function restoreDeleted(context: Context, target: RollbackTarget, options: Options): Promise<void> {
  const { api, out } = context;
  const { project, key, requestedVersion } = target;
  const { note, emergency } = options;
  const config = { projectId: project.id, key };
  const { version, content, schemaId } = await findVersionToRestore(context, project, key, requestedVersion);
  const item = { ...config, operation: 'create', schemaId, content } as const;
  const summary = { title: shorten(`Restore ${key}`, 200), note, isRollback: true } as const;
  // Only a changeset can state that a new config is a rollback, which may exceed the memory budget.
  const changeset = await applyOneOrOpenRequest(context, options, { ...summary, item }, (query) =>
    api.change<object>('POST', '/v1/changesets', { ...summary, items: [item], emergency }, query),
  );
  if (!changeset) return;
  const created = await api.get<StoredConfig>(configUrlPath(project, key));
  out.object(created, `Restored ${key} from version ${version}. It is now at version ${created.version}.`);
  return remindToPromote({ api, out }, project, [key]);
}

async function rollBackToVersion(
  context: Context,
  { project, key, requestedVersion }: RollbackTarget,
  current: StoredConfig,
  options: Options,
): Promise<void> {
  const { api, out } = context;
  const { note, withSchema, emergency } = options;
  const config = { projectId: project.id, key };
  const targetVersion = requestedVersion ?? (await choosePreviousVersion(context, project, current, options));
  const { version: expectedVersion } = current;
  const { content, schemaId } = await api.get<ApiSchemas['RevisionDto']>(
    `${configUrlPath(project, key)}/revisions/${targetVersion}`,
  );
  const update = { ...config, operation: 'update', expectedVersion, content } as const;
  const item: ChangesetItem = withSchema ? { ...update, schemaId } : update;
  // A change request gets an update, but only a rollback is checked for secrets that were rotated since.
  const previewedItem: ChangesetItem = { ...config, operation: 'rollback', targetVersion, expectedVersion };
  const title = `Roll back ${key} to version ${targetVersion}`;
  const updatedConfig = await applyOneOrOpenRequest(
    context,
    options,
    { title, note, item, previewedItem, isRollback: true },
    (query) => {
      const body = { targetVersion, expectedVersion, note, withSchema, emergency, confirm: options.confirm };
      return api.change<StoredConfig>('POST', `${configUrlPath(project, key)}/rollback`, body, query);
    },
  );
  if (!updatedConfig) return;
  const lines = describeChanges(changesBetween(current.content, updatedConfig.content), {
    key,
    isPlainData: isShownAsPlainData(updatedConfig),
  }).map((line) => `  ${line}`);
  out.object(updatedConfig, [
    `Rolled back ${key} to version ${targetVersion}. It is now at version ${updatedConfig.version}.`,
    ...lines,
  ]);
  if (project.parentId !== null)
    out.message(
      'Rolled-back values that came from the base project return with the next promotion, unless you change them there.',
    );
  await remindToPromote({ api, out }, project, [key]);
}

/** The collections grow with each batch that `propose` fetches. */
interface Restoration {
  readonly propose: (after?: Proposal['items'][number]) => Promise<Proposal>;
  readonly changedSecrets: ReadonlySet<string>;
  /** The configs whose content from that time was pruned or erased. */
  readonly skippedKeys: ReadonlySet<string>;
  /** The linked configs, which are skipped too, by key. */
  readonly copies: ReadonlyMap<string, LinkedConfig>;
}

/** Prepares to ask the server for the changes that restore a point in time. Each skipped config is reported once. */
function createRestoration(
  context: Context,
  projectId: string,
  { key, at }: { readonly key: string | undefined; readonly at: string },
  options: Options,
): Restoration {
  const keys = key === undefined ? undefined : [requireKey(key)];
  const changedSecrets = new Set<string>();
  const skippedKeys = new Set<string>();
  const copies = new Map<string, LinkedConfig>();
  const propose = async (after?: Proposal['items'][number]): Promise<Proposal> => {
    const path = `/v1/projects/${projectId}/restorations`;
    const body = { at, keys, after: after?.key, skipRemoved: options.skipRemoved };
    const batch = await context.api.check<ApiSchemas['RestorationDto']>(path, body);
    for (const secret of batch.changedSecrets ?? []) changedSecrets.add(secret);
    for (const skipped of batch.skippedKeys ?? []) {
      if (!skippedKeys.has(skipped))
        context.out.message(`Skipping ${skipped}: its content from that time was pruned or erased.`);
      skippedKeys.add(skipped);
    }
    for (const copy of batch.linkedConfigs ?? []) {
      if (!copies.has(copy.key)) context.out.message(copy.message);
      copies.set(copy.key, copy);
    }
    return batch;
  };
  return { propose, changedSecrets, skippedKeys, copies };
}

/** Rolls back to a point in time: configs created since then are deleted, and deleted ones are restored. */
async function rollBackToTime(context: Context, key: string | undefined, at: string, options: Options): Promise<void> {
  const { id, name } = await context.currentProject();
  const { propose, changedSecrets, skippedKeys, copies } = createRestoration(context, id, { key, at }, options);
  let proposal = await propose();
  const needsYes = key === undefined || proposal.items.some(({ operation }) => operation === 'delete');
  const rollouts = await listActiveRollouts(context, id, key);
  const isConfirmed = !needsYes || options.yes || opensChangeRequest(options);
  if (!isConfirmed || !options.haltRollouts) context.out.message(rollouts.map(describeActive));
  if (isConfirmed && rollouts.length > 0) {
    await offerToHalt(context, rollouts, options.haltRollouts);
    proposal = await propose();
  } else if (options.haltRollouts && rollouts.length > 0) context.out.message('Nothing is halted without --yes.');
  const title = `${skippedKeys.size + copies.size > 0 ? 'Partly roll' : 'Roll'} back ${key ?? name} to ${at}`;
  const emptyMessage =
    changedSecrets.size + skippedKeys.size + copies.size > 0
      ? 'There is nothing to roll back.'
      : `${key ?? name} has not changed since then.`;
  await applyProposal(context, options, {
    title,
    proposal,
    proposeRest: propose,
    isSortedByKey: true,
    isRollback: true,
    needsConfirmation: needsYes,
    emptyMessage,
  }).finally(() => reportChangedSecrets(context, [...changedSecrets]));
  if (skippedKeys.size > 0)
    abortCommand('differs', [
      `Incomplete: skipped ${formatCount(skippedKeys.size, 'config')}: ${[...skippedKeys].join(', ')}.`,
      `To list the versions that remain, run: cg history KEY${context.targetFlags}`,
    ]);
  // The user has decided whether to halt the rollouts, either with a flag or at the prompt.
  const isDecided = options.haltRollouts !== undefined || process.stdin.isTTY === true;
  // An emergency rollback halts the rollouts of its configs, so list them again.
  if (isConfirmed && !isDecided && !opensChangeRequest(options))
    requireNoneActive(context, await listActiveRollouts(context, id, key));
  requireNoneSkipped([...copies.values()]);
}

/** Every rollback without a version reads this much of the history, so it must stay small. */
const maxComparedVersions = 20;

/**
 * Returns the latest version whose content differs from the current one. Fails if the last change was itself a return
 * to earlier content, because a second rollback would restore the version that the first one removed. The contents are
 * compared too, because change requests and restorations store a rollback as an update.
 */
async function choosePreviousVersion(
  context: Context,
  project: Project,
  current: StoredConfig,
  options: Options,
): Promise<number> {
  const { api, risks, targetFlags } = context;
  const { key } = current;
  const [rollout] =
    (await listActiveRollouts(context, project.id, key).catch(warnAboutFailedCheck(context, 'rollouts'))) ?? [];
  if (rollout) await risks.report([createCandidateRisk(rollout, targetFlags)]);
  const hasCurrentContent = ({ content = null, schemaId, contentRemoved }: Revision): boolean =>
    !contentRemoved &&
    isSameJsonValue(content, current.content) &&
    (!options.withSchema || schemaId === current.schemaId);
  const revisions = listRevisions(api, project, key, { pageSize: 20, content: true });
  // Each call continues towards older versions from where the previous call stopped.
  const findNext = async (matches: (revision: Revision) => boolean): Promise<Revision | undefined> => {
    for (let next = await revisions.next(); !next.done; next = await revisions.next())
      if (next.value.version <= current.version && next.value.operation !== 'delete' && matches(next.value))
        return next.value;
    return undefined;
  };
  // Some versions, such as most promotions, leave the content unchanged. The oldest of them made the last change.
  const unchanged: Revision[] = [];
  const previous = await findNext((revision) => {
    if (!hasCurrentContent(revision)) return true;
    unchanged.push(revision);
    return false;
  });
  if (!previous) return abortCommand('failed', `Cannot roll back ${key}: it has never had a different value.`);
  await requireContent(context, project, key, previous);
  const wasRollback = unchanged.at(-1)?.operation === 'rollback';
  const oldestCompared = wasRollback ? 1 : previous.version - maxComparedVersions;
  const earlier = await findNext((revision) => hasCurrentContent(revision) || revision.version <= oldestCompared);
  const isRepeated = earlier !== undefined && hasCurrentContent(earlier);
  if (!wasRollback && !isRepeated) return previous.version;

  const older = isRepeated && (await findNext((revision) => !hasCurrentContent(revision) && !revision.contentRemoved));
  return abortCommand('failed', [
    `Nothing was changed: the last change to ${key} returned to earlier content from version ${previous.version}, which this would restore.`,
    ...(older ? [`To go further back, run: cg rollback ${key} ${older.version}${targetFlags}`] : []),
    `To restore version ${previous.version}, run: cg rollback ${key} ${previous.version}${targetFlags}`,
  ]);
}

async function findVersionToRestore(
  context: Context,
  project: Project,
  key: string,
  requestedVersion: number | undefined,
): Promise<Revision> {
  for await (const revision of listRevisions(context.api, project, key, { pageSize: 20, content: true }))
    if (revision.operation !== 'delete' && (requestedVersion === undefined || revision.version === requestedVersion))
      return requireContent(context, project, key, revision);
  const missing = requestedVersion === undefined ? `a config "${key}"` : `a version ${requestedVersion} of "${key}"`;
  return abortCommand('failed', `${project.name} has never had ${missing}. Run \`cg list\` to see its configs.`);
}

/** Fails if the version's content is gone. An older version is only suggested, because the user did not ask for it. */
async function requireContent(
  { api, targetFlags }: Context,
  project: Project,
  key: string,
  revision: Revision,
): Promise<Revision> {
  if (!revision.contentRemoved) return revision;
  const problem = `Nothing was changed: the content of version ${revision.version} of ${key} was ${removalLabels[revision.contentRemoved]}.`;
  for await (const { version, operation, contentRemoved } of listRevisions(api, project, key, { content: false }))
    if (version < revision.version && operation !== 'delete' && !contentRemoved)
      abortCommand('failed', [
        problem,
        `To use the closest earlier version that remains, run: cg rollback ${key} ${version}${targetFlags}`,
      ]);
  return abortCommand('failed', [
    problem,
    `No earlier version remains. Write the values again with cg set, or list the versions: cg history ${key}${targetFlags}`,
  ]);
}

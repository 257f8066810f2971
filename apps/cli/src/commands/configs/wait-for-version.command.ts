import { setTimeout as wait } from 'node:timers/promises';
import type { Command } from 'commander';
import { Option } from 'commander';
import { formatCount } from '@config-guardian/values';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { warnAboutFailedCheck } from '../change-requests/failed-checks';
import { describeFormerHolders, fetchUnfinishedRollouts } from '../change-requests/stages/former-holders';
import type { Rollout } from '../change-requests/stages/rollout';
import { defineCommand, parseDurationMs, withContext, parsePositiveInteger } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { escapeControls, hangingIndent } from '../../terminal/terminal-text';
import type { Project } from '../../api/find-project';
import { requireKey } from '../../api/config-path';
import { listRevisions } from '../shared/revisions';
import { configUrlPath, requireConfig } from '../shared/stored-config';
import { rolloutId } from '../change-requests/stages/rollout';

/**
 * The running instances of a project's services. `lost` means that an instance disconnected without shutting down, and
 * `refused` means that its API key is now rejected. Older servers do not send `refused`.
 */
export type Instances = ApiSchemas['InstancesDto'];

interface Options {
  readonly version?: number;
  readonly timeout: number;
}

const pollIntervalMs = 500;

export const waitCommand = (): Command =>
  defineCommand('wait', 'Wait until every running instance has applied a version of a config', [
    'cg wait checkout -p shop/production',
    'cg wait checkout --version 12 --timeout 5m',
  ])
    .argument('<key>', 'Config key')
    .option('--version <n>', 'Version to wait for; defaults to the current one', parsePositiveInteger)
    .addOption(
      new Option('--timeout <duration>', 'Exit with 1 after this time')
        .argParser(parseDurationMs)
        .default(60_000, '60s'),
    )
    .action(
      withContext(async ({ api, out, currentProject, progress }, key: string, { version, timeout }: Options) => {
        const project = await currentProject();
        const targetVersion = version ?? (await requireConfig(api, project, requireKey(key))).version;
        const modIndex = await findLogIndex(api, project, key, targetVersion);
        const deadline = Date.now() + timeout;
        await progress.during(`Waiting for all instances to apply version ${targetVersion} of ${key}`, async () => {
          for (;;) {
            const instances = await api.get<Instances>(`/v1/projects/${project.id}/instances`, { key });
            const blockers = listBlockers(instances, modIndex);
            if (blockers.length === 0) {
              const rollouts = await fetchUnfinishedRollouts(api, project.id, key).catch(
                warnAboutFailedCheck({ out }, 'rollouts'),
              );
              return out.message(
                hangingIndent(describeArrival(`version ${targetVersion} of ${key}`, instances.items, rollouts ?? [])),
              );
            }
            if (Date.now() > deadline)
              abortCommand(
                'differs',
                hangingIndent([`Timed out waiting for version ${targetVersion} of ${key}:`, ...blockers]),
              );
            await wait(pollIntervalMs);
          }
        });
      }),
    );

/** A missing instance does not fail the command, because one with another name may have replaced it. */
export function describeArrival(
  version: string,
  items: Instances['items'],
  rollouts: readonly Rollout[],
): readonly string[] {
  const active = rollouts.find(({ state }) => state === 'running' || state === 'paused');
  const formerHolders = rollouts
    .filter((rollout) => rollout !== active)
    .flatMap((rollout) => describeFormerHolders(rollout, items));
  const subject = formerHolders.length === 0 ? 'All instances' : 'The connected instances';
  return [
    `${subject} have ${version} (${formatCount(items.length, 'instance')}).`,
    ...(active
      ? [
          `Warning: That is the published version. The rollout ${rolloutId(active)} has not finished, and only some instances may have its values.`,
        ]
      : []),
    ...formerHolders.map(escapeControls),
    ...items.flatMap(({ app, instance, refused, problem }) => {
      if (refused) return `${app} ${instance} will not receive further updates: its API key is rejected`;
      return problem === undefined ? [] : `${app} ${instance} reports a problem: ${escapeControls(problem)}`;
    }),
  ];
}

/** A version whose content was pruned or erased can no longer be read, but it is still listed. */
async function findLogIndex(api: Api, project: Project, key: string, version: number): Promise<number> {
  try {
    return (await api.get<ApiSchemas['RevisionDto']>(`${configUrlPath(project, key)}/revisions/${version}`)).modIndex;
  } catch (error) {
    if (error instanceof ApiError && error.code === 'version-gone')
      for await (const revision of listRevisions(api, project, key, { content: false }))
        if (revision.version === version) return revision.modIndex;
    throw error;
  }
}

/**
 * Lists the reasons why some instances may not have the version yet. An instance only counts as updated once it has
 * reported the version.
 */
export function listBlockers(
  { items, unreachableNodes, startingNodes }: Instances,
  modIndex: number,
): readonly string[] {
  return [
    ...(items.length === 0 ? ['no running instance has reported yet that it uses this config'] : []),
    ...unreachableNodes.map((node) => `${node} is unreachable, so its instances are unknown`),
    ...startingNodes.map((node) => `${node} has just started, and instances may still reconnect to it`),
    ...items
      .filter(({ appliedIndex, lost }) => lost || appliedIndex < modIndex)
      .map((item) => `${item.app} ${item.instance} ${describeBlocker(item)}`),
  ];
}

function describeBlocker({ lost, refused, problem }: Instances['items'][number]): string {
  if (refused) return 'is stuck on an older version: its API key is rejected, and it needs a new one';
  if (lost) return 'is lost: it disconnected without shutting down, and counts for a minute even if restarted';
  return problem === undefined ? 'has an older version' : `has not applied it: ${escapeControls(problem)}`;
}

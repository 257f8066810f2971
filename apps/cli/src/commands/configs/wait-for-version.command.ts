import { setTimeout as wait } from 'node:timers/promises';
import type { Command } from 'commander';
import { Option } from 'commander';
import { formatCount } from '@config-guardian/values';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas, Page } from '../../api/api-schemas';
import { warnAboutFailedCheck, ignoreUnsupported } from '../change-requests/failed-checks';
import { defineCommand, parseDurationMs, withContext, parsePositiveInteger } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { escapeControls, hangingIndent } from '../../terminal/terminal-text';
import type { Project } from '../../api/find-project';
import { requireKey } from '../../api/config-path';
import { listRevisions } from '../shared/revisions';
import { configUrlPath, requireConfig } from '../shared/stored-config';
import { rolloutId, type Rollout, type RolloutSummary, listNames } from '../change-requests/stages/rollout';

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

// An instance that a halted rollout has brought down drops out of the instance list, so only the rollout still names it.

type Instance = ApiSchemas['InstancesDto']['items'][number];

/** Deployments rename instances, so older halts would mostly name instances that were replaced. */
const maxHaltAgeMs = 24 * 3_600_000;

/** Returns the config's rollouts that are in progress or were halted recently. */
async function fetchUnfinishedRollouts(api: Api, projectId: string, key: string): Promise<readonly Rollout[]> {
  const newest = await api.get<Page<RolloutSummary>>('/v1/rollouts', { projectId }).catch(ignoreUnsupported);
  const unfinished = (newest?.items ?? [])
    .filter(({ state, keys }) => state !== 'finished' && keys.includes(key))
    .filter(({ endedAt }) => endedAt === null || Date.now() - Date.parse(endedAt) < maxHaltAgeMs);
  return Promise.all(unfinished.map(({ requestId }) => api.get<Rollout>(`/v1/rollouts/${requestId}`)));
}

/** Names the instances that had a halted change, and are missing from `connected` or have not recovered. */
function describeFormerHolders(rollout: Rollout, connected: readonly Instance[]): readonly string[] {
  const connectedNames = new Set(connected.map(({ app, instance }) => `${app}/${instance}`));
  const holders = rollout.apps.flatMap(({ app, instances }) => instances.map(({ instance }) => `${app}/${instance}`));
  const gone = holders.filter((name) => !connectedNames.has(name));
  const failing = rollout.recovery?.failing.filter((name) => connectedNames.has(name)) ?? [];
  const describe = (status: string, names: readonly string[]): readonly string[] =>
    names.length === 0
      ? []
      : [
          `${status} after the halt of rollout ${rolloutId(rollout)}: ${listNames(names)}. Check that they were restarted or replaced.`,
        ];
  return [...describe('Not connected', gone), ...describe('Still failing', failing)];
}

import { setTimeout as wait } from 'node:timers/promises';
import type { Command } from 'commander';
import { Option } from 'commander';
import { aCommand, durationMs, running, wholeNumber } from '../command-line/command';
import { count } from '../command-line/output';
import { stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';
import { requireKey } from '../configs/config-place';
import { pathOf, requireConfig } from '../configs/stored-config';

export interface Instances {
  readonly items: readonly {
    readonly app: string;
    readonly instance: string;
    readonly appliedIndex: number;
    readonly lost: boolean;
    /** Not of older nodes. */
    readonly refused?: boolean;
  }[];
  readonly unreachableNodes: readonly string[];
  /** Nodes that have just started, to which instances may still reconnect. */
  readonly startingNodes: readonly string[];
}

interface Options {
  readonly version?: number;
  readonly timeout: number;
}

const pauseMs = 500;

export const waitCommand = (): Command =>
  aCommand('wait', 'wait until every running instance has a version of a config')
    .argument('<key>')
    .option('--version <n>', 'by default the current one', wholeNumber)
    .addOption(
      new Option('--timeout <duration>', 'then it fails with exit code 1').argParser(durationMs).default(60_000, '60s'),
    )
    .action(
      running(async ({ api, out, chosenProject, progress }, key: string, { version, timeout }: Options) => {
        const project = await chosenProject();
        const wanted = version ?? (await requireConfig(api, project, requireKey(key))).version;
        const { modIndex } = await api.get<{ readonly modIndex: number }>(
          `${pathOf(project, key)}/revisions/${wanted}`,
        );
        const deadline = Date.now() + timeout;
        await progress.during(`Waiting for instances that have ${key} ${wanted}`, async () => {
          for (;;) {
            const instances = await api.get<Instances>(`/v1/projects/${project.id}/instances`);
            const missing = missingIn(instances, modIndex);
            if (missing.length === 0)
              return out.tell(
                hangingIndent([
                  `Version ${wanted} of ${key} is everywhere: ${count(instances.items.length, 'instance')}.`,
                  ...instances.items.flatMap(({ app, instance, refused }) =>
                    refused ? [`${app} ${instance} gets no further one: its API key was replaced`] : [],
                  ),
                ]),
              );
            if (Date.now() > deadline)
              stop('differs', hangingIndent([`Not everybody has version ${wanted} of ${key}:`, ...missing]));
            await wait(pauseMs);
          }
        });
      }),
    );

/** Why it is not certain yet that all instances have the version. Only what they reported counts. */
export function missingIn({ items, unreachableNodes, startingNodes }: Instances, modIndex: number): readonly string[] {
  return [
    ...(items.length === 0 ? ['no instance has said that it runs'] : []),
    ...unreachableNodes.map((node) => `${node} could not be asked for its instances`),
    ...startingNodes.map((node) => `${node} has just started, and instances may still come back to it`),
    ...items
      .filter(({ appliedIndex, lost }) => lost || appliedIndex < modIndex)
      .map((one) => `${one.app} ${one.instance} ${whyMissing(one)}`),
  ];
}

function whyMissing({ lost, refused }: Instances['items'][number]): string {
  if (refused) return 'keeps an older one: its API key was replaced, and it needs the new one';
  return lost ? 'is lost' : 'has an older one';
}

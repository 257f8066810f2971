import { formatCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { abortCommand } from '../../terminal/command-error';
import { hangingIndent } from '../../terminal/terminal-text';
import { describeLeftovers } from './leftovers';

/** The server's preview of what a deletion would remove. `instances` counts processes. */
export type DeletionPreview = ApiSchemas['DeletionPreviewDto'];

/**
 * Determines what a preview reports: service instances only use projects and configs, and only projects contain
 * configs.
 */
export type ResourceKind = 'project' | 'config' | 'other';

/** Describes what else is deleted with a resource, and how many processes use it. */
export function describeUsage(preview: DeletionPreview, kind: ResourceKind): readonly string[] {
  if (kind === 'other') return [...describeSchemaImpact(preview), ...describeUserImpact(preview)];
  const { configs, environments, unreachableNodes = [] } = preview;
  const warnings = unreachableNodes.map(describeUnreachableNode);
  if (kind === 'config')
    return [
      `Delivered to ${describeInstances(countBaseInstances(preview))}.`,
      ...environments.map(
        ({ name, instances }) =>
          `It remains in ${name}, delivered to ${describeInstances(instances)}, until the deletion is promoted.`,
      ),
      ...warnings,
    ];
  return [
    ...(configs > 0 ? [`It has ${formatCount(configs, 'config')}.`] : []),
    ...environments.map(
      (environment) =>
        `${environment.name}: ${formatCount(environment.configs, 'config')}, ${describeInstances(environment.instances)}.`,
    ),
    `In use by ${describeInstances(preview.instances)}.`,
    ...warnings,
  ];
}

function describeSchemaImpact({ changeRequests, deletedConfigs }: DeletionPreview): readonly string[] {
  const lines: string[] = [];
  if (changeRequests)
    lines.push(`${formatCount(changeRequests, 'open change request')} cannot be published without it.`);
  if (deletedConfigs) {
    const { count, names } = deletedConfigs;
    lines.push(`Restoring ${formatCount(count, 'deleted config')} will need another schema.`);
    lines.push(...names.map((name) => `- ${name}`));
  }
  return lines;
}

/** Lists what a deleted user leaves behind. */
export const describeUserImpact = (preview: DeletionPreview): readonly string[] => [
  ...describeSoleAdmin(preview),
  ...describeLeftovers(preview.name, preview.leftovers),
];

function describeSoleAdmin(preview: DeletionPreview): readonly string[] {
  if (!preview.soleAdminOf) return [];
  const names = preview.soleAdminOf.map(({ projectName, parentName }) =>
    [parentName, projectName].filter(Boolean).join('/'),
  );
  return [`No other user is an admin of ${names.join(', ')}. To add one, run: cg role give EMAIL admin -p PROJECT`];
}

/** Counts the processes that read the base project rather than one of its environments. */
export const countBaseInstances = ({
  instances,
  environments,
}: Pick<DeletionPreview, 'instances' | 'environments'>): number =>
  environments.reduce((remaining, environment) => remaining - environment.instances, instances);

/** Warns that an instance count may be incomplete. A node that has just started does not know its clients yet. */
export const describeUnreachableNode = (node: string): string =>
  `There may be more: ${node} is unreachable or has just started.`;

export const describeInstances = (instanceCount: number): string =>
  instanceCount === 0
    ? 'no running instances'
    : instanceCount === 1
      ? '1 running instance'
      : `${instanceCount} running instances`;

interface Deletion {
  readonly path: string;
  /** A description for messages, such as `the project shop`. */
  readonly description: string;
  readonly kind: ResourceKind;
  readonly yes: true | undefined;
}

/**
 * Returns the preview if `--yes` was passed. Otherwise fails with a description of what would be deleted and what uses
 * it.
 */
export async function confirmDeletion(api: Api, { path, description, kind, yes }: Deletion): Promise<DeletionPreview> {
  const preview = await api.previewDeletion<DeletionPreview>(path);
  if (!yes)
    abortCommand(
      'failed',
      hangingIndent([`This would delete ${description}.`, ...describeUsage(preview, kind), 'Add --yes to confirm.']),
    );
  return preview;
}

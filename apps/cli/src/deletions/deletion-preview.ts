import type { Api } from '../api/api';
import { Refusal } from '../api/refusal';
import { count } from '../command-line/output';
import { stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';

/** The server's preview of what a deletion would remove. */
export interface DeletionPreview {
  readonly name: string;
  readonly configs: number;
  readonly environments: readonly { readonly name: string; readonly configs: number; readonly instances: number }[];
  readonly instances: number;
  readonly unreachableNodes?: readonly string[];
  readonly restorableUntil: string | null;
}

/** Returns undefined if the node runs an older release that does not support previews. */
export async function previewDeletion(api: Api, path: string): Promise<DeletionPreview | undefined> {
  try {
    return await api.previewDeletion<DeletionPreview | undefined>(path);
  } catch (error) {
    const isOlder = error instanceof Refusal && ['validation-failed', 'version-conflict'].includes(error.code);
    if (isOlder) return undefined;
    throw error;
  }
}

/** Only projects and configs are used by instances, and only projects contain configs. */
export type Kind = 'project' | 'config' | 'other';

/** Describes what else is deleted with a resource, and how many instances use it. */
export function describeUse(preview: DeletionPreview | undefined, kind: Kind): readonly string[] {
  if (kind === 'other') return [];
  if (!preview) return ['This server cannot report usage.'];
  const { configs, environments, unreachableNodes = [] } = preview;
  const unasked = unreachableNodes.map(describeUnasked);
  if (kind === 'config')
    return [
      `In use by ${describeProcesses(ownProcesses(preview))}.`,
      ...environments.map(
        ({ name, instances }) =>
          `It remains in ${name}, in use by ${describeProcesses(instances)}, until the deletion is promoted.`,
      ),
      ...unasked,
    ];
  return [
    ...(configs > 0 ? [`It has ${count(configs, 'config')}.`] : []),
    ...environments.map((one) => `${one.name}: ${count(one.configs, 'config')}, ${describeProcesses(one.instances)}.`),
    `In use by ${describeProcesses(preview.instances)}.`,
    ...unasked,
  ];
}

/** Counts the instances that read the base project rather than one of its environments. */
export const ownProcesses = ({
  instances,
  environments,
}: Pick<DeletionPreview, 'instances' | 'environments'>): number =>
  environments.reduce((left, environment) => left - environment.instances, instances);

/** A node that has just started does not know its clients yet. */
export const describeUnasked = (node: string): string =>
  `There may be more: ${node} is unreachable or has just started.`;

export const describeProcesses = (number: number): string =>
  number === 0 ? 'no running instances' : number === 1 ? '1 running instance' : `${number} running instances`;

interface Deletion {
  readonly path: string;
  /** A description for messages, such as `the project shop`. */
  readonly what: string;
  readonly kind: Kind;
  readonly yes: true | undefined;
}

/**
 * Returns the preview if `--yes` was passed. Otherwise fails with a description of what would be deleted and what uses
 * it.
 */
export async function requireYes(api: Api, { path, what, kind, yes }: Deletion): Promise<DeletionPreview | undefined> {
  const preview = await previewDeletion(api, path);
  if (!yes)
    stop(
      'failed',
      hangingIndent([`This would delete ${what}.`, ...describeUse(preview, kind), 'Add --yes to confirm.']),
    );
  return preview;
}

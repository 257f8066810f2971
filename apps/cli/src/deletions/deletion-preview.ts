import type { Api } from '../api/api';
import { Refusal } from '../api/refusal';
import { count } from '../command-line/output';
import { stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';

/** What a deletion would take away, as the server tells it. */
export interface DeletionPreview {
  readonly name: string;
  readonly configs: number;
  readonly environments: readonly { readonly name: string; readonly configs: number; readonly instances: number }[];
  readonly instances: number;
  readonly unreachableNodes?: readonly string[];
  readonly restorableUntil: string | null;
}

/** Undefined when the server cannot tell, because a node runs an older release. */
export async function previewDeletion(api: Api, path: string): Promise<DeletionPreview | undefined> {
  try {
    return await api.previewDeletion<DeletionPreview | undefined>(path);
  } catch (error) {
    const isOlder = error instanceof Refusal && ['validation-failed', 'version-conflict'].includes(error.code);
    if (isOlder) return undefined;
    throw error;
  }
}

/** Processes use projects and configs, and only projects have configs. */
export type Kind = 'project' | 'config' | 'other';

/** What goes beside the thing itself, and who uses it. */
export function describeUse(preview: DeletionPreview | undefined, kind: Kind): readonly string[] {
  if (kind === 'other') return [];
  if (!preview) return ['This server cannot tell who uses it.'];
  const { configs, environments, unreachableNodes = [] } = preview;
  const unasked = unreachableNodes.map(describeUnasked);
  if (kind === 'config')
    return [
      `In use by ${describeProcesses(ownProcesses(preview))}.`,
      ...environments.map(
        ({ name, instances }) =>
          `It stays in ${name}, in use by ${describeProcesses(instances)}, until the deletion is promoted.`,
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

/** Those that read the project itself, and none of its environments. */
export const ownProcesses = ({
  instances,
  environments,
}: Pick<DeletionPreview, 'instances' | 'environments'>): number =>
  environments.reduce((left, environment) => left - environment.instances, instances);

/** A node that has just started does not know its clients yet. */
export const describeUnasked = (node: string): string =>
  `Perhaps more: ${node} cannot be asked who uses it, or has just started.`;

export const describeProcesses = (number: number): string =>
  number === 0 ? 'no running process' : number === 1 ? '1 running process' : `${number} running processes`;

interface Deletion {
  readonly path: string;
  /** Such as `the project shop`. */
  readonly what: string;
  readonly kind: Kind;
  readonly yes: true | undefined;
}

/** Stops unless the caller has said yes. In any case says what goes and who uses it. */
export async function requireYes(api: Api, { path, what, kind, yes }: Deletion): Promise<DeletionPreview | undefined> {
  const preview = await previewDeletion(api, path);
  if (!yes)
    stop(
      'failed',
      hangingIndent([`This would delete ${what}.`, ...describeUse(preview, kind), 'To do it, add --yes.']),
    );
  return preview;
}

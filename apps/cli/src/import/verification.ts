import { InvalidArgumentError } from 'commander';
import { jsonText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { ConfigSet } from '@config-guardian/protocols';
import type { Context } from '../command-line/command';
import { abortCommand } from '../command-line/command-error';
import { formatCount } from '../command-line/output';
import { readConfigs } from '../configs/stored-config';
import { readDirectory, valueLike } from '../gitops/local-configs';
import type { Project } from '../projects/find-project';

/** Our side of a comparison. */
export interface VerifyTarget {
  /** Undefined if the folder is compared instead. */
  readonly project: Project | undefined;
  /** For messages. */
  readonly label: string;
  /** The stored contents by key. References to secrets are not resolved. */
  readonly contents: ReadonlyMap<string, JsonValue>;
}

/** Never holds a value. */
export interface Difference {
  readonly path: string;
  /** `missing` exists only on the old server, and `extra` only on our side. `secret` could not be compared. */
  readonly kind: 'changed' | 'missing' | 'extra' | 'secret';
}

export interface Verification {
  /** The number of values that were compared. */
  readonly count: number;
  readonly differences: readonly Difference[];
}

/** Reads the project that the user named with `--project` or `CG_PROJECT`, or else the folder. */
export async function readVerifyTarget(context: Context, directory: string): Promise<VerifyTarget> {
  if (context.projectFlag === undefined && !context.env['CG_PROJECT']) {
    context.out.message(
      `Comparing with the files in ${directory}. To compare with what is served, add --project NAME.`,
    );
    const files = [...readDirectory(directory, []).values()];
    const contents = new Map(files.map((file) => [file.key, valueLike(file, undefined)]));
    return { project: undefined, label: `the folder ${directory}`, contents };
  }
  const project = await context.currentProject();
  const configs = await readConfigs(context.api, project, []);
  const contents = new Map(configs.map(({ key, content }) => [key, content]));
  return { project, label: `the project ${project.name}`, contents };
}

export function toConfigSet(contents: ReadonlyMap<string, JsonValue>): ConfigSet {
  const configs = new Map([...contents].map(([key, content]) => [key, { text: jsonText(content) }]));
  return { get: (key) => configs.get(key), keys: () => [...configs.keys()] };
}

/** Compares two sets of values by path. */
export function compareValues<Old, Ours>(
  oldValues: ReadonlyMap<string, Old>,
  ourValues: ReadonlyMap<string, Ours>,
  isSame: (oldValue: Old, ourValue: Ours, path: string) => boolean,
): Verification {
  const paths = [...new Set([...oldValues.keys(), ...ourValues.keys()])].sort();
  const differences = paths.flatMap((path): readonly Difference[] => {
    if (!ourValues.has(path)) return [{ path, kind: 'missing' }];
    if (!oldValues.has(path)) return [{ path, kind: 'extra' }];
    return isSame(oldValues.get(path) as Old, ourValues.get(path) as Ours, path) ? [] : [{ path, kind: 'changed' }];
  });
  return { count: paths.length, differences };
}

/** Prints the differences, and exits with 1 if there are any. */
export function reportVerification({ out }: Context, { label }: VerifyTarget, verification: Verification): void {
  const { count, differences } = verification;
  const describe = ({ path, kind }: Difference): string =>
    ({
      changed: `~ ${path}: the values differ`,
      missing: `- ${path}: missing in ${label}`,
      extra: `+ ${path}: only in ${label}`,
      secret: `! ${path}: not compared, because it uses a secret`,
    })[kind];
  out.differences(verification, differences.map(describe));
  if (differences.length > 0)
    abortCommand(
      'differs',
      `Found ${formatCount(differences.length, 'difference')} in ${formatCount(count, 'value')}.`,
    );
  if (count === 0) abortCommand('differs', 'Nothing was verified, because neither side has any values.');
  out.message(`Verified ${formatCount(count, 'value')}: ${label} has no differences.`);
}

export function parseHttpUrl(text: string): string {
  if (/^https?:\/\//i.test(text) && URL.canParse(text)) return text;
  throw new InvalidArgumentError('Expected a URL that starts with http:// or https://.');
}

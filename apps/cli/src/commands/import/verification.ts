import { readFileSync } from 'node:fs';
import { InvalidArgumentError } from 'commander';
import {
  formatCount,
  isJsonArray,
  isJsonObject,
  isSecretOrTemplate,
  jsonText,
  type JsonValue,
} from '@config-guardian/values';
import type { ConfigSet } from '@config-guardian/protocols';
import { ApiError, parseResponse } from '../../api/api-error';
import { sendRequest } from '../../api/send-request';
import { resolveAccess, resolveServer } from '../../api/access';
import type { Context } from '../shared/command';
import { decodeFile } from '../../files/file-text';
import { abortCommand } from '../../terminal/command-error';
import { readConfigs } from '../shared/stored-config';
import { readDirectory, unwrapPlainTemplate } from '../gitops/directory/local-configs';
import type { Project } from '../../api/find-project';

/** Our side of a comparison. */
export interface VerifyTarget {
  /** The project that the user named. Undefined if the contents come from the folder or were read with an API key. */
  readonly project: Project | undefined;
  /** For messages. */
  readonly label: string;
  /** The contents by key. References to secrets are resolved only if they were read with an API key. */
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
  /** Sentences about cases that are known to differ, and that only matter if a service has them. */
  readonly exceptions?: readonly string[];
}

/** Reads the project of the API key, else the one named with `--project` or `CG_PROJECT`, else the folder. */
export async function readVerifyTarget(
  context: Context,
  directory: string,
  apiKeyFile?: string,
): Promise<VerifyTarget> {
  if (apiKeyFile !== undefined)
    return {
      project: undefined,
      label: `the project of ${apiKeyFile}`,
      contents: await readAsService(context, apiKeyFile),
    };
  if (context.projectFlag === undefined && !context.env['CG_PROJECT']) {
    context.out.message(
      `Comparing with the files in ${directory}. To compare with what is served, add --project NAME.`,
    );
    const files = [...readDirectory(directory, []).values()];
    const contents = new Map(files.map((file) => [file.key, unwrapPlainTemplate(file, undefined)]));
    return { project: undefined, label: `the folder ${directory}`, contents };
  }
  const project = await context.currentProject();
  const configs = await readConfigs(context.api, project, []);
  const contents = new Map(configs.map(({ key, content }) => [key, content]));
  return { project, label: `the project ${project.name}`, contents };
}

/** Users cannot read secrets, so only this shows what a service gets. The values stay in memory. */
async function readAsService(context: Context, apiKeyFile: string): Promise<ReadonlyMap<string, JsonValue>> {
  const apiKey = decodeFile(readFileSync(apiKeyFile)).text.trim();
  if (!/^[!-~]+$/.test(apiKey)) abortCommand('failed', `${apiKeyFile} must contain only the project's API key.`);
  const { env, sessions, profile } = context;
  const server = env['CG_URL'] ? resolveServer(env, env['CG_URL']) : resolveAccess(env, sessions, profile).server;
  const request = { method: 'GET', path: '/v1/read', headers: { 'X-API-Key': apiKey }, timeoutMs: 120_000 };
  const response = await sendRequest(server, request);
  if (response.status !== 200) {
    const { status, message } = new ApiError(response, server.url);
    if (status === 401) abortCommand('failed', `${server.url} rejected the API key in ${apiKeyFile}.`);
    abortCommand('failed', `Cannot read the configs: ${message}`);
  }
  const { items } = parseResponse<{ readonly items: readonly { key: string; content: JsonValue }[] }>(
    response,
    server.url,
  );
  return new Map(items.map(({ key, content }) => [key, content]));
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

/** Stands for a value that only services can read. No format escapes these characters. */
const secretMask = 'cg-unresolved-secret';

/** Replaces secret references and templates, so that `compareTexts` can tell which texts depend on a secret. */
export function maskSecrets(value: JsonValue): JsonValue {
  if (isSecretOrTemplate(value)) return secretMask;
  if (isJsonArray(value)) return value.map(maskSecrets);
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, maskSecrets(field)]));
}

/** Compares the texts that services get. An old value is undefined if it is binary. */
export function compareTexts(
  oldTexts: ReadonlyMap<string, string | undefined>,
  ourTexts: ReadonlyMap<string, string>,
  isSame: (oldText: string, ourText: string, path: string) => boolean,
): Verification {
  const { count, differences } = compareValues(
    oldTexts,
    ourTexts,
    (old, our, path) => old !== undefined && isSame(old, our, path),
  );
  const isSecret = ({ path, kind }: Difference): boolean =>
    kind === 'changed' && ourTexts.get(path)?.includes(secretMask) === true;
  return { count, differences: differences.map((each) => (isSecret(each) ? { ...each, kind: 'secret' } : each)) };
}

/** Prints the differences, and exits with 1 if there are any. */
export function reportVerification({ out }: Context, { label }: VerifyTarget, verification: Verification): void {
  const { count, differences, exceptions = [] } = verification;
  const describe = ({ path, kind }: Difference): string =>
    ({
      changed: `~ ${path}: the values differ`,
      missing: `- ${path}: missing in ${label}`,
      extra: `+ ${path}: only in ${label}`,
      secret: `! ${path}: not compared, because it uses a secret. Add --api-key-file`,
    })[kind];
  out.differences(verification, differences.map(describe));
  for (const exception of exceptions) out.message(`Exception: ${exception}`);
  if (differences.length > 0)
    abortCommand(
      'differs',
      `Found ${formatCount(differences.length, 'difference')} in ${formatCount(count, 'value')}.`,
    );
  if (count === 0) abortCommand('differs', 'Nothing was verified, because neither side has any values.');
  const outcome =
    exceptions.length === 0
      ? 'has no differences.'
      : `matches, with ${formatCount(exceptions.length, 'exception')}. Check that none applies to your services.`;
  out.message(`Verified ${formatCount(count, 'value')}: ${label} ${outcome}`);
}

export function parseHttpUrl(text: string): string {
  if (/^https?:\/\//i.test(text) && URL.canParse(text)) return text;
  throw new InvalidArgumentError('Expected a URL that starts with http:// or https://.');
}

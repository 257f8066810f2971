import { isJsonArray, isJsonObject, isSameJsonValue, jsonText, RawNumber, textOf } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { springEnvironment } from '@config-guardian/protocols';
import type { SpringPropertySource } from '@config-guardian/protocols';
import { resolveAccess } from '../../auth/access';
import type { Context } from '../../command-line/command';
import { abortCommand } from '../../command-line/command-error';
import { formatCount } from '../../command-line/output';
import { isSecretOrTemplate } from '../../secrets/templates';
import type { Difference, Verification, VerifyTarget } from '../verification';
import { compareValues, toConfigSet } from '../verification';
import { isActivationProperty } from './activation';
import { ConfigServer } from './config-server';
import type { SpringImport } from './convert-repository';
import { overlay } from './properties';
import type { SpringRequest } from './requests';
import { listRequests } from './requests';

type Values = ReadonlyMap<string, JsonValue>;

/** Reads the values of one side by the path that is printed. A number is the status of an error response. */
interface Side {
  properties(request: SpringRequest): Promise<Values | number>;
  resource(path: string, key: string): Promise<Values | number>;
}

/** Stands for a value that references a secret. No server sends it, because a lone surrogate is not valid UTF-8. */
const unresolvedSecret = '\udc00';

/**
 * Compares the old server with the stored contents. With the project's API key it also compares it with the responses of
 * a node, which is the only way to compare secrets.
 */
export async function verifySpring(
  context: Context,
  oldServer: ConfigServer,
  target: VerifyTarget,
  result: SpringImport,
  extraProfiles: readonly (readonly string[])[],
): Promise<Verification> {
  const { out } = context;
  const node = target.project && nodeOf(context);
  const [oldSide, stored, served] = [serverSide(oldServer), storedSide(target), node && serverSide(node)];
  const requests = listRequests(result, extraProfiles);
  const checks = [
    ...requests.map((request) => ({ label: labelOf(request), read: (side: Side) => side.properties(request) })),
    ...result.resources.map(({ path, key }) => ({ label: path, read: (side: Side) => side.resource(path, key) })),
  ];
  const differences = new Map<string, Difference>();
  const failedLabels = new Map<string, number>();
  let count = 0;
  for (const { label, read } of checks) {
    const [oldValues, ...ours] = await Promise.all([read(oldSide), read(stored), ...(served ? [read(served)] : [])]);
    if (typeof oldValues === 'number') {
      failedLabels.set(label, oldValues);
      differences.set(label, { path: label, kind: 'extra' });
      continue;
    }
    const comparisons = ours.map((values) =>
      typeof values === 'number'
        ? abortCommand('failed', `${node?.url} returned HTTP ${values} for ${label}.`)
        : compare(oldValues, values, served !== undefined),
    );
    count += comparisons[0]?.count ?? 0;
    for (const difference of comparisons.flatMap((each) => each.differences)) differences.set(difference.path, difference);
  }
  if (failedLabels.size === checks.length)
    abortCommand('failed', `${oldServer.url} returned HTTP ${[...failedLabels.values()][0]} for every request. Check the URL.`);
  out.message([
    `Compared ${formatCount(requests.length, 'combination')} of application and profiles, and ${formatCount(result.resources.length, 'text file')}.`,
    ...[...failedLabels].map(([label, status]) => `The old server returned HTTP ${status} for ${label}. See its log.`),
    ...(result.conflicts.length > 0 ? [reversedOrdersHint] : []),
    ...([...differences.values()].some(({ kind }) => kind === 'secret') ? [secretsHint] : []),
  ]);
  return { count: count + failedLabels.size, differences: [...differences.values()] };
}

const reversedOrdersHint =
  'The orders of profiles that the warnings rule out are compared only if you name them with --profiles.';
const secretsHint = "To compare secrets, pass --project and set CG_API_KEY to the project's API key.";

const labelOf = ({ application, profiles }: SpringRequest): string => `${application}/${profiles.join()}`;

function nodeOf({ env, sessions, profile }: Context): ConfigServer | undefined {
  const apiKey = env['CG_API_KEY']?.trim();
  if (!apiKey) return undefined;
  const { server } = resolveAccess(env, sessions, profile);
  const url = `${server.url.replace(/\/+$/, '')}/spring`;
  return new ConfigServer({ ...server, url }, `cg:${apiKey}`, "Set CG_API_KEY to the project's API key.");
}

function compare(oldValues: Values, ourValues: Values, areSecretsCompared: boolean): Verification {
  const { count, differences } = compareValues(oldValues, ourValues, isSameForSpring);
  return {
    count,
    differences: differences.flatMap(({ path, kind }): readonly Difference[] => {
      if (kind !== 'changed' || ourValues.get(path) !== unresolvedSecret) return [{ path, kind }];
      return areSecretsCompared ? [] : [{ path, kind: 'secret' }];
    }),
  };
}

/** Java reads 1 and 1.0 as different types, but 0.002 and 2.0E-3 as the same number. */
function isSameForSpring(left: JsonValue, right: JsonValue): boolean {
  const isDouble = (value: JsonValue): boolean =>
    (typeof value === 'number' || value instanceof RawNumber) && /[.e]/i.test(jsonText(value));
  return isSameJsonValue(left, right) && isDouble(left) === isDouble(right);
}

/** Returns the values that a service binds, in which a list replaces the lists of lower sources. */
function bindValues(request: SpringRequest, sources: readonly SpringPropertySource[]): Values {
  const values = new Map<string, JsonValue>();
  for (const { source } of sources.toReversed())
    overlay(values, new Map(Object.entries(source).filter(([name]) => !isActivationProperty(name))));
  return new Map([...values].map(([name, value]) => [`${labelOf(request)} ${name}`, value]));
}

const serverSide = (server: ConfigServer): Side => ({
  async properties(request) {
    const sources = await server.environment(request.application, request.profiles);
    return typeof sources === 'number' ? sources : bindValues(request, sources);
  },
  async resource(path) {
    const text = await server.resource(path);
    if (typeof text === 'string') return new Map([[path, text]]);
    return text === 404 ? new Map() : text;
  },
});

function storedSide({ contents }: VerifyTarget): Side {
  const masked = new Map([...contents].map(([key, content]) => [key, maskSecrets(content)]));
  const configs = toConfigSet(masked);
  return {
    properties: async (request) =>
      bindValues(request, springEnvironment(configs, { ...request, names: [request.application] }).propertySources),
    async resource(path, key) {
      const text = textOf(masked.get(key));
      return new Map(text === undefined ? [] : [[path, text]]);
    },
  };
}

function maskSecrets(value: JsonValue): JsonValue {
  if (isSecretOrTemplate(value)) return unresolvedSecret;
  if (isJsonArray(value)) return value.map(maskSecrets);
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([field, child]) => [field, maskSecrets(child)]));
}

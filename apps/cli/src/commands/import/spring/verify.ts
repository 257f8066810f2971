import { formatCount, jsonText, type JsonValue, RawNumber, textOf } from '@config-guardian/values';
import { springEnvironment, type SpringPropertySource } from '@config-guardian/protocols';
import { abortCommand } from '../../../terminal/command-error';
import type { Output } from '../../shared/output';
import { compareTexts, maskSecrets, toConfigSet, type Verification, type VerifyTarget } from '../verification';
import { bindValues, loadAsBoot, type RequestSources, type Sources } from './boot-client';
import type { ConfigServer } from './config-server';
import type { SpringImport } from './convert-repository';
import { findReorderedMaps } from './map-order';
import type { ProfileConflict } from './merge-documents';
import { readProfileGroups } from './profile-groups';
import { listRequests } from './requests';

/** Compares what a Spring Boot service binds from the old server with what it binds from the target. */
export async function verifySpring(
  out: Pick<Output, 'message'>,
  oldServer: Pick<ConfigServer, 'environment' | 'resource'>,
  target: VerifyTarget,
  result: SpringImport,
  extraProfiles: readonly (readonly string[])[],
): Promise<Verification> {
  const contents = new Map([...target.contents].map(([key, content]) => [key, maskSecrets(content)]));
  const configs = toConfigSet(contents);
  const requests = listRequests(result, extraProfiles);
  const comparisons: Verification[] = [];
  const coveredKeys = new Set(result.configs.map(({ key }) => key));
  const failures: string[] = [];
  /** The first request that has each exception. */
  const exceptions = new Map<string, string>();
  const fail = (label: string, status: number): void => {
    failures.push(`The old server returned HTTP ${status} for ${label}.`);
    comparisons.push({ count: 1, differences: [{ path: label, kind: 'extra' }] });
  };
  for (const { application, profiles } of requests) {
    const label = `${application}/${profiles.join()}`;
    const requestOurs: RequestSources = (list) => {
      const { propertySources } = springEnvironment(configs, { names: [application], profiles: list });
      for (const { name } of propertySources) coveredKeys.add(name);
      return Promise.resolve(propertySources);
    };
    const found = await compareService(
      result,
      profiles,
      (list) => oldServer.environment(application, list),
      requestOurs,
    );
    if (typeof found === 'number') {
      fail(label, found);
      continue;
    }
    const differences = found.differences.map(({ path, kind }) => ({ path: `${label} ${path}`, kind }));
    comparisons.push({ count: found.count, differences });
    for (const text of found.exceptions) if (!exceptions.has(text)) exceptions.set(text, label);
  }
  if (failures.length === requests.length)
    abortCommand('failed', `${failures[0]} All other requests failed too. Check the URL and that server's log.`);
  for (const { path, key } of result.resources) {
    const [oldText, ourText] = [await oldServer.resource(path), textOf(contents.get(key))];
    const ourTexts = new Map(ourText === undefined ? [] : [[path, ourText]]);
    if (typeof oldText === 'number') fail(path, oldText);
    else comparisons.push(compareTexts(new Map([[path, oldText]]), ourTexts, Object.is));
  }
  // The requests are derived from the repository, so they miss applications, profiles and files that only the target has.
  for (const key of [...contents.keys()].sort())
    if (!coveredKeys.has(key)) comparisons.push({ count: 1, differences: [{ path: key, kind: 'extra' }] });
  out.message([
    ...failures,
    `Compared ${formatCount(requests.length, 'combination')} of application and profiles, and ` +
      `${formatCount(result.resources.length, 'text file')}.`,
  ]);
  return {
    count: comparisons.reduce((sum, { count }) => sum + count, 0),
    differences: comparisons.flatMap(({ differences }) => differences),
    // These are not differences: most such profiles are never active together, and the order of most maps has no effect.
    exceptions: [
      ...result.conflicts.map((conflict) => describeException(result, conflict)),
      ...[...exceptions].map(([text, label]) => `${label} ${text}`),
    ],
  };
}

/** Returns the status of an error response if a request fails. */
async function compareService(
  { emptyMaps, encryptedValues }: SpringImport,
  profiles: readonly string[],
  requestOld: RequestSources,
  requestOurs: RequestSources,
): Promise<Required<Verification> | number> {
  const [old, ours] = [await loadAsBoot(requestOld, profiles), await loadAsBoot(requestOurs, profiles)];
  if (typeof old === 'number') return old;
  if (typeof ours === 'number') return ours;
  const compare = (oldSources: Sources, ourSources: Sources): Verification =>
    compareTexts(toTexts(oldSources, emptyMaps), toTexts(ourSources, emptyMaps), Object.is);
  const { count, differences } = compare(old.sources, ours.sources);
  if (old.profiles.join() !== ours.profiles.join())
    return { count, differences: [{ path: '(active profiles)', kind: 'changed' }, ...differences], exceptions: [] };
  const reported = new Set(differences.map(({ path }) => path));
  const others = compare(old.singleResponse, ours.singleResponse).differences.filter(({ path }) => !reported.has(path));
  // The old server moves each value that it decrypts to the end of its source.
  const encrypted = new Set(encryptedValues.map(({ propertyName }) => propertyName));
  const entriesOf = ({ source }: SpringPropertySource) =>
    Object.entries(source).filter(([name]) => !encrypted.has(name));
  const exceptions = [
    ...others.map(
      ({ path }) => `${path}: differs for a client that sends only one request. Spring Boot normally sends two.`,
    ),
    ...findReorderedMaps(old.sources.map(entriesOf), ours.sources.map(entriesOf)).map(
      (name) => `${name}: the entries have another order. This matters if the first match wins, as with routes.`,
    ),
  ];
  return { count, differences, exceptions };
}

function describeException({ configs, owners }: SpringImport, { fileKey, winner, loser }: ProfileConflict): string {
  const groups = readProfileGroups(configs, owners.get(fileKey)?.application ?? fileKey);
  const withGroups = (profile: string): string => [profile, ...groups.groupsOf(profile)].join(' or its group ');
  return (
    `${fileKey}: a service that lists the profile ${withGroups(winner)} before ${withGroups(loser)} gets different values. ` +
    `To see which, add --profiles ${winner},${loser}.`
  );
}

function toTexts(sources: Sources, emptyMaps: ReadonlySet<string>): ReadonlyMap<string, string> {
  const values = [...bindValues(sources)].filter(([name, value]) => value !== '' || !emptyMaps.has(name));
  return new Map(values.map(([name, value]) => [name, toComparable(value)]));
}

/** Java reads 1 and 1.0 as different types, but 0.002 and 2.0E-3 as the same double. */
function toComparable(value: JsonValue): string {
  const text = jsonText(value);
  const isDouble = (typeof value === 'number' || value instanceof RawNumber) && /[.e]/i.test(text);
  return isDouble ? `double ${Number(text)}` : text;
}

import { formatCount, jsonText, RawNumber, textOf } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { springEnvironment } from '@config-guardian/protocols';
import type { SpringPropertySource } from '@config-guardian/protocols';
import { abortCommand } from '../../../terminal/command-error';
import type { Output } from '../../shared/output';
import type { Verification, VerifyTarget } from '../verification';
import { compareTexts, maskSecrets, toConfigSet } from '../verification';
import { isActivationProperty } from './activation';
import type { ConfigServer } from './config-server';
import type { SpringImport } from './convert-repository';
import { findReorderedMaps } from './map-order';
import type { ProfileConflict } from './merge-documents';
import { readProfileGroups } from './profile-groups';
import { overlay } from './properties';
import { listRequests } from './requests';

/** Compares what a service gets from the old server with what it gets from the target. */
export async function verifySpring(
  out: Output,
  oldServer: ConfigServer,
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
  /** The first request in which each map has another order. */
  const reorderedMaps = new Map<string, string>();
  const compare = (label: string, oldTexts: Texts | number, ourTexts: Texts): void => {
    if (typeof oldTexts !== 'number') return void comparisons.push(compareTexts(oldTexts, ourTexts, Object.is));
    failures.push(`The old server returned HTTP ${oldTexts} for ${label}.`);
    comparisons.push({ count: 1, differences: [{ path: label, kind: 'extra' }] });
  };
  for (const { application, profiles } of requests) {
    const label = `${application}/${profiles.join()}`;
    const oldSources = await oldServer.environment(application, profiles);
    const { propertySources } = springEnvironment(configs, { names: [application], profiles });
    for (const { name } of propertySources) coveredKeys.add(name);
    compare(label, typeof oldSources === 'number' ? oldSources : bind(label, oldSources), bind(label, propertySources));
    if (typeof oldSources !== 'number')
      for (const name of findReorderedMaps(oldSources.map(entriesOf), propertySources.map(entriesOf)))
        if (!reorderedMaps.has(name)) reorderedMaps.set(name, label);
  }
  if (failures.length === requests.length)
    abortCommand('failed', `${failures[0]} All other requests failed too. Check the URL and that server's log.`);
  for (const { path, key } of result.resources) {
    const [oldText, ourText] = [await oldServer.resource(path), textOf(contents.get(key))];
    const ourTexts = new Map(ourText === undefined ? [] : [[path, ourText]]);
    compare(path, typeof oldText === 'number' ? oldText : new Map([[path, oldText]]), ourTexts);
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
      ...[...reorderedMaps].map(
        ([name, label]) =>
          `${label} ${name}: the entries have another order. This matters if the first match wins, as with routes.`,
      ),
    ],
  };
}

const entriesOf = ({ source }: SpringPropertySource) => Object.entries(source);

function describeException({ configs, owners }: SpringImport, { fileKey, winner, loser }: ProfileConflict): string {
  const groups = readProfileGroups(configs, owners.get(fileKey)?.application ?? fileKey);
  const withGroups = (profile: string): string => [profile, ...groups.groupsOf(profile)].join(' or its group ');
  return (
    `${fileKey}: a service that lists the profile ${withGroups(winner)} before ${withGroups(loser)} gets different values. ` +
    `To see which, add --profiles ${winner},${loser}.`
  );
}

/** Comparable forms of values, by the path that is printed. */
type Texts = ReadonlyMap<string, string>;

/** Returns the values that a service binds, in which a list replaces the lists of lower sources. */
function bind(label: string, sources: readonly SpringPropertySource[]): Texts {
  const values = new Map<string, JsonValue>();
  for (const { source } of sources.toReversed())
    overlay(values, new Map(Object.entries(source).filter(([name]) => !isActivationProperty(name))));
  return new Map([...values].map(([name, value]) => [`${label} ${name}`, toComparable(value)]));
}

/** Java reads 1 and 1.0 as different types, but 0.002 and 2.0E-3 as the same double. */
function toComparable(value: JsonValue): string {
  const text = jsonText(value);
  const isDouble = (typeof value === 'number' || value instanceof RawNumber) && /[.e]/i.test(text);
  return isDouble ? `double ${Number(text)}` : text;
}

// Decides whether a deletion takes a config from running instances. An instance follows a config if it names the config
// in its keys, or has read it. Only its own report proves that it has not read a config that it receives.
import { createWarning, formatCount, type Warning } from '@config-guardian/values';
import type { ConfigName } from '../../../common/config-name';
import { listNames } from '../../../common/problems/list-names';
import { countDistinctInstances, identityKeyOf } from '../../instances/instance';
import type { Audience, Receiver } from '../../instances/receivers.rules';

/** The processes' reports about some configs. */
export interface Reads {
  readonly askedKeys: readonly string[];
  /** The configs that each process has read, by its identity key. */
  readonly byProcess: ReadonlyMap<string, readonly string[]>;
}

export const noReads: Reads = { askedKeys: [], byProcess: new Map() };

const receives = ({ watched }: Receiver, key: string): boolean => watched?.has(key) ?? true;

const names = ({ watched }: Receiver, key: string): boolean => watched?.patterns.includes(key) ?? false;

/** Returns the configs that processes receive, although none names them. Only their reports can decide about those. */
export const findUndecidedKeys = ({ receivers }: Audience, keys: readonly string[]): readonly string[] =>
  keys.filter(
    (key) =>
      receivers.some((receiver) => receives(receiver, key)) && !receivers.some((receiver) => names(receiver, key)),
  );

export const findReceiversOf = ({ receivers }: Audience, keys: readonly string[]): readonly Receiver[] =>
  receivers.filter((receiver) => keys.some((key) => receives(receiver, key)));

function describeInstances(receivers: readonly Receiver[]): string {
  const apps = [...new Set(receivers.map(({ app }) => app))];
  return `${formatCount(countDistinctInstances(receivers), 'running instance')} of ${listNames(apps)}`;
}

const describeUnknownNodes = (nodes: readonly string[]): string =>
  `It may be followed on a node that is unreachable or has just started: ${listNames(nodes)}.`;

function describeFollowers(key: string, audience: Audience, reads: Reads): string | undefined {
  const receivers = findReceiversOf(audience, [key]);
  const isAsked = reads.askedKeys.includes(key);
  const reportOf = (receiver: Receiver): readonly string[] | undefined =>
    isAsked ? reads.byProcess.get(identityKeyOf(receiver)) : undefined;
  const followers = receivers.filter((receiver) => names(receiver, key) || reportOf(receiver)?.includes(key));
  if (followers.length > 0) return `It is followed by ${describeInstances(followers)}.`;
  const unreported = receivers.filter((receiver) => reportOf(receiver) === undefined);
  if (unreported.length > 0) return `It is delivered to ${describeInstances(unreported)}, which may read it.`;
  return audience.unknownNodes.length > 0 ? describeUnknownNodes(audience.unknownNodes) : undefined;
}

/** `location` is the name of the config's project. */
export function judgeConfigDeletion(
  config: ConfigName,
  location: string,
  audience: Audience,
  reads: Reads,
): Warning | undefined {
  const followers = describeFollowers(config.key, audience, reads);
  if (followers === undefined) return undefined;
  return createWarning('deletes-followed-config', config, `This deletes ${config.key} in ${location}. ${followers}`);
}

/** Every instance of a deleted project loses its API key, whichever configs it reads. */
export function judgeProjectDeletion(projectId: string, name: string, audience: Audience): Warning | undefined {
  const { receivers, unknownNodes } = audience;
  if (receivers.length === 0 && unknownNodes.length === 0) return undefined;
  const followers =
    receivers.length > 0 ? `It is followed by ${describeInstances(receivers)}.` : describeUnknownNodes(unknownNodes);
  const message = `This deletes ${name} with all its configs. ${followers}`;
  return createWarning('deletes-followed-config', { projectId }, message);
}

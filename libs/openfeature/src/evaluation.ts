import type { FlagResult, LiveConfigs } from '@config-guardian/client';
import {
  FlagNotFoundError,
  InvalidContextError,
  ParseError,
  type ResolutionDetails,
  StandardResolutionReasons,
  TypeMismatchError,
} from '@openfeature/server-sdk';
import { isContainer, parseFlag, valueAt } from './flag-path';

export type FlagType = 'boolean' | 'string' | 'number' | 'object';

/** Nodes confirm the values every ten seconds, and failing over to another node takes additional time. */
const staleAfterMs = 30_000;

/** Whether the values are older than a working connection would allow. */
export const isStale = ({ status }: LiveConfigs): boolean => status.ageMs > staleAfterMs;

/**
 * Returns a flag's current value. Throws the matching OpenFeature error if it has no value of this type.
 * `resolvedTypes` records the type with which each flag was last resolved.
 */
export function evaluate<Value>(
  configs: LiveConfigs,
  flag: string,
  type: FlagType,
  resolvedTypes: Map<string, FlagType>,
  targetingKey?: string,
): ResolutionDetails<Value> {
  const candidates = parseFlag(flag);
  if (candidates.length === 0)
    throw new ParseError(
      `Invalid flag ${flag}. Use a config key, such as checkout, or a path inside a config, such as checkout/port.`,
    );
  const path = candidates.find(({ key }) => configs.has(key) || configs.status.unavailable?.includes(key));
  const stored = path && valueAt(configs.get(path.key), path.tokens);
  if (!path || stored === undefined) throw new FlagNotFoundError(`Flag ${flag} was not found or not permitted.`);
  const isTargeted = type === 'boolean' && isContainer(stored) && Object.hasOwn(stored, '$flag');
  const targeted = isTargeted ? configs.evaluateFlag(flag, requireId(targetingKey)) : undefined;
  const value = targeted ? targeted.isOn : stored;
  const actualType = value === null ? 'null' : typeof value;
  if (actualType !== type) {
    // If the flag never had this type, the mistake is in the caller and not in a change.
    if (resolvedTypes.get(flag) === type) configs.reportInvalid(path.key);
    throw new TypeMismatchError(`${flag} has type ${actualType}, not ${type}.`);
  }
  resolvedTypes.set(flag, type);
  const details = targeted ? describeTargeted(configs, path.key, targeted) : describeStatic(configs, path.key);
  return { value: value as Value, ...details };
}

/** Untyped callers can pass anything. An unusable ID would match no `deny` list, and so turn a flag on. */
function requireId(targetingKey: unknown): string {
  const id = targetingKey ?? '';
  if (typeof id === 'string') return id;
  if (typeof id === 'bigint' || (typeof id === 'number' && Number.isSafeInteger(id))) return String(id);
  throw new InvalidContextError('The targetingKey must be a string or a safe integer.');
}

type Details = Omit<ResolutionDetails<never>, 'value'>;

function describeStatic(configs: LiveConfigs, key: string): Details {
  const version = configs.version(key);
  return {
    reason: reasonOf(configs, version, StandardResolutionReasons.STATIC),
    ...(version !== undefined && { variant: `${version}${configs.isCandidate(key) ? '-candidate' : ''}` }),
    flagMetadata: { index: configs.status.index },
  };
}

/** The variant tells users apart, so the version is in the metadata. */
function describeTargeted(configs: LiveConfigs, key: string, { isOn, reason }: FlagResult): Details {
  const version = configs.version(key);
  return {
    reason: reasonOf(configs, version, reason),
    variant: isOn ? 'on' : 'off',
    flagMetadata: {
      index: configs.status.index,
      ...(version !== undefined && { version }),
      ...(configs.isCandidate(key) && { isCandidate: true }),
    },
  };
}

/** A value from the `defaults` option has no version. */
function reasonOf(configs: LiveConfigs, version: number | undefined, currentReason: string): string {
  if (version === undefined) return StandardResolutionReasons.DEFAULT;
  return isStale(configs) ? StandardResolutionReasons.STALE : currentReason;
}

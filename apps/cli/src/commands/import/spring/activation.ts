import { type JsonObject, scalarToString } from '@config-guardian/values';
import type { Property } from './properties';

/** When Spring uses a document. */
export interface Activation {
  /** The profiles that each activate the document. Empty if it is always active, or if it is not supported. */
  readonly profiles: readonly string[];
  /** Why the condition cannot be expressed with config keys. */
  readonly unsupported?: string;
  /** The profiles that an unsupported expression names. */
  readonly namedProfiles: readonly string[];
  /** Identifies documents with the same condition, also in the responses of a server. */
  readonly signature: string;
}

const profileProperty = /^spring\.(?:config\.activate\.on[-_]?profile|profiles)(?:\[\d+\])?$/i;
const platformProperty = /^spring\.config\.activate\.on[-_]?cloud[-_]?platform$/i;

/** These properties select a document and are not imported, because the key of its config says the same. */
export const isActivationProperty = (name: string): boolean =>
  profileProperty.test(name) || platformProperty.test(name);

export const activationOfSource = (source: JsonObject): Activation =>
  activationOf(new Map(Object.entries(source).map(([name, value]) => [name, { value }])));

export function activationOf(properties: ReadonlyMap<string, Pick<Property, 'value'>>): Activation {
  const valuesOf = (pattern: RegExp): readonly string[] =>
    [...properties].flatMap(
      ([name, { value }]) => (pattern.test(name) && value !== null && scalarToString(value)) || [],
    );
  const expression = valuesOf(profileProperty).join();
  const platform = valuesOf(platformProperty).join();
  const namedProfiles = [...new Set(expression.split(/[\s,|&!()]+/).filter(Boolean))];
  const signature = `${expression} ${platform}`;
  if (platform !== '')
    return { profiles: [], namedProfiles, signature, unsupported: `it depends on the cloud platform ${platform}` };
  if (/[&!$]/.test(expression))
    return { profiles: [], namedProfiles, signature, unsupported: `it has the profile expression "${expression}"` };
  return { profiles: namedProfiles, namedProfiles, signature };
}

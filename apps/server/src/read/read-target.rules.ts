import { reject } from '../common/problems/rejected';
import { isApiKey, isMeantAsApiKey } from '../projects/api-key';

/** What a request of the read API names: the API key, and one config or, with null, all of them. */
export interface ReadTarget {
  readonly apiKey: string;
  readonly key: string | null;
}

/** As Node has it in the headers of a request. */
type Header = string | readonly string[] | undefined;

/** `both`: API keys in the header and in the path; `none`: in neither. */
type Misplaced = 'both' | 'none';

/**
 * With the header `X-API-Key` the path holds no API key: `/v1/read/{key}` or `/v1/read`. Without it the first part of
 * the path is the API key: `/v1/read/{apiKey}/{key}` or `/v1/read/{apiKey}`. If the only part does not begin like an API
 * key, the client has forgotten its own. Two API keys are refused. With the header, a first part that looks like an API
 * key counts as a second one, because the client has probably sent its key twice. So a config whose own key looks like an
 * API key can only be read without the header.
 */
export function findTarget(header: Header, first?: string, second?: string): ReadTarget | Misplaced {
  if (header !== undefined) {
    const isTwice = second !== undefined || (first !== undefined && isApiKey(first));
    return isTwice ? 'both' : { apiKey: String(header), key: first ?? null };
  }
  const hasKey = first !== undefined && (second !== undefined || isMeantAsApiKey(first));
  return hasKey ? { apiKey: first, key: second ?? null } : 'none';
}

/** A watch is for all configs of a project, so its path can hold nothing but an API key. */
export function findWatchTarget(header: Header, inPath?: string): ReadTarget | Misplaced {
  return header !== undefined && inPath !== undefined ? 'both' : findTarget(header, inPath);
}

/** Returns the target, or tells the client where its API key belongs. */
export function requireTarget(target: ReadTarget | Misplaced): ReadTarget {
  if (target === 'none')
    reject('invalid-api-key', 'Send the API key in the header X-API-Key or as the next part of the path.');
  if (target === 'both')
    reject('validation-failed', {
      errors: [{ header: 'X-API-Key', message: 'must not be sent when the path holds an API key' }],
    });
  return target;
}

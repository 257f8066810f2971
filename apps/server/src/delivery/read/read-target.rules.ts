import { reject } from '../../common/problems/rejected';
import { isApiKey, hasApiKeyPrefix } from '../../access/projects/api-key';

/** The target of a read: an API key and a config key. A null key means all configs. */
export interface ReadTarget {
  readonly apiKey: string;
  readonly key: string | null;
}

/** A header value as Node provides it. */
type Header = string | readonly string[] | undefined;

/** `both`: there is an API key in the header and in the path. `none`: there is none in either. */
type ApiKeyProblem = 'both' | 'none';

/**
 * With the `X-API-Key` header, the path is `/v1/read/{key}` or `/v1/read`. Without it, the first segment is the API
 * key: `/v1/read/{apiKey}/{key}` or `/v1/read/{apiKey}`. A single segment without the API key prefix means that the API
 * key is missing.
 * Two API keys are rejected. If the header is set and the first segment looks like an API key, the client has probably
 * sent its key twice. A config whose key looks like an API key can therefore be read only without the header.
 */
export function findTarget(header: Header, first?: string, second?: string): ReadTarget | ApiKeyProblem {
  if (header !== undefined) {
    const hasTwoKeys = second !== undefined || (first !== undefined && isApiKey(first));
    return hasTwoKeys ? 'both' : { apiKey: String(header), key: first ?? null };
  }
  const hasKey = first !== undefined && (second !== undefined || hasApiKeyPrefix(first));
  return hasKey ? { apiKey: first, key: second ?? null } : 'none';
}

/** A watch covers a whole project, so its path can contain only an API key. */
export function findWatchTarget(header: Header, pathApiKey?: string): ReadTarget | ApiKeyProblem {
  return header !== undefined && pathApiKey !== undefined ? 'both' : findTarget(header, pathApiKey);
}

/** Returns the target, or rejects with an explanation of where to send the API key. */
export function requireTarget(target: ReadTarget | ApiKeyProblem): ReadTarget {
  if (target === 'none')
    reject('invalid-api-key', 'The API key is missing. Send it in the X-API-Key header or in the path.');
  if (target === 'both')
    reject('validation-failed', {
      errors: [{ header: 'X-API-Key', message: 'must not be sent when the path contains an API key' }],
    });
  return target;
}

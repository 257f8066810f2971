import type { SpringRequest } from '@config-guardian/protocols';
import { ApiError } from '../api/api-error';
import { sendRequest, type ApiRequest } from '../api/send-request';

const timeoutMs = 2_000;
/** Requests must not each wait for nodes that hang, because a health check may depend on them. */
const retryDelayMs = 30_000;
const maxVerdicts = 1_000;

/** Resolves with the reason if the API key does not permit the request. A verdict holds until `index` changes. */
export type SpringAccessCheck = (request: SpringRequest, index: number) => Promise<string | undefined>;

/** Only a node can tell a missing source from a forbidden one. During an outage, its last verdict applies. */
export function createSpringAccessCheck(
  urls: readonly string[],
  getApiKey: () => string,
  getTls: () => ApiRequest['tls'] = () => undefined,
): SpringAccessCheck {
  const verdicts = new Map<string, { index: number; refusal: string | undefined; expiresAt: number }>();

  async function ask(url: string, path: string): Promise<string | undefined> {
    const headers = { Authorization: `Basic ${btoa(`agent:${getApiKey().trim()}`)}` };
    const response = await sendRequest({ url }, { method: 'GET', path, headers, timeoutMs, tls: getTls() });
    // A proxy's sign-in page is no verdict.
    if (response.status === 200 && !response.headers['content-type']?.startsWith('text/html')) return undefined;
    const error = new ApiError(response, url);
    if (error.status === 404 || error.status === 422) return undefined;
    if (error.code !== 'config-not-permitted') throw error;
    return error.message;
  }

  return async ({ names, profiles, resource }, index) => {
    const segments = [names.join(), profiles.join(), 'main', ...(resource?.path.split('/') ?? [])];
    const query = resource ? `?resolvePlaceholders=${resource.resolvesPlaceholders}` : '';
    const path = `/spring/${segments.map(encodeURIComponent).join('/')}${query}`;
    if (verdicts.size > maxVerdicts) verdicts.clear();
    const last = verdicts.get(path);
    if (last?.index !== index || Date.now() >= last.expiresAt)
      await Promise.any(urls.map((url) => ask(url, path))).then(
        (refusal) => verdicts.set(path, { index, refusal, expiresAt: Infinity }),
        () => verdicts.set(path, { index, refusal: last?.refusal, expiresAt: Date.now() + retryDelayMs }),
      );
    return verdicts.get(path)?.refusal;
  };
}

import {
  parseSpringRequest,
  type ResourceOptions,
  SpringError,
  type SpringRequest,
  springResponse,
} from '@config-guardian/protocols';
import type { AgentConfig, AgentValues } from '../agent-values';
import { textReply } from './config-replies';
import { etagOf, type Reply } from './reply';
import { RequestError } from './request-error';
import { findAvailableConfig } from './served-configs';

/** Responds as Spring Cloud Config Server does. `path` is the part after `/spring/`. */
export async function springReply(values: AgentValues, path: string, options: ResourceOptions): Promise<Reply> {
  try {
    const request = parseSpringRequest(path, options);
    const refusal = await values.findSpringRefusal?.(request);
    if (refusal !== undefined) throw new RequestError(403, 'config-not-permitted', refusal);
    return render(values, request);
  } catch (error) {
    throw error instanceof SpringError ? new RequestError(error.status, error.code, error.message) : error;
  }
}

function render(values: AgentValues, request: SpringRequest): Reply {
  const versions = new Set<string>();
  const candidates = new Set<string>();
  const get = (key: string): AgentConfig | undefined => {
    const config = findAvailableConfig(values, key);
    if (config) versions.add(`${key} ${config.version} ${config.isCandidate ?? false}`);
    if (config?.isCandidate) candidates.add(key);
    return config;
  };
  try {
    const body = springResponse({ get }, request, () => etagOf(versions).slice(1, -1));
    return request.resource ? textReply(body) : { etag: etagOf([body]), body };
  } catch (error) {
    if (!(error instanceof SpringError) || candidates.size === 0) throw error;
    // The lookups count as using the candidates, so the rollout would pass although the service never got them.
    requireRenderableWithoutCandidates(values, request);
    values.rejectCandidates?.(`Cannot serve it to a Spring client. ${error.message}`, [...candidates]);
    if ([...candidates].some((key) => values.get(key)?.isCandidate)) throw error;
    return render(values, request);
  }
}

/** A request that fails with the published values too is no evidence against a candidate. */
function requireRenderableWithoutCandidates(values: AgentValues, request: SpringRequest): void {
  const get = (key: string): { readonly text: string } | undefined => {
    const config = findAvailableConfig(values, key);
    return config && { text: config.publishedText ?? config.text };
  };
  springResponse({ get }, request, () => '');
}

import { parseSpringRequest, SpringError, springResponse } from '@config-guardian/protocols';
import type { AgentConfig, AgentValues } from '../agent-values';
import { textReply } from './config-replies';
import type { Reply } from './reply';
import { etagOf } from './reply';
import { RequestError } from './request-error';
import { findAvailableConfig } from './served-configs';

/** Responds as Spring Cloud Config Server does. `path` is the part after `/spring/`. */
export function springReply(values: AgentValues, path: string, query: URLSearchParams, accept?: string): Reply {
  const versions = new Set<string>();
  const get = (key: string): AgentConfig | undefined => {
    const config = findAvailableConfig(values, key);
    if (config) versions.add(`${key} ${config.version} ${config.isCandidate ?? false}`);
    return config;
  };
  try {
    const request = parseSpringRequest(path, { query, accept });
    const body = springResponse({ get }, request, () => etagOf(versions).slice(1, -1));
    return request.resource ? textReply(body) : { etag: etagOf([body]), body };
  } catch (error) {
    throw error instanceof SpringError ? new RequestError(error.status, error.code, error.message) : error;
  }
}

import { jsonText } from '@config-guardian/values';
import type { ConfigSet } from '../config-set';
import { resourceKey, resourceKeys } from './config-keys';
import { effectiveProperties, springEnvironment } from './environment';
import { resolvePlaceholders } from './placeholders';
import type { SpringRequest } from './request';
import { SpringError } from './spring-error';

/**
 * Returns the body of the response: the text of a resource, or else JSON. It depends only on the request and on the
 * results of `configs.get`. `version` is called after the last lookup. Clients log it, so it must not be derived from
 * a secret.
 */
export function springResponse(configs: Pick<ConfigSet, 'get'>, request: SpringRequest, version: () => string): string {
  const { resource } = request;
  if (!resource) return jsonText({ ...springEnvironment(configs, request), version: version() });
  const text = findResource(configs, resource.path, request.profiles);
  return resource.resolvesPlaceholders
    ? resolvePlaceholders(text, effectiveProperties(springEnvironment(configs, request)))
    : text;
}

function findResource(configs: Pick<ConfigSet, 'get'>, path: string, profiles: readonly string[]): string {
  for (const key of resourceKeys(path, profiles)) {
    const config = configs.get(key);
    if (!config) continue;
    if (config.text.startsWith('"')) return JSON.parse(config.text) as string;
    throw new SpringError('config-not-text', `The content of ${key} is not text, so it cannot be served as a file.`);
  }
  throw new SpringError('config-not-found', `Config ${JSON.stringify(resourceKey(path))} was not found.`);
}

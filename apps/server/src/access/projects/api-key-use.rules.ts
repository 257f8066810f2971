import type { StateView } from '../../storage/consensus/state/state';
import { defaultKeyName } from './api-key-grant';
import type { ApiKeyEntity } from './api-key.entity';
import type { NamedApiKeyEntity } from './named-api-key.entity';
import { apiKeys, apiKeyTracking, apiKeyUses, namedApiKeys } from './projects.table';

/** The cluster version that introduced the stored day of an API key's last use. */
export const minVersionForApiKeyUses = 10;

/** Returns a date such as `2026-01-31`. These sort as strings. */
export const utcDayOf = (timeMs: number): string => new Date(timeMs).toISOString().slice(0, 10);

export const findApiKey = (state: StateView, hash: string): ApiKeyEntity | NamedApiKeyEntity | undefined =>
  state.of(apiKeys).get(hash) ?? state.of(namedApiKeys).get(hash);

export const lastUsedOnOf = (state: StateView, hash: string): string | undefined =>
  state.of(apiKeyUses).get(hash)?.lastUsedOn;

/** Lists the valid keys with this name, newest first. Only `default` can have several, during a grace period. */
export function keysNamed(
  state: StateView,
  projectId: string,
  name: string,
): readonly Pick<ApiKeyEntity, 'hash' | 'hint' | 'expiresAt'>[] {
  if (name === defaultKeyName)
    return [...state.of(apiKeys).list('byProject', [projectId])].sort(
      (a, b) => Date.parse(b.createdAt) - Date.parse(a.createdAt),
    );
  const key = state.of(namedApiKeys).find('name', projectId, name);
  return key ? [{ hash: key.hash, hint: key.hint, expiresAt: null }] : [];
}

/** Returns the latest stored day on which any key of the project was used. */
export function projectLastUsedOn(state: StateView, projectId: string): string | undefined {
  const days = Array.from(state.of(apiKeyUses).list('byProject', [projectId]), ({ lastUsedOn }) => lastUsedOn);
  return days.sort().at(-1);
}

/** Returns the day on which the cluster first stored a use of any key. */
export function trackingStartOf(state: StateView): string | undefined {
  const [tracking] = state.of(apiKeyTracking).all();
  return tracking?.startedOn;
}

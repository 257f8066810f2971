import type { VersionedFeature } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import { defaultKeyName } from './api-key-grant';
import type { ApiKeyEntity } from './api-key.entity';
import type { NamedApiKeyEntity } from './named-api-key.entity';
import { apiKeys, apiKeyTracking, apiKeyUses, namedApiKeys } from './projects.table';

export const storingApiKeyUses = { since: 10 } as const satisfies VersionedFeature;

/** Returns a date such as `2026-01-31`. These sort as strings. */
export const utcDayOf = (timeMs: number): string => new Date(timeMs).toISOString().slice(0, 10);

export const findApiKey = (state: StateView, hash: string): ApiKeyEntity | NamedApiKeyEntity | undefined =>
  state.of(apiKeys).get(hash) ?? state.of(namedApiKeys).get(hash);

export const lastUsedOnOf = (state: StateView, hash: string): string | undefined =>
  state.of(apiKeyUses).get(hash)?.lastUsedOn;

/** Lists the stored days of the keys with this name. The name `default` includes replaced keys in their grace period. */
export function storedDaysOfUse(state: StateView, projectId: string, name: string): readonly string[] {
  const keys =
    name === defaultKeyName
      ? [...state.of(apiKeys).list('byProject', [projectId])]
      : [state.of(namedApiKeys).find('name', projectId, name)];
  return keys.flatMap((key) => (key && lastUsedOnOf(state, key.hash)) ?? []);
}

/** Returns the day on which the cluster first stored a use of any key. */
export function trackingStartOf(state: StateView): string | undefined {
  const [tracking] = state.of(apiKeyTracking).all();
  return tracking?.startedOn;
}

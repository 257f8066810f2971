const tabs = ['form', 'json', 'history', 'used-by', 'sharing'] as const;
export type ConfigTab = (typeof tabs)[number];

/** The URL search parameters of the config screen. */
export interface ConfigSearch {
  readonly tab?: ConfigTab;
  /** The versions to compare. */
  readonly from?: number;
  readonly to?: number;
}

export function readConfigSearch({ tab, from, to }: Record<string, unknown>): ConfigSearch {
  const parseVersion = (value: unknown): number | undefined =>
    Number.isSafeInteger(Number(value)) ? Number(value) : undefined;
  return {
    ...(tabs.includes(tab as ConfigTab) && tab !== 'form' && { tab: tab as ConfigTab }),
    ...(from !== undefined && { from: parseVersion(from) }),
    ...(to !== undefined && { to: parseVersion(to) }),
  };
}

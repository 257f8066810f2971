export interface ConfigName {
  readonly projectId: string;
  readonly key: string;
}

export const isSameConfig = (a: ConfigName, b: ConfigName): boolean => a.projectId === b.projectId && a.key === b.key;

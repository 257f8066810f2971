// The messages between the suite and a driver. README.md describes them.

export interface Options {
  readonly urls?: readonly string[];
  readonly keys?: readonly string[];
  readonly app?: string;
  readonly instance?: string;
  readonly group?: string;
  readonly apiKey?: string;
  readonly cacheFile?: string;
  readonly fallback?: string;
  readonly overrides?: string;
  readonly defaults?: Readonly<Record<string, unknown>>;
  readonly waitMs?: number;
  readonly rollouts?: boolean;
  readonly proxy?: string;
}

export type Variables = Readonly<Record<string, string>>;

export type Command =
  | { readonly command: 'connect'; readonly options: Options; readonly env: Variables }
  | { readonly command: 'close' | 'status' | 'calls' | 'warnings' }
  | { readonly command: 'advance'; readonly ms: number }
  | { readonly command: 'get' | 'bind' | 'bound'; readonly key: string }
  | { readonly command: 'flag'; readonly key: string; readonly user?: string }
  | { readonly command: 'listen'; readonly key: string; readonly alsoRead?: string }
  | { readonly command: 'record'; readonly name: string; readonly ok: boolean; readonly count: number };

export interface DriverResponse {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: string;
  readonly message?: string;
}

export interface Status {
  readonly source: 'live' | 'cache' | 'defaults';
  readonly index: number;
  readonly ageMs: number | null;
  readonly unavailable: readonly string[];
}

export interface ListenerCall<Value = string> {
  readonly key: string;
  readonly before: Value;
  readonly after: Value;
  readonly alsoRead?: Value;
}

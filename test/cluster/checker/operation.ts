/** A request for one config. Contents are compared as strings. */
export type Action =
  | { readonly type: 'read' }
  | { readonly type: 'create'; readonly value: string }
  /** Also models a rollback, whose value is the known content of the target version. */
  | { readonly type: 'write'; readonly value: string; readonly expectedVersion: number | null }
  | { readonly type: 'delete'; readonly expectedVersion: number | null };

export type Outcome =
  | { readonly type: 'found'; readonly version: number; readonly value: string }
  /** The change was applied. The version is null if the response had no body. */
  | { readonly type: 'done'; readonly version: number | null }
  | { readonly type: 'missing' }
  | { readonly type: 'conflict'; readonly currentVersion: number | null }
  /** A create failed because the key already exists. */
  | { readonly type: 'taken' }
  /** A changeset item expected a different version. The current version may be a deletion. */
  | { readonly type: 'outdated'; readonly currentVersion: number }
  /** There was no response, or an ambiguous one. The operation may take effect at any time after the call, or never. */
  | { readonly type: 'unknown' };

/** One operation in a history. Operations that definitely failed are not recorded. */
export interface Operation {
  readonly client: string;
  readonly node: string;
  readonly key: string;
  readonly action: Action;
  readonly outcome: Outcome;
  /**
   * Positions in the recorded order of all calls and returns. `returned` is `Infinity` if the operation never returned.
   */
  readonly called: number;
  readonly returned: number;
  /** Milliseconds since the start of the history. */
  readonly calledMs: number;
  readonly returnedMs: number;
}

export const isUnknown = ({ outcome }: Operation): boolean => outcome.type === 'unknown';

// Promotion by field, as `cg` and the console do it: `GET /v1/compare?fields=true` lists the fields that differ between
// the target (left) and the source (right), and the chosen ones are written to the target as an ordinary patch.

/** The reasons why a field cannot be copied. */
export const fieldObstacles = {
  temporary: 'This value is temporary, and its copy would never expire. Make it permanent first.',
  template: 'A copy could change whether this "$template" is a template or plain data. Promote the whole config.',
} as const;

/** The reasons why copying a field is probably a mistake. */
export const fieldRisks = {
  'stops-following':
    'This value comes from the base project. Its copy is an override, so it will stop following the base. Promote the whole config instead.',
  'replaces-override':
    'The target overrides this list or text, and the copy replaces all of it. Edit it in the target instead.',
  'unknown-overrides':
    'Without a role in the base project, you cannot see whether the copy replaces an override or stops following the base.',
} as const;

export interface FieldMarks {
  readonly isOlder: boolean;
  readonly isLeftOverride: boolean;
  readonly isRightOverride: boolean;
  readonly obstacle?: keyof typeof fieldObstacles;
  readonly risk?: keyof typeof fieldRisks;
}

interface ComparedTarget {
  readonly projectId: string;
  readonly key: string;
  readonly expectedVersion: number;
}

interface PromotionItem<Value> extends ComparedTarget {
  readonly operation: 'patch';
  readonly patch: { readonly op: 'add' | 'replace' | 'remove'; readonly path: string; readonly value?: Value }[];
}

/** Uses `add`, which also works if the field is gone when a scheduled change is published. */
export const toPromotionItem = <Value>(
  target: ComparedTarget,
  fields: readonly { readonly pointer: string; readonly after?: Value }[],
): PromotionItem<Value> => ({
  ...target,
  operation: 'patch',
  patch: fields.map(({ pointer: path, after: value }) =>
    value === undefined ? { op: 'remove', path } : { op: path === '' ? 'replace' : 'add', path, value },
  ),
});

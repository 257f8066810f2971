import type { JsonText, JsonValue } from '@config-guardian/values';
import { StrictValidationPipe } from '../../common/http/validation/strict-validation.pipe';
import { type InputError, reject, Rejected } from '../../common/problems/rejected';
import { TimeSlicer } from '../../common/time-slicer';
import type { ConfigName } from '../../common/config-name';
import type { BaseVersionField } from '../../content/configs/config-base.rules';
import type { RevisionOperation } from '../../content/configs/tables/config-revision.entity';
import type { WriteOptions } from '../../content/configs/config.rules';
import type { TemplatesField } from '../../content/configs/template-activation';
import { enforceChangesetLimits } from './changeset-size';
import { ChangesetItemRequestDto } from './changesets.dto';
import type { PatchInput } from './patches/patch-content';

/** Content from the database or a file stays canonical JSON text and is parsed only during validation. */
export type ContentInput = JsonValue | JsonText;

/** Set only by the server, when it computes ("plans") an undo or a restore. Requests that contain them are rejected. */
export interface PlannedFields {
  readonly planned?: Pick<WriteOptions, 'isExactUndo' | 'lastGoodUntil' | 'releases' | 'restores'> & {
    /** The version that the undone change created. Only previews use it. */
    readonly undoneVersion?: number;
  };
}

/** A requested change to one config, before validation. */
export type ChangeInput = ConfigName &
  BaseVersionField &
  PlannedFields &
  TemplatesField &
  (
    | {
        readonly operation: 'create';
        readonly schemaId: string;
        readonly content: ContentInput;
        /** If set, the key must have been deleted at this version and not recreated since. */
        readonly expectedVersion?: number;
      }
    | {
        readonly operation: 'update';
        readonly schemaId?: string;
        readonly content: ContentInput;
        readonly expectedVersion: number;
        /** In an environment, the ID of its base project. See `resolveFollows`. */
        readonly follows?: string;
      }
    | {
        readonly operation: 'patch';
        readonly patch: ContentInput;
        readonly expectedVersion?: number;
        /** In a change request, checks that the patched values are still those that the reviewers saw. */
        readonly guards?: PatchInput['guards'];
      }
    | { readonly operation: 'rollback'; readonly targetVersion: number; readonly expectedVersion: number }
    | { readonly operation: 'delete'; readonly expectedVersion?: number }
  );

export type ItemOperation = ChangeInput['operation'];

/** A patch is stored and reported as an update. */
export const storedOperationOf = ({ operation }: Pick<ChangeInput, 'operation'>): RevisionOperation =>
  operation === 'patch' ? 'update' : operation;

const allFields = [
  'content',
  'patch',
  'schemaId',
  'targetVersion',
  'expectedVersion',
  'baseVersion',
  'follows',
] as const;
type ItemField = (typeof allFields)[number];

const fieldsByOperation: Readonly<
  Record<ItemOperation, { readonly required: readonly ItemField[]; readonly optional: readonly ItemField[] }>
> = {
  create: { required: ['schemaId', 'content'], optional: ['expectedVersion', 'baseVersion'] },
  update: { required: ['content', 'expectedVersion'], optional: ['schemaId', 'baseVersion', 'follows'] },
  patch: { required: ['patch'], optional: ['expectedVersion'] },
  rollback: { required: ['targetVersion', 'expectedVersion'], optional: [] },
  delete: { required: [], optional: ['expectedVersion', 'baseVersion'] },
};

const pipe = new StrictValidationPipe();

/** Parses the items of a request. Rejects with all errors, including duplicate configs. */
export async function parseChangeInputs(requestedItems: readonly unknown[]): Promise<readonly ChangeInput[]> {
  enforceChangesetLimits(requestedItems.length);
  const items = requestedItems.map(withoutUnusedPatch);
  const errors: InputError[] = [];
  const positionByConfig = new Map<string, number>();
  const slicer = new TimeSlicer();
  for (const [position, item] of items.entries()) {
    const pointer = `/items/${position}`;
    errors.push(...validateItem(item).map((error) => ({ ...error, pointer: `${pointer}${error.pointer ?? ''}` })));
    const { projectId, key } = (item ?? {}) as Partial<ConfigName>;
    if (typeof projectId === 'string' && typeof key === 'string') {
      const name = JSON.stringify([projectId, key]);
      const firstPosition = positionByConfig.get(name);
      const message = `items ${firstPosition} and ${position} refer to the same config`;
      if (firstPosition === undefined) positionByConfig.set(name, position);
      else errors.push({ pointer: `/items/${firstPosition}`, message }, { pointer, message });
    }
    await slicer.next();
  }
  const lacksOnlyVersions = errors.every(
    ({ pointer, keyword }) => keyword === 'required' && pointer?.endsWith('/expectedVersion'),
  );
  if (errors.length > 0) reject(lacksOnlyVersions ? 'version-required' : 'validation-failed', { errors });
  const inputs = items as readonly ChangeInput[];
  return inputs.map((item) => resolveFollows(item, inputs));
}

/** Some generated clients send `[]` for every list that the caller did not set. `patch` is an item's only list. */
function withoutUnusedPatch(item: unknown): unknown {
  if (typeof item !== 'object' || item === null || !('patch' in item && 'operation' in item)) return item;
  const { patch, ...otherFields } = item;
  const isEmpty = Array.isArray(patch) && patch.length === 0;
  return isEmpty && item.operation !== 'patch' ? otherFields : item;
}

/** If the changeset also updates this key in the base project, that new version becomes the item's `baseVersion`. */
function resolveFollows(input: ChangeInput, items: readonly ChangeInput[]): ChangeInput {
  if (input.operation !== 'update' || input.follows === undefined) return input;
  const { follows, ...item } = input;
  const baseItem = items.find(({ projectId, key }) => projectId === follows && key === item.key);
  return baseItem?.operation === 'update' ? { ...item, baseVersion: baseItem.expectedVersion + 1 } : item;
}

function validateItem(item: unknown): readonly InputError[] {
  try {
    const dto = pipe.transform(item, { type: 'body', metatype: ChangesetItemRequestDto });
    const { operation, ...fields } = dto as ChangesetItemRequestDto;
    const { required, optional } = fieldsByOperation[operation];
    // Null counts as absent, except for `content`, where it is a valid JSON value.
    const isPresent = (name: ItemField): boolean =>
      fields[name] !== undefined && (name === 'content' || fields[name] !== null);
    const missing = required.filter((name) => !isPresent(name));
    const unexpected = allFields.filter((name) => isPresent(name) && ![...required, ...optional].includes(name));
    const errorAt = (name: ItemField, keyword: string, message: string) => ({ pointer: `/${name}`, keyword, message });
    return [
      ...missing.map((name) => errorAt(name, 'required', `is required to ${operation} a config`)),
      ...unexpected.map((name) => errorAt(name, 'unknown', `is not allowed for the ${operation} operation`)),
    ];
  } catch (error) {
    if (error instanceof Rejected && error.detail.errors) return error.detail.errors;
    throw error;
  }
}

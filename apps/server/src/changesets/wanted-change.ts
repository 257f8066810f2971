import { StrictValidationPipe } from '../common/http/strict-validation.pipe';
import type { JsonText, JsonValue } from '@config-guardian/values';
import { Rejected } from '../common/problems/rejected';
import type { InputError } from '../common/problems/rejected';
import { reject } from '../common/problems/rejected';
import { Slices } from '../common/slices';
import type { ConfigName } from '../configs/checked-changes';
import type { MayHaveBase } from '../configs/config-base.rules';
import type { RevisionOperation } from '../configs/config-revision.entity';
import { requireFitting } from './changeset-size';
import { ChangesetItemRequestDto } from './changesets.dto';

/** Content from the database or a file stays canonical JSON text and is parsed only during validation. */
export type WantedContent = JsonValue | JsonText;

/** A requested change to one config, before validation. */
export type WantedChange = ConfigName &
  MayHaveBase &
  (
    | {
        readonly operation: 'create';
        readonly schemaId: string;
        readonly content: WantedContent;
        /** If set, the key must have been deleted at this version and not recreated since. */
        readonly expectedVersion?: number;
      }
    | {
        readonly operation: 'update';
        readonly schemaId?: string;
        readonly content: WantedContent;
        readonly expectedVersion: number;
      }
    | { readonly operation: 'rollback'; readonly targetVersion: number; readonly expectedVersion: number }
    | { readonly operation: 'delete'; readonly expectedVersion?: number }
  );

type Member = 'content' | 'schemaId' | 'targetVersion' | 'expectedVersion' | 'baseVersion';

const membersOf: Readonly<
  Record<RevisionOperation, { readonly needs: readonly Member[]; readonly takes: readonly Member[] }>
> = {
  create: { needs: ['schemaId', 'content'], takes: ['expectedVersion', 'baseVersion'] },
  update: { needs: ['content', 'expectedVersion'], takes: ['schemaId', 'baseVersion'] },
  rollback: { needs: ['targetVersion', 'expectedVersion'], takes: [] },
  delete: { needs: [], takes: ['expectedVersion', 'baseVersion'] },
};

const everyMember: readonly Member[] = ['content', 'schemaId', 'targetVersion', 'expectedVersion', 'baseVersion'];

const pipe = new StrictValidationPipe();

/** Parses the items of a request. Rejects with all errors, including duplicate configs. */
export async function wantedChanges(items: readonly unknown[]): Promise<readonly WantedChange[]> {
  requireFitting(items.length, 0);
  const errors: InputError[] = [];
  const places = new Map<string, number>();
  const slices = new Slices();
  for (const [place, item] of items.entries()) {
    const pointer = `/items/${place}`;
    errors.push(...faultsOf(item).map((error) => ({ ...error, pointer: `${pointer}${error.pointer ?? ''}` })));
    const { projectId, key } = (item ?? {}) as Partial<ConfigName>;
    const name = JSON.stringify([projectId, key]);
    const other = places.get(name);
    const isNamed = typeof projectId === 'string' && typeof key === 'string';
    if (isNamed && other === undefined) places.set(name, place);
    else if (isNamed && other !== undefined)
      errors.push(...[other, place].map((at) => ({ pointer: `/items/${at}`, message: twice(other, place) })));
    await slices.next();
  }
  const isVersionMissing = errors.every(
    ({ pointer, keyword }) => keyword === 'required' && pointer?.endsWith('/expectedVersion'),
  );
  if (errors.length > 0) reject(isVersionMissing ? 'version-required' : 'validation-failed', { errors });
  return items as readonly WantedChange[];
}

const twice = (one: number, other: number): string => `items ${one} and ${other} refer to the same config`;

function faultsOf(item: unknown): readonly InputError[] {
  try {
    const { operation, ...members } = pipe.transform(item, {
      type: 'body',
      metatype: ChangesetItemRequestDto,
    }) as ChangesetItemRequestDto;
    const { needs, takes } = membersOf[operation];
    const isGiven = (name: Member): boolean =>
      members[name] !== undefined && (name === 'content' || members[name] !== null);
    return [
      ...needs
        .filter((name) => !isGiven(name))
        .map((name) => ({ pointer: `/${name}`, keyword: 'required', message: `is required to ${operation} a config` })),
      ...everyMember
        .filter((name) => isGiven(name) && !needs.includes(name) && !takes.includes(name))
        .map((name) => ({
          pointer: `/${name}`,
          keyword: 'unknown',
          message: `is not allowed for the ${operation} operation`,
        })),
    ];
  } catch (error) {
    if (error instanceof Rejected && error.detail.errors) return error.detail.errors;
    throw error;
  }
}

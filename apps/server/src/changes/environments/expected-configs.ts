// Pins a promotion to its dry run. The client returns the previewed versions as `expected`: for each config, the base
// project's version to promote (the source) and the environment's version to replace (the target).
import { StrictValidationPipe } from '../../common/http/validation/strict-validation.pipe';
import { type InputError, reject, Rejected } from '../../common/problems/rejected';
import { TimeSlicer } from '../../common/time-slicer';
import { baseVersionOf } from '../../content/configs/config-base.rules';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { hasSameContentAs } from '../../content/configs/config.rules';
import type { StateView } from '../../storage/consensus/state/state';
import { ErrorList } from '../../common/problems/input-errors';
import { type PlannedConfig, type PromotionInput, sourceVersionOf } from './promotion-plan';
import { ExpectedConfigDto, IncludedOverrideDto } from './promotions.dto';

const pipe = new StrictValidationPipe();

/** Parses a list in the request body, and rejects with all errors. Two items must not have the same `idOf`. */
async function parseList<Item extends object>(
  field: string,
  items: readonly unknown[],
  metatype: new () => Item,
  { noun, idOf }: { readonly noun: string; readonly idOf: (item: Item) => string },
): Promise<readonly Item[]> {
  const errors = new ErrorList();
  const parsed: Item[] = [];
  const positionById = new Map<string, number>();
  const slicer = new TimeSlicer();
  for (const [position, input] of items.entries()) {
    if (errors.isFull) reject('validation-failed', { errors: errors.toTruncatedArray() });
    const pointer = `/${field}/${position}`;
    try {
      const item = pipe.transform(input, { type: 'body', metatype }) as Item;
      const earlierPosition = positionById.get(idOf(item));
      if (earlierPosition !== undefined)
        errors.add({ pointer, message: `refers to the same ${noun} as /${field}/${earlierPosition}` });
      positionById.set(idOf(item), position);
      parsed.push(item);
    } catch (error) {
      if (!(error instanceof Rejected) || !error.detail.errors) throw error;
      errors.addAll(
        error.detail.errors.map((itemError) => ({ ...itemError, pointer: `${pointer}${itemError.pointer ?? ''}` })),
      );
    }
    await slicer.next();
  }
  if (!errors.isEmpty) reject('validation-failed', { errors: errors.toArray() });
  return parsed;
}

export const parseExpectedConfigs = (items: readonly unknown[]): Promise<readonly ExpectedConfigDto[]> =>
  parseList('expected', items, ExpectedConfigDto, { noun: 'config', idOf: ({ key }) => key });

/** Parses `include`: the overrides of a source environment that are promoted too. */
export const parseIncludedOverrides = (items: readonly unknown[]): Promise<readonly IncludedOverrideDto[]> =>
  parseList('include', items, IncludedOverrideDto, { noun: 'value', idOf: ({ key, pointer }) => key + pointer });

/**
 * Selects exactly the changes that a dry run showed. Rejects with `version-conflict` if a source or target version has
 * changed since. A config that is already promoted is not a conflict, because an interrupted earlier attempt may have
 * promoted it.
 */
export async function selectExpected(
  state: StateView,
  promotion: PromotionInput,
  candidates: readonly PlannedConfig[],
  expected: readonly ExpectedConfigDto[],
): Promise<readonly PlannedConfig[]> {
  const plan = new Map(candidates.map((planned) => [planned.key, planned]));
  const errors = new ErrorList();
  const slicer = new TimeSlicer();
  const selectedConfigs: PlannedConfig[] = [];
  for (const [position, config] of expected.entries()) {
    const { key, baseVersion: expectedSource, previousVersion: expectedTarget } = config;
    // `SourceOverrides` plans and checks the configs whose overrides are promoted too.
    if (promotion.include?.some((override) => override.key === key)) continue;
    const planned = plan.get(key);
    const isPromoted = !planned && baseVersionOf(state, { projectId: promotion.environmentId, key }) === expectedSource;
    if (planned?.sourceVersion === expectedSource && isTargetUnchanged(planned.current, expectedTarget))
      selectedConfigs.push(planned);
    else if (!isPromoted)
      errors.add({ pointer: `/expected/${position}`, ...describeConflict(state, promotion, config, planned) });
    await slicer.next();
  }
  if (!errors.isEmpty) reject('version-conflict', { errors: errors.toArray() });
  return selectedConfigs;
}

/** `expectedVersion` is null if the dry run found no config. A secret rotation does not count as a change. */
export const isTargetUnchanged = (current: ConfigEntity | undefined, expectedVersion: number | null): boolean =>
  current ? expectedVersion !== null && hasSameContentAs(current, expectedVersion) : expectedVersion === null;

function describeConflict(
  state: StateView,
  promotion: PromotionInput,
  { key, baseVersion: expectedSource, previousVersion: expectedTarget }: ExpectedConfigDto,
  planned: PlannedConfig | undefined,
): Pick<InputError, 'message' | 'currentVersion'> {
  const sourceVersion = sourceVersionOf(state, promotion, key);
  if (sourceVersion !== expectedSource) return mismatch(`promote version ${expectedSource} of ${key}`, sourceVersion);
  const action = expectedTarget === null ? `create ${key}` : `replace version ${expectedTarget} of ${key}`;
  return mismatch(action, planned?.current?.version ?? null);
}

function mismatch(action: string, actual: number | null): Pick<InputError, 'message' | 'currentVersion'> {
  if (actual === null) return { message: `Expected to ${action}, but that config does not exist.` };
  return { message: `Expected to ${action}, but the current version is ${actual}.`, currentVersion: actual };
}

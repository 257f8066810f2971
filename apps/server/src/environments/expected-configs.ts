import { StrictValidationPipe } from '../common/http/strict-validation.pipe';
import type { InputError } from '../common/problems/rejected';
import { reject, Rejected } from '../common/problems/rejected';
import { TimeSlicer } from '../common/time-slicer';
import { baseVersionOf } from '../configs/config-base.rules';
import type { ConfigEntity } from '../configs/config.entity';
import { hasSameContentAs } from '../configs/config.rules';
import type { StateView } from '../consensus/state/state';
import { ErrorList } from '../common/problems/input-errors';
import type { PlannedConfig, PromotionInput } from './promotion-plan';
import { planPromotion, sourceVersionOf } from './promotion-plan';
import { ExpectedConfigDto } from './promotions.dto';

const pipe = new StrictValidationPipe();

/**
 * Parses the `expected` items that a client copied from a dry run. Rejects with all errors, including duplicate keys.
 */
export async function parseExpectedConfigs(items: readonly unknown[]): Promise<readonly ExpectedConfigDto[]> {
  const errors = new ErrorList();
  const expected: ExpectedConfigDto[] = [];
  const positionByKey = new Map<string, number>();
  const slicer = new TimeSlicer();
  for (const [position, item] of items.entries()) {
    if (errors.isFull) reject('validation-failed', { errors: errors.toTruncatedArray() });
    const pointer = `/expected/${position}`;
    try {
      const config = pipe.transform(item, { type: 'body', metatype: ExpectedConfigDto }) as ExpectedConfigDto;
      const earlierPosition = positionByKey.get(config.key);
      if (earlierPosition !== undefined)
        errors.add({ pointer, message: `refers to the same config as /expected/${earlierPosition}` });
      positionByKey.set(config.key, position);
      expected.push(config);
    } catch (error) {
      if (!(error instanceof Rejected) || !error.detail.errors) throw error;
      errors.addAll(
        error.detail.errors.map((itemError) => ({ ...itemError, pointer: `${pointer}${itemError.pointer ?? ''}` })),
      );
    }
    await slicer.next();
  }
  if (!errors.isEmpty) reject('validation-failed', { errors: errors.toArray() });
  return expected;
}

/**
 * Plans exactly the changes that a dry run showed. Rejects with `version-conflict` if a source or target version has
 * changed since. A config that is already promoted is not a conflict, because an interrupted earlier attempt may have
 * promoted it.
 */
export async function planExpected(
  state: StateView,
  promotion: PromotionInput,
  expected: readonly ExpectedConfigDto[],
): Promise<readonly PlannedConfig[]> {
  const plan = new Map((await planPromotion(state, promotion)).map((planned) => [planned.key, planned]));
  const errors = new ErrorList();
  const slicer = new TimeSlicer();
  const selectedConfigs: PlannedConfig[] = [];
  for (const [position, config] of expected.entries()) {
    const { key, baseVersion, previousVersion } = config;
    const planned = plan.get(key);
    if (planned?.sourceVersion === baseVersion && isTargetUnchanged(planned.current, previousVersion))
      selectedConfigs.push(planned);
    else if (planned || baseVersionOf(state, { projectId: promotion.environmentId, key }) !== baseVersion)
      errors.add({ pointer: `/expected/${position}`, ...describeConflict(state, promotion, config, planned) });
    await slicer.next();
  }
  if (!errors.isEmpty) reject('version-conflict', { errors: errors.toArray() });
  return selectedConfigs;
}

/**
 * Returns whether the environment's config is unchanged since the dry run. Secret rotations are ignored, because
 * promotions do not affect secrets.
 */
const isTargetUnchanged = (current: ConfigEntity | undefined, expectedVersion: number | null): boolean =>
  current ? expectedVersion !== null && hasSameContentAs(current, expectedVersion) : expectedVersion === null;

function describeConflict(
  state: StateView,
  promotion: PromotionInput,
  { key, baseVersion, previousVersion }: ExpectedConfigDto,
  planned: PlannedConfig | undefined,
): Pick<InputError, 'message' | 'currentVersion'> {
  const sourceVersion = sourceVersionOf(state, promotion, key);
  const targetVersion = planned?.current?.version ?? null;
  const targetAction = previousVersion === null ? `create ${key}` : `replace version ${previousVersion} of ${key}`;
  const [action, actual] =
    sourceVersion === baseVersion
      ? [targetAction, targetVersion]
      : [`promote version ${baseVersion} of ${key}`, sourceVersion];
  if (actual === null) return { message: `Expected to ${action}, but that config does not exist.` };
  return { message: `Expected to ${action}, but the current version is ${actual}.`, currentVersion: actual };
}

import { StrictValidationPipe } from '../common/http/strict-validation.pipe';
import type { InputError } from '../common/problems/rejected';
import { reject, Rejected } from '../common/problems/rejected';
import { Slices } from '../common/slices';
import { baseVersionOf } from '../configs/config-base.rules';
import type { ConfigEntity } from '../configs/config.entity';
import { isStillVersion } from '../configs/config.rules';
import type { StateView } from '../consensus/state/state';
import { ErrorList } from '../common/problems/input-errors';
import type { PlannedConfig, WantedPromotion } from './promotion-plan';
import { planPromotion, sourceVersionOf } from './promotion-plan';
import { ExpectedConfigDto } from './promotions.dto';

const pipe = new StrictValidationPipe();

/**
 * Parses the `expected` items that a client copied from a dry run. Rejects with all errors, including duplicate keys.
 */
export async function expectedConfigs(items: readonly unknown[]): Promise<readonly ExpectedConfigDto[]> {
  const errors = new ErrorList();
  const expected: ExpectedConfigDto[] = [];
  const places = new Map<string, number>();
  const slices = new Slices();
  for (const [place, item] of items.entries()) {
    if (errors.isFull) reject('validation-failed', { errors: errors.toUnfinishedArray() });
    const pointer = `/expected/${place}`;
    try {
      const config = pipe.transform(item, { type: 'body', metatype: ExpectedConfigDto }) as ExpectedConfigDto;
      const other = places.get(config.key);
      if (other !== undefined) errors.add({ pointer, message: `refers to the same config as /expected/${other}` });
      places.set(config.key, place);
      expected.push(config);
    } catch (error) {
      if (!(error instanceof Rejected) || !error.detail.errors) throw error;
      errors.addAll(error.detail.errors.map((one) => ({ ...one, pointer: `${pointer}${one.pointer ?? ''}` })));
    }
    await slices.next();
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
  wanted: WantedPromotion,
  expected: readonly ExpectedConfigDto[],
): Promise<readonly PlannedConfig[]> {
  const plan = new Map((await planPromotion(state, wanted)).map((planned) => [planned.key, planned]));
  const errors = new ErrorList();
  const slices = new Slices();
  const chosen: PlannedConfig[] = [];
  for (const [place, config] of expected.entries()) {
    const { key, baseVersion, previousVersion } = config;
    const planned = plan.get(key);
    if (planned?.sourceVersion === baseVersion && isStillOwn(planned.own, previousVersion)) chosen.push(planned);
    else if (planned || baseVersionOf(state, { projectId: wanted.environmentId, key }) !== baseVersion)
      errors.add({ pointer: `/expected/${place}`, ...differenceOf(state, wanted, config, planned) });
    await slices.next();
  }
  if (!errors.isEmpty) reject('version-conflict', { errors: errors.toArray() });
  return chosen;
}

/**
 * Returns whether the environment's config is unchanged since the dry run. Secret rotations are ignored, because
 * promotions do not affect secrets.
 */
const isStillOwn = (own: ConfigEntity | undefined, known: number | null): boolean =>
  own ? known !== null && isStillVersion(own, known) : known === null;

function differenceOf(
  state: StateView,
  wanted: WantedPromotion,
  { key, baseVersion, previousVersion }: ExpectedConfigDto,
  planned: PlannedConfig | undefined,
): Pick<InputError, 'message' | 'currentVersion'> {
  const source = sourceVersionOf(state, wanted, key);
  const own = planned?.own?.version ?? null;
  const replaced = previousVersion === null ? `create ${key}` : `replace version ${previousVersion} of ${key}`;
  const [act, now] = source === baseVersion ? [replaced, own] : [`promote version ${baseVersion} of ${key}`, source];
  if (now === null) return { message: `Expected to ${act}, but that config does not exist.` };
  return { message: `Expected to ${act}, but the current version is ${now}.`, currentVersion: now };
}

import { reject } from '../../common/problems/rejected';
import { TimeSlicer } from '../../common/time-slicer';
import type { StateView } from '../../storage/consensus/state/state';
import { secretVersionsOf } from '../secret-values/secret.rules';
import { isCopy } from './copies/copy.rules';
import { maxReferences, maxReferencingChars } from './secret-usage';
import type { ConfigEntity } from './tables/config.entity';
import { configs } from './tables/configs.table';

/** Contents up to this size cannot exceed the total limit, so most writes can skip scanning the other configs. */
const smallContentChars = maxReferencingChars / maxReferences;

/**
 * Rejects a config if it would push a secret over the limit on the number or total size of referencing configs. `size`
 * is the length of its new content.
 */
export async function enforceReferenceLimits(
  state: StateView,
  { projectId, key }: { readonly projectId: string; readonly key: string },
  names: readonly string[],
  size: number,
): Promise<void> {
  const current = state.of(configs).get(projectId, key);
  const currentVersions = secretVersionsOf(current ?? {});
  const isNew = (name: string): boolean => !Object.hasOwn(currentVersions, name);
  const isLarger = (name: string): boolean =>
    size > smallContentChars && (isNew(name) || size > (current?.content.length ?? 0));
  const growingSecrets = names.filter((name) => isNew(name) || isLarger(name));
  if (growingSecrets.length === 0) return;
  for (const [name, { count, largeConfigChars }] of await measureUsage(state, { projectId, key }, growingSecrets)) {
    if (isNew(name) && count >= maxReferences)
      reject('too-many-secrets', `${maxReferences} configs refer to the secret ${name} already: ${workaroundHint}`);
    if (isLarger(name) && largeConfigChars > 0 && largeConfigChars + size > maxReferencingChars)
      reject(
        'too-many-secrets',
        `The configs that refer to the secret ${name} would have ${largeConfigChars + size} characters, and a new value changes ${maxReferencingChars} together: ${workaroundHint}`,
      );
  }
}

interface Usage {
  count: number;
  /** Total characters of the configs larger than `smallContentChars`. */
  largeConfigChars: number;
}

/** Computes the usage of all given secrets in one pass over the project's other configs. */
async function measureUsage(
  state: StateView,
  { projectId, key }: { readonly projectId: string; readonly key: string },
  names: readonly string[],
): Promise<ReadonlyMap<string, Usage>> {
  const usages = new Map(names.map((name) => [name, { count: 0, largeConfigChars: 0 }]));
  const others: ConfigEntity[] = [];
  for (const { row } of state.of(configs).walk('byProject', [projectId]))
    if (row.secrets && row.key !== key && !isCopy(row)) others.push(row);
  const slicer = new TimeSlicer();
  for (const config of others) {
    for (const name of Object.keys(secretVersionsOf(config))) {
      const usage = usages.get(name);
      if (!usage) continue;
      usage.count += 1;
      if (config.content.length > smallContentChars) usage.largeConfigChars += config.content.length;
    }
    if (slicer.isOver) await slicer.next();
  }
  return usages;
}

const workaroundHint = 'put its value under a second name too.';

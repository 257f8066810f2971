import { TimeSlicer } from '../../common/time-slicer';
import type { StateView } from '../../storage/consensus/state/state';
import { isCopy } from '../configs/copies/copy.rules';
import type { ConfigEntity } from '../configs/tables/config.entity';
import { configs } from '../configs/tables/configs.table';
import { secretNamesIn } from '../secret-values/secret-references';
import { hasTemplates, secretVersionsOf } from '../secret-values/secret.rules';

export interface SecretUsage {
  /** The keys of configs that reference the secret. */
  readonly usedBy: string[];
  /**
   * The keys of configs whose reference is still plain content, because they were written before the project had
   * secrets.
   */
  readonly namedBy: string[];
}

type UsageByName = ReadonlyMap<string, SecretUsage>;

/** Finds the configs that refer to each secret. It keeps its last result, so that each page of a list reuses it. */
export class ReferenceIndex {
  #last: { readonly revision: string; readonly usage: UsageByName } | undefined;

  async of(state: StateView, projectId: string): Promise<UsageByName> {
    const rows = [...state.of(configs).list('byProject', [projectId])];
    // A write raises the newest index, and a deletion lowers the count.
    const newestIndex = rows.reduce((newest, { modIndex }) => Math.max(newest, modIndex), 0);
    const revision = `${projectId} ${rows.length} ${newestIndex}`;
    if (this.#last?.revision === revision) return this.#last.usage;
    const usage = await findUsage(rows);
    this.#last = { revision, usage };
    return usage;
  }
}

async function findUsage(rows: readonly ConfigEntity[]): Promise<UsageByName> {
  const usageByName = new Map<string, SecretUsage>();
  const slicer = new TimeSlicer();
  for (const config of rows) {
    if (isCopy(config)) continue;
    const usedVersions = secretVersionsOf(config);
    for (const name of secretNamesIn(config.content, hasTemplates(config))) {
      const usage = usageByName.get(name) ?? { usedBy: [], namedBy: [] };
      usage[Object.hasOwn(usedVersions, name) ? 'usedBy' : 'namedBy'].push(config.key);
      usageByName.set(name, usage);
    }
    if (slicer.isOver) await slicer.next();
  }
  return usageByName;
}

// Nodes send each copy to its services with the secrets resolved, so a small config can be a large write. Only the
// proposer checks this size. Rotations, undos and expiries are not checked, because they must always be possible.
import { reject } from '../../../common/problems/rejected';
import type { StateView } from '../../../storage/consensus/state/state';
import { referencesIn } from '../../secret-values/secret-references';
import { secretOf } from '../../secret-values/secret.rules';
import { placeholdersIn } from '../../secret-values/templates';
import type { ConfigEntity } from '../tables/config.entity';
import { configs } from '../tables/configs.table';
import { type CopiedWrite, maxCopiedBytesPerEntry } from './copy-limits.rules';
import { allCopiesOf } from './copy.rules';

interface ServedCopies {
  readonly projectId: string;
  readonly key: string;
  readonly secretNames: ReadonlySet<string>;
  /** The size of all copies together. */
  readonly bytes: number;
}

/** A secret's size is estimated from its ciphertext in base64, so this needs no key. */
function measure(state: StateView, { projectId, key, content }: CopiedWrite, copies: number): ServedCopies {
  const text = content ?? '';
  const secretNames = new Set<string>();
  let bytes = Buffer.byteLength(text);
  for (const name of [...referencesIn(text), ...Array.from(placeholdersIn(text), (placeholder) => placeholder.name)]) {
    const sealed = secretOf(state, projectId, name)?.sealed;
    if (!sealed) continue;
    secretNames.add(name);
    bytes += (sealed.length * 3) / 4;
  }
  return { projectId, key, secretNames, bytes: copies * bytes };
}

const toMiB = (bytes: number): number => Math.ceil(bytes / 1024 ** 2);

function requireFitsOneEntry(served: readonly ServedCopies[], change: string): void {
  const bytes = served.reduce((sum, copies) => sum + copies.bytes, 0);
  if (bytes <= maxCopiedBytesPerEntry) return;
  reject(
    'too-many-copies',
    `${change} would write about ${toMiB(bytes)} MiB of copies, including their secrets. The limit is ` +
      `${toMiB(maxCopiedBytesPerEntry)} MiB. Share large secrets with fewer projects, or reference them less often.`,
  );
}

/** A rotation writes all copies that use the secret, including those of configs that this write does not change. */
function requireRotatable(state: StateView, projectId: string, written: readonly ServedCopies[]): void {
  const writtenKeys = new Set(written.map(({ key }) => key));
  const served = [...written];
  for (const { row } of state.of(configs).walk('byProject', [projectId])) {
    const copies = row.secrets && !writtenKeys.has(row.key) ? allCopiesOf(state, row).length : 0;
    if (copies > 0) served.push(measure(state, row, copies));
  }
  for (const name of new Set(written.flatMap(({ secretNames }) => [...secretNames]))) {
    const rotated = served.filter(({ secretNames }) => secretNames.has(name));
    requireFitsOneEntry(rotated, `A rotation of the secret ${name}`);
  }
}

function requireServable(state: StateView, written: readonly ServedCopies[], change: string): void {
  // Without secrets, the limit on the stored size decides.
  const withSecrets = written.filter(({ secretNames }) => secretNames.size > 0);
  if (withSecrets.length === 0) return;
  requireFitsOneEntry(written, change);
  for (const projectId of new Set(withSecrets.map((copies) => copies.projectId))) {
    const inProject = written.filter((copies) => copies.projectId === projectId);
    requireRotatable(state, projectId, inProject);
  }
}

/** Rejects if the copies of these writes would be too large with their secrets. */
export function enforceServedSize(
  state: StateView,
  writes: readonly (CopiedWrite & { readonly isUndoPreview?: boolean })[],
): void {
  const written: ServedCopies[] = [];
  for (const write of writes) {
    const copies = allCopiesOf(state, write).length;
    if (copies === 0 || write.isUndoPreview) continue;
    const isUnchanged = write.content === state.of(configs).get(write.projectId, write.key)?.content;
    if (!isUnchanged) written.push(measure(state, write, copies));
  }
  requireServable(state, written, 'This change');
}

/** Rejects if one more copy would keep the source from being changed. */
export function enforceServedSizeOfLink(state: StateView, source: ConfigEntity): void {
  const served = measure(state, source, allCopiesOf(state, source).length + 1);
  requireServable(state, [served], `A change of ${source.key}`);
}

// Every node writes the copies of one log entry in one turn of its event loop, so their number and size are limited.
import type { ConfigName } from '../../../common/config-name';
import { reject } from '../../../common/problems/rejected';
import type { StateView } from '../../../storage/consensus/state/state';
import { secretNamesOf, type SecretVersionsField } from '../../secret-values/secret.rules';
import { configsOwnedBy, temporaryValuesOf } from '../../write-gate/temporary-values.rules';
import type { ConfigEntity } from '../tables/config.entity';
import { configs } from '../tables/configs.table';
import { allCopiesOf } from './copy.rules';

export const maxCopiesPerEntry = 200;
export const maxCopiedBytesPerEntry = 16 * 1024 ** 2;

/** A config as a write leaves it. A deletion has no content. */
export interface CopiedWrite extends ConfigName, SecretVersionsField {
  readonly content?: string | null;
}

interface CopyCost {
  readonly write: CopiedWrite;
  readonly copies: number;
  readonly bytes: number;
}

/** Omits the writes that have no copies. */
function measure(state: StateView, writes: readonly CopiedWrite[]): readonly CopyCost[] {
  const costs: CopyCost[] = [];
  for (const write of writes) {
    const copies = allCopiesOf(state, write).length;
    if (copies > 0) costs.push({ write, copies, bytes: copies * Buffer.byteLength(write.content ?? '') });
  }
  return costs;
}

function requireFitsOneEntry(costs: readonly CopyCost[], change: string, advice: string): void {
  const copies = costs.reduce((sum, cost) => sum + cost.copies, 0);
  const bytes = costs.reduce((sum, cost) => sum + cost.bytes, 0);
  if (copies <= maxCopiesPerEntry && bytes <= maxCopiedBytesPerEntry) return;
  reject(
    'too-many-copies',
    `${change} would write ${copies} copies with ${bytes} bytes in total. ` +
      `The limits are ${maxCopiesPerEntry} copies and ${maxCopiedBytesPerEntry} bytes. ${advice}`,
  );
}

/** A leaked secret must always be rotatable, so its configs must fit in one entry after these writes to one project. */
function requireRotatable(state: StateView, projectId: string, written: readonly CopyCost[]): void {
  const writtenKeys = new Set(written.map(({ write }) => write.key));
  const others: ConfigEntity[] = [];
  for (const { row } of state.of(configs).walk('byProject', [projectId]))
    if (row.secrets && !writtenKeys.has(row.key)) others.push(row);
  const costs = [...written, ...measure(state, others)];
  const costsBySecret = new Map<string, CopyCost[]>();
  for (const cost of costs)
    for (const name of secretNamesOf(cost.write)) {
      const secretCosts = costsBySecret.get(name) ?? [];
      secretCosts.push(cost);
      costsBySecret.set(name, secretCosts);
    }
  for (const [name, secretCosts] of costsBySecret)
    requireFitsOneEntry(secretCosts, `A rotation of the secret ${name}`, 'Use it in fewer linked configs.');
}

/** Rejects if the copies of these writes, or those of a later rotation of their secrets, do not fit in one entry. */
export function enforceCopyLimits(state: StateView, writes: readonly CopiedWrite[]): void {
  const costs = measure(state, writes);
  if (costs.length === 0) return;
  const keys = costs.length === 1 ? costs[0]?.write.key : `${costs.length} shared configs`;
  requireFitsOneEntry(costs, `A change of ${keys}`, 'Change fewer configs at a time, or split the config.');
  const projectsWithSecrets = new Set(costs.filter(({ write }) => write.secrets).map(({ write }) => write.projectId));
  for (const projectId of projectsWithSecrets) {
    const written = costs.filter(({ write }) => write.projectId === projectId);
    requireRotatable(state, projectId, written);
  }
}

/** Rejects if the source's new copy would keep it from being changed, or a temporary change of it from expiring. */
export function enforceLinkLimits(state: StateView, source: ConfigEntity): void {
  enforceCopyLimits(state, [source]);
  for (const { requestId } of temporaryValuesOf(state, source)) {
    const expiring = configsOwnedBy(state, requestId).flatMap(
      ({ projectId, key }) => state.of(configs).get(projectId, key) ?? [],
    );
    const expiry = `The expiry of the temporary change ${requestId}`;
    requireFitsOneEntry(measure(state, expiring), expiry, 'Link the config after it has expired.');
  }
}

// Finds the commands that a production's audit export must contain, by comparing its access review before and after
// each one. It knows nothing of how the server selects records.
import type { CommittedEntry } from '@config-guardian/raft-node';
import type { StateView } from '../../apps/server/src/storage/consensus/state/state';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { createRegistry } from '../support/node/every-feature';
import { aReviewOf, liveProjectIds } from './review-checker';
import { findRow, type Row, type Rows, storeChanges } from './row-access';

/** The only names of productions that the runs use. */
export const productionNames: readonly string[] = ['production', 'prod-eu', 'live'];

export interface ProductionChange {
  readonly index: number;
  /** `type@version`, or `unaudited` if the command left no record. */
  readonly command: string;
  readonly productionId: string;
  readonly changed: 'access review' | 'configs';
}

/** The review of each production, as text in which the order of the entries does not matter. */
type Reviews = ReadonlyMap<string, string>;

const productionIdsIn = (rows: Rows): readonly string[] =>
  liveProjectIds(rows).filter((id) => productionNames.includes(String(findRow(rows, 'environments', id)?.['name'])));

/** Using an API key changes no access. */
const usageFields: ReadonlySet<string> = new Set(['lastUsedOn', 'useRecordedSince']);
const withoutLastUse = (field: string, value: unknown): unknown => (usageFields.has(field) ? undefined : value);

async function reviewProductions(state: StateView, rows: Rows, nowMs: number): Promise<Reviews> {
  const review = aReviewOf(state, liveProjectIds(rows), nowMs);
  const reviews = new Map<string, string>();
  for (const projectId of productionIdsIn(rows)) {
    const { access, ...project } = await review.of(projectId);
    const entries = access.map((entry) => JSON.stringify(entry, withoutLastUse));
    reviews.set(projectId, [JSON.stringify(project), ...entries.sort()].join('\n'));
  }
  return reviews;
}

/** A project that becomes a production, or stops being one, has a review on only one side. */
const differingIds = (before: Reviews, after: Reviews): readonly string[] =>
  [...new Set([...before.keys(), ...after.keys()])].filter((id) => before.get(id) !== after.get(id));

export async function findProductionChanges(log: readonly CommittedEntry[]): Promise<readonly ProductionChange[]> {
  const machine = new StateMachine(createRegistry());
  const rows: Rows = new Map();
  const found: ProductionChange[] = [];
  for (const entry of log) {
    // Both reviews have the same time, because a token that expires needs no command.
    const before = await reviewProductions(machine.state, rows, entry.at);
    const { index, changes } = machine.apply(entry);
    storeChanges(rows, changes);
    const after = await reviewProductions(machine.state, rows, entry.at);

    const writtenTo = (name: string): readonly Row[] =>
      changes.flatMap(({ table, after: row }) => (table.name === name && row ? [row as Row] : []));
    const command = String(writtenTo('audit_records')[0]?.['command'] ?? 'unaudited');
    for (const productionId of differingIds(before, after))
      found.push({ index, command, productionId, changed: 'access review' });
    for (const productionId of new Set(writtenTo('config_revisions').map(({ projectId }) => String(projectId))))
      if (after.has(productionId)) found.push({ index, command, productionId, changed: 'configs' });
  }
  return found;
}

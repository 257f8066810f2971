import { setImmediate } from 'node:timers/promises';
import type { DatabaseSession, Statement } from '../../database/database-session';
import { writeBatch } from './batch';
import type { PendingGroup } from './queue';

/** Returns the number of event loop turns that had passed when each statement was sent. */
async function measureTurnsPerStatement(bytes: number): Promise<ReadonlyMap<string, number>> {
  let [turns, isDone] = [0, false];
  const sent = new Map<string, number>();
  const session = {
    queryAll: async (statements: readonly Statement[]) => {
      for (const { text } of statements) sent.set(text, turns);
      return statements.map(() => ({ status: 'fulfilled', value: { rowCount: 1 } }));
    },
    query: async () => ({ command: 'COMMIT' }),
  } as unknown as DatabaseSession;
  const rowOf = (name: string) => ({
    key: name,
    deleted: false,
    row: {},
    table: { kind: 'history', layout: { columns: [] }, write: () => ({ text: name, values: [] }) },
  });
  const position = { index: 1, lastAtMs: 0, auditHead: {} };
  const group = { position, membership: '', entries: 1, rows: ['one', 'other'].map(rowOf), bytes };
  const turnCounter = (async () => {
    for (; !isDone; turns++) await setImmediate();
  })();
  await writeBatch(session, [group as unknown as PendingGroup], 0, { durable: false, windowLength: 10 });
  isDone = true;
  await turnCounter;
  return sent;
}

describe('writeBatch', () => {
  it('sends a small batch in one event loop turn', async () => {
    const sent = await measureTurnsPerStatement(1_000_000);
    expect(sent.size).toBe(5);
    expect(new Set(sent.values()).size).toBe(1);
  });

  it('yields to the event loop between tables in a large batch', async () => {
    const sent = await measureTurnsPerStatement(10_000_000);
    expect(sent.size).toBe(5);
    expect(sent.get('other')).toBeGreaterThan(sent.get('one') ?? Infinity);
  });
});

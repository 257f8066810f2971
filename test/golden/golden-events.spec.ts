import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { commandsWithoutEvents, eventDifferences, eventsOfCommands } from '../support/storage/command-events';
import { createRegistry } from '../support/node/every-feature';
import { bytesOf, envelopeOf, goldenLines, isEntry } from './golden-log';

const entries = goldenLines().filter(isEntry);

/** Collects the event types from all `*.events.ts` files. */
async function definedEvents(): Promise<readonly string[]> {
  const sources = join(__dirname, '..', '..', 'apps', 'server', 'src');
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' });
  const modules = await Promise.all(
    files.filter((file) => file.endsWith('.events.ts')).map((file) => import(join(sources, file)) as Promise<object>),
  );
  return modules.flatMap((module) => Object.values(module as Record<string, { type: string }>).map(({ type }) => type));
}

describe('domain events', () => {
  it('are documented for every command, including those that emit none', () => {
    const registered = createRegistry().commands.map(({ type }) => type);
    const documented = [...Object.keys(eventsOfCommands), ...commandsWithoutEvents];
    expect([...documented].sort()).toEqual([...new Set(registered)].sort());
  });

  it('match the documentation for each command in the golden log, which emits every event type', async () => {
    const machine = new StateMachine(createRegistry());
    const emitted = new Set<string>();
    for (const entry of entries) {
      const envelope = envelopeOf(entry);
      const applied = machine.apply({ ...entry, data: bytesOf(entry) });
      expect(envelope ? eventDifferences(envelope, applied) : applied.events).toEqual([]);
      for (const { type } of applied.events) emitted.add(type);
    }
    const defined = await definedEvents();
    expect(defined.length).toBeGreaterThan(20);
    expect([...emitted].sort()).toEqual([...defined].sort());
  });
});

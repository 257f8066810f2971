import { setImmediate } from 'node:timers/promises';
import { ChangeRequestMachine, formatOutcome } from '../../../../../test/support/changes/change-request-machine';
import { ProposingNode } from '../../../../../test/support/storage/proposing-node';
import { applyChangeset } from '../../changes/changesets/commands/apply-changeset.command';
import type { CommandDefinition } from '../../storage/consensus/command';
import { updateConfig } from './commands/update-config.command';

type Contents = Readonly<Record<string, string>>;

let fixture: ChangeRequestMachine;
beforeEach(() => {
  fixture = new ChangeRequestMachine();
  fixture.machine.state.clusterVersion = 4;
  for (const key of ['a', 'b'])
    fixture.machine.run(updateConfig, fixture.change(key, list(0)) as never, { actor: 'editor' });
});

/** A config whose list has `added` entries that temporary changes append, followed by `length` others. */
const list = (added: number, length = 0, other = '0'): string =>
  `{"list":[${Array.from({ length: added + 1 }, (_, n) => n + 1).join()}${',0'.repeat(length)}],"other":${other}}`;
const itemsOf = (contents: Contents) => Object.entries(contents).map(([key, content]) => fixture.change(key, content));

function openTemporary(contents: Contents) {
  const request = fixture.buildRequest(`r${fixture.machine.index}`, itemsOf(contents), {
    until: '2099-01-01T00:00:00.000Z',
  });
  fixture.open(request);
  return request;
}

function addTemporaryEntries(count: number, keys = ['a']): void {
  for (let added = 1; added <= count; added++) {
    const request = openTemporary(Object.fromEntries(keys.map((key) => [key, list(added)])));
    expect(formatOutcome(fixture.publish(request))).toBe('applied');
  }
}

/** Returns `proposed`, or why the command did not reach the log. It has no actor, so that the dry run is quick. */
function propose(command: CommandDefinition, payload: object): Promise<string> {
  const attempt = { command, payload, actor: null, commandId: 'id', fingerprint: 'id' };
  const result = new ProposingNode(fixture.machine.machine).propose(attempt);
  return Promise.race([result.then(() => 'applied', String), setImmediate('proposed')]);
}

const write = (contents: Contents, fields: object = {}): Promise<string> =>
  propose(applyChangeset, { changesetId: 'c', title: 'Edit', note: null, items: itemsOf(contents), ...fields });
const writeTemporary = (contents: Contents): Promise<string> =>
  write(contents, { changesetId: openTemporary(contents).requestId });

describe('the limit on comparing a write with temporary changes', () => {
  it('multiplies the length of a list by its temporary changes, and leaves room for ordinary writes', async () => {
    addTemporaryEntries(19);
    expect(await writeTemporary({ a: list(20, 5_000) })).toBe('proposed');
    expect(await writeTemporary({ a: list(20, 7_000) })).toMatch(/Comparing a with its temporary changes/);
    expect(await write({ a: list(20, 7_000) })).toBe('proposed');
    expect(await propose(updateConfig, fixture.change('a', list(20, 30_000)))).toMatch(/Expire some of them/);
  });

  it('counts the entries that a temporary change has edited several times', async () => {
    fixture.publish(openTemporary({ a: list(0, 25_000) }));
    expect(await write({ a: list(1, 25_000) })).toMatch(/would take too long/);
  });

  it('does not multiply the rest of the config', async () => {
    addTemporaryEntries(19);
    expect(await writeTemporary({ a: list(20, 0, list(0, 30_000)) })).toBe('proposed');
  });

  it('adds up the configs of a changeset', async () => {
    addTemporaryEntries(19, ['a', 'b']);
    expect(await write({ a: list(19, 6_000), b: list(19, 6_000) })).toMatch(/Change fewer configs/);
  });

  it('adds up the configs that will expire together', async () => {
    addTemporaryEntries(2, ['a', 'b']);
    expect(await write({ a: list(2, 42_000) })).toBe('proposed');
    fixture.machine.run(updateConfig, fixture.change('b', list(2, 0, list(0, 42_000))) as never, { actor: 'editor' });
    expect(await write({ a: list(2, 42_000) })).toMatch(/would take too long/);
  });

  it('gives an undo of several configs a higher limit, and an expiry none', async () => {
    const temporaryId = `r${fixture.machine.index}`;
    addTemporaryEntries(19, ['a', 'b']);
    const undo = (length: number, changesetId: string): Promise<string> =>
      write({ a: list(19, length), b: list(19, length) }, { undo: { index: 1, changesetId, isComplete: true } });
    expect(await undo(6_000, 'ordinary')).toBe('proposed');
    expect(await undo(30_000, 'ordinary')).toMatch(/expire temporary changes first/);
    expect(await undo(30_000, temporaryId)).toBe('proposed');
  });

  it('never rejects the first temporary change or the undo of a single config', async () => {
    expect(await writeTemporary({ b: list(1, 200_000) })).toBe('proposed');
    addTemporaryEntries(19);
    expect(await write({ a: list(19, 60_000) }, { undo: { index: 1, changesetId: null, isComplete: true } })).toBe(
      'proposed',
    );
  });
});

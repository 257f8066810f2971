import { eventually } from '../../../test/support/common/eventually';
import type { LiveConfigs } from '../src';
import { ClientFixture } from './client-fixture';
import type { ScriptedNode } from './scripted-node';

let fixture: ClientFixture;
beforeEach(() => void (fixture = new ClientFixture()));
afterEach(() => fixture.close());

/** Advances the clock only while no request is in flight, so that none times out on a busy machine. */
const advanceUntil = (description: string, isDone: () => boolean): Promise<true> =>
  eventually(description, () => {
    if (!isDone() && fixture.sentRequests.open === 0) fixture.clock.advance(500);
    return isDone();
  });

function loseSecretsKey(node: ScriptedNode): void {
  node.undecryptable.add('db');
  node.endStreams();
}

async function connectToNode(): Promise<{ node: ScriptedNode; config: LiveConfigs }> {
  const node = await fixture.startNode({ db: 'old', flags: 1 });
  const config = await fixture.connect();
  await eventually('a stream', () => node.streams.size === 1);
  return { node, config };
}

describe('a config that no node can decrypt', () => {
  it('makes all configs unavailable on a node of an older release', async () => {
    const { node, config } = await connectToNode();
    node.servesPartially = false;
    loseSecretsKey(node);
    await advanceUntil('a warning', () => fixture.warnings.length > 0);
    expect([config.status.unavailable, config.get('db')]).toEqual([['db', 'flags'], 'old']);
  });
});

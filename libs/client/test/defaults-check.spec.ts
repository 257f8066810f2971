import { eventually } from '../../../test/support/common/eventually';
import { ClientFixture } from './client-fixture';
import type { ScriptedNode } from './scripted-node';

const defaults = { app: 0, stopped: false };
const warning = expect.stringMatching(/^Some configs will keep their defaults.*HTTP 403/);
let fixture: ClientFixture;
let node: ScriptedNode;
beforeEach(async () => {
  fixture = new ClientFixture();
  node = await fixture.startNode({ app: 1 });
});
afterEach(() => fixture.close());

describe('a default', () => {
  it('causes one warning at startup if the API key does not permit its config', async () => {
    node.forbidden.add('stopped');
    const config = await fixture.connect({ defaults });
    expect(fixture.warnings).toEqual([warning]);
    node.change({ app: 2 });
    await eventually(() => config.get('app') === 2);
    expect(node.requestsTo('/v1/read').map(({ path }) => path)).toEqual(['/v1/read', '/v1/read?keys=stopped']);
  });

  it('causes no warning if its config is only missing, until a new API key forbids a loaded one', async () => {
    await fixture.connect({ defaults, apiKey: () => node.acceptedKey ?? 'cfg_old' });
    await eventually(() => node.streams.size === 1);
    expect(fixture.warnings).toEqual([]);
    node.acceptedKey = 'cfg_limited';
    node.forbidden.add('app');
    node.endStreams();
    await eventually(() => {
      fixture.clock.advance(250);
      return fixture.warnings.some((message) => warning.asymmetricMatch(message));
    });
  });
});

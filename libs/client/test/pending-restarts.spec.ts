// The conformance suite covers what all SDKs share. These methods exist only in the Node SDK.
import type { LiveConfigs } from '../src';
import { ClientFixture } from './client-fixture';
import type { ScriptedNode } from './scripted-node';

let fixture: ClientFixture;
let node: ScriptedNode;
let config: LiveConfigs;
beforeEach(async () => {
  fixture = new ClientFixture();
  node = await fixture.startNode({ a: 1 });
  config = await fixture.connect({ rollouts: true });
});
afterEach(() => fixture.close());

const pendingKeys = async (): Promise<unknown> => (await node.askForCounters(['a', 'new']))['unreadKeys'];

describe('a pending restart', () => {
  beforeEach(async () => {
    config.get('a');
    node.change({ a: 2 });
    await pendingKeys();
  });

  it.each<[string, () => unknown]>([
    ['has', () => config.has('a')],
    ['version', () => config.version('a')],
    ['publishedText', () => config.publishedText('a')],
    ['validate', () => config.validate('a', () => true)],
    ['a passive listener', () => config.on(() => undefined, { passive: true })],
    ['a removed listener', () => config.on('a', () => undefined)()],
  ])('remains after %s, until the next get', async (_, inspect) => {
    inspect();
    expect(await pendingKeys()).toEqual(['a']);
    config.get('a');
    expect(await pendingKeys()).toBeUndefined();
  });

  it.each<[string, () => unknown]>([
    ['text', () => config.text('a')],
    ['confirm', () => config.confirm('a')],
    ['a listener for all configs', () => config.on(() => undefined)],
  ])('ends with %s', async (_, use) => {
    await use();
    expect(await pendingKeys()).toBeUndefined();
  });
});

it('counts has as a read while it finds a config missing, and when it first finds it', async () => {
  expect(config.has('new')).toBe(false);
  node.change({ new: 1 });
  expect(await pendingKeys()).toEqual(['new']);
  expect(config.has('new')).toBe(true);
  expect(await pendingKeys()).toBeUndefined();
});

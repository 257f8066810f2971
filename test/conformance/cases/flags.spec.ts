import { findDisagreements, flagConfigs, malformedVectors } from '../flag-vectors';
import { caughtUp, reported, sdk, startNode } from '../scenario';

it('agree with the shared vectors, in both spellings of a path', async () => {
  await startNode(flagConfigs);
  await sdk.connect();
  expect(await findDisagreements(({ path, id }) => sdk.isEnabled(path, id))).toEqual([]);
  expect(await findDisagreements(({ path, id }) => sdk.isEnabled(path.replace('/', '#/'), id))).toEqual([]);
});

it('are off and logged once if they are missing or malformed, even after a change', async () => {
  const node = await startNode(flagConfigs);
  await sdk.connect();
  const missingPaths = [
    'typo/on',
    'flags/typo',
    'flags/on/on',
    'flags/list/01',
    'flags/list/2',
    'flags#on',
    'flags/~',
    '',
  ];
  const paths = [...missingPaths, ...malformedVectors.map(({ path }) => path)];
  for (const path of paths) expect(await sdk.isEnabled(path, 'acme')).toBe(false);
  node.change({ malformed: {} });
  await caughtUp(node);
  for (const path of paths) expect(await sdk.isEnabled(path, 'acme')).toBe(false);
  expect(await sdk.warnings()).toHaveLength(paths.length);
});

it('follow changes, and count as using a candidate', async () => {
  const node = await startNode({ flags: {} });
  await sdk.connect();
  expect(await sdk.isEnabled('flags/new', 'acme')).toBe(false);
  node.change({ flags: { new: { $flag: { enabled: true, allow: ['acme'] } } } });
  await caughtUp(node);
  expect(await sdk.isEnabled('flags/new', 'acme')).toBe(true);

  const candidates = [{ key: 'flags', content: { new: false } }];
  node.offer([
    {
      id: 'r',
      attempt: 1,
      everyone: true,
      cuts: [],
      reportMs: 5_000,
      counters: { warmUpMs: 0, beforeMs: 10_000 },
      candidates,
    },
  ]);
  await caughtUp(node);
  expect(await sdk.isEnabled('flags/new', 'acme')).toBe(false);
  await reported(node, 'health', { status: 'healthy', used: true });
  node.offer([]);
  await caughtUp(node);
  expect(await sdk.isEnabled('flags/new', 'acme')).toBe(true);
});

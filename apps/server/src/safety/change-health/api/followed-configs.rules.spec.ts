import { PermittedConfigs } from '../../../access/projects/api-key-grant';
import { identityKeyOf } from '../../instances/instance';
import type { Receiver } from '../../instances/receivers.rules';
import {
  findUndecidedKeys,
  judgeConfigDeletion,
  judgeProjectDeletion,
  noReads,
  type Reads,
} from './followed-configs.rules';

const aReceiver = (instance: string, patterns?: readonly string[]): Receiver => ({
  app: 'shop',
  instance,
  client: '',
  watched: patterns && new PermittedConfigs(patterns),
});
const [first, second] = [aReceiver('first'), aReceiver('second')];
const reportOf = (receiver: Receiver, readKeys: readonly string[], askedKeys = ['web']): Reads => ({
  askedKeys,
  byProcess: new Map([[identityKeyOf(receiver), readKeys]]),
});
const judge = (receivers: readonly Receiver[], reads: Reads, unknownNodes: readonly string[] = []) =>
  judgeConfigDeletion({ projectId: 'p', key: 'web' }, 'store', { receivers, unknownNodes }, reads)?.message;

it.each<[string, readonly Receiver[], Reads, string]>([
  ['names it, although it has not read it', [aReceiver('first', ['web'])], reportOf(first, []), 'is followed by 1'],
  ['has read it', [first], reportOf(first, ['web']), 'is followed by 1 running instance of shop'],
  ['has not reported', [first, second], reportOf(first, []), 'delivered to 1 running instance of shop, which may'],
  ['was asked only about other configs', [first], reportOf(first, [], ['mail']), 'may read it'],
  ['has not reported, and has an API key that permits it', [aReceiver('first', ['w*'])], noReads, 'may read it'],
])('deleting a config is a risk if an instance %s', (_name, receivers, reads, message) => {
  expect(judge(receivers, reads)).toContain(message);
});

it.each<[string, readonly Receiver[], Reads]>([
  ['there are no instances', [], noReads],
  ['the instances watch other configs', [aReceiver('first', ['mail', 'db.*'])], noReads],
  ['every instance reports that it has not read it', [first], reportOf(first, [])],
])('deleting a config is no risk if %s', (_name, receivers, reads) => {
  expect(judge(receivers, reads)).toBeUndefined();
});

it('deleting a config or a project is a risk while a node cannot be asked', () => {
  expect(judge([], noReads, ['node-3'])).toContain('node-3');
  expect(judgeProjectDeletion('p', 'store', { receivers: [], unknownNodes: ['node-3'] })?.message).toContain('node-3');
});

it('asks only about the configs that an instance receives and none names', () => {
  const audience = { receivers: [aReceiver('first', ['web']), aReceiver('second', ['w*'])], unknownNodes: [] };
  expect(findUndecidedKeys(audience, ['web', 'worker', 'mail'])).toEqual(['worker']);
});

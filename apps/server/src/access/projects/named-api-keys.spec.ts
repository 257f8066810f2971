import { aMachineWithMembers, aProject, asRoot } from '../../../../../test/support/access/members';
import { PermittedConfigs } from './api-key-grant';
import { createApiKey } from './commands/create-api-key.command';
import { revokeApiKey } from './commands/revoke-api-key.command';

const aKey = (name: string, projectId = 'shop') => ({
  projectId,
  name,
  configs: null,
  hash: projectId + name,
  hint: 'hint',
});

describe('named API keys', () => {
  it('match exact keys and prefixes, with case and without other wildcards', () => {
    const permitted = new PermittedConfigs(['a.b', 'orders-*']);
    const keys = ['a.b', 'a.bc', 'aXb', 'A.b', 'orders', 'orders-', 'orders-api', 'my-orders-api'];
    expect(keys.filter((key) => permitted.has(key))).toEqual(['a.b', 'orders-', 'orders-api']);
  });

  it('have names that are unique in their project', () => {
    const machine = aMachineWithMembers();
    aProject(machine, 'bank');
    machine.run(createApiKey, aKey('orders'), asRoot);
    for (const name of ['orders', 'default'])
      expect(machine.expectRejection(createApiKey, aKey(name), asRoot)).toBe('name-taken');
    expect(machine.attempt(revokeApiKey, aKey('orders', 'bank'), asRoot)).toMatchObject({ code: 'api-key-not-found' });
    machine.run(createApiKey, aKey('orders', 'bank'), asRoot);
  });

  it('are limited to 100 per project', () => {
    const machine = aMachineWithMembers();
    for (let n = 0; n < 100; n++) machine.run(createApiKey, aKey(`key-${n}`), asRoot);
    expect(machine.attempt(createApiKey, aKey('more'), asRoot)).toMatchObject({ code: 'too-many-api-keys' });
    machine.run(revokeApiKey, aKey('key-0'), asRoot);
    machine.run(createApiKey, aKey('more'), asRoot);
  });
});

import 'reflect-metadata';
import { Rejected } from '../../apps/server/src/common/problems/rejected';
import { createRegistry } from '../support/node/every-feature';
import { ProposingNode } from '../support/storage/proposing-node';
import { setUpCompany } from './company';

it("every command rejects a system administrator's audit token", async () => {
  const node = new ProposingNode();
  await setUpCompany(node);
  const registry = createRegistry();
  const { state } = node.machine;
  const caller = registry.tokens.callerOf(state, 'root audits', 0);
  const permitted = registry.commands.filter(({ requires }) => {
    try {
      registry.checkPermission(state, requires, caller, { projectId: 'shop', userId: 'root' });
      return true;
    } catch (error) {
      if (error instanceof Rejected && error.code === 'forbidden') return false;
      throw error;
    }
  });
  expect(permitted.map(({ type }) => type)).toEqual([]);
});

import { aConfigMachine } from '../../../../../test/support/content/config-machine';
import type { StateView } from '../../storage/consensus/state/state';
import { decideTemplates } from './template-activation';

function decideAt(clusterVersion: number, text: string, hasTemplates?: boolean): Promise<boolean> {
  const { state } = aConfigMachine();
  const view: StateView = {
    clusterVersion,
    of: (table) => state.of(table),
    withDeleted: (table) => state.withDeleted(table),
  };
  const fail = () => Promise.reject(new Error('a new config has no history'));
  const history = { findTemplateFlags: fail, findNewestUpTo: fail, hasHadTemplates: fail };
  return decideTemplates(
    view,
    history,
    { projectId: 'p1', key: 'a', hasTemplates },
    JSON.stringify({ $template: text }),
  );
}

describe('before cluster version 4', () => {
  it('a template is rejected', async () => {
    expect(await decideAt(4, '{{secret db}}')).toBe(true);
    await expect(decideAt(3, '{{secret db}}')).rejects.toMatchObject({ code: 'cluster-upgrading' });
    await expect(decideAt(3, 'text', true)).rejects.toMatchObject({ code: 'cluster-upgrading' });
  });

  it('plain data is stored as before', async () => {
    expect([await decideAt(3, 'hello {{name}}'), await decideAt(3, '{{secret db}}', false)]).toEqual([false, false]);
  });
});

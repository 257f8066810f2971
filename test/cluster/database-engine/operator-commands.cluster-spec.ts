import { OperatorCommand } from '../../support/node/operator-command';
import { adminEmail } from '../clients/administrator';
import { send } from '../clients/request';
import type { ClusterNode } from '../processes/cluster-node';
import { withReplicas } from './with-replicas';

describe('operator commands on one of two replicas', () => {
  it('reset a password, and point to the API for commands that need local data', () =>
    withReplicas(
      async ({ nodes }) => {
        const [node] = nodes as [ClusterNode];
        const environment = await node.environment();
        for (const [name, args] of [['restore', [__filename]] as const, ['recover', []] as const])
          expect(await new OperatorCommand(name, args, environment).ended).toEqual({
            code: 2,
            output: expect.stringContaining(
              'To restore a backup, send it to a running replica: cg api /v1/cluster/restore --input FILE',
            ) as string,
          });

        const password = 'a better horse, a better battery';
        const variables = { DATA_DIR: node.dataDir };
        const { code, output } = await new OperatorCommand('reset-password', ['--password-stdin'], variables, password)
          .ended;
        expect({ code, output }).toEqual({
          code: 0,
          output: expect.stringContaining(`Changed the password of ${adminEmail}`) as string,
        });
        const body = { email: adminEmail, password };
        for (const { url } of nodes)
          expect(await send(url, { method: 'POST', path: '/v1/auth/login', body, timeoutMs: 60_000 })).toMatchObject({
            status: 200,
          });
      },
      { size: 2 },
    ));
});

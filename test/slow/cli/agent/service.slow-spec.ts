import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../../support/common/eventually';
import { AgentLog } from '../../../../apps/cli/src/agent/agent-log';
import { Service } from '../../../../apps/cli/src/agent/service';

const noVariables = { variables: {}, keyByVariable: new Map<string, string>(), fieldsWithNul: [], clashes: [] };

const folder = mkdtempSync(join(tmpdir(), 'agent-service-'));
afterAll(() => rmSync(folder, { recursive: true }));

describe('Service', () => {
  it('kills a service that ignores SIGTERM, and restarts it with the new values', async () => {
    const [out, logged]: [string, string[]] = [join(folder, 'out'), []];
    let port = '80';
    const program = `trap "" TERM; echo "$PORT" >> "${out}"; while :; do sleep 0.05; done`;
    const log = new AgentLog('text', (line) => void logged.push(line.replace(/^\S+ /, '').trimEnd()));
    const service = new Service(['sh', '-c', program], () => ({ ...noVariables, variables: { PORT: port } }), 100, log);
    const lines = (): string => {
      try {
        return readFileSync(out, 'utf8');
      } catch {
        return '';
      }
    };
    service.start();
    await eventually('it has started', () => lines() === '80\n');
    expect(await service.run()).toContain('needs no restart');
    port = '81';
    expect(await service.run()).toBe('Restarted sh.');
    await eventually('it has restarted', () => lines() === '80\n81\n');
    expect(logged).toContain('warning: sh did not exit within 0.1 s. Sending SIGKILL to its processes.');
    service.forwardSignal('SIGTERM');
    expect(logged).toContain('SIGTERM: waiting for sh to exit.');
    expect(await service.run()).toBe('sh has exited.');
    expect(await service.ended).toBe(137);
    expect(lines()).toBe('80\n81\n');
  });

  it('restarts the service once its variables fit again', async () => {
    let text = 'short';
    const log = new AgentLog('text', () => undefined);
    const service = new Service(['sleep', '300'], () => ({ ...noVariables, variables: { TEXT: text } }), 60_000, log);
    service.start();
    text = 'x'.repeat(200_000);
    await expect(service.run()).rejects.toThrow('The environment variables are too large');
    text = 'shorter';
    expect(await service.run()).toBe('Restarted sleep.');
    service.forwardSignal('SIGTERM');
    expect(await service.ended).toBe(0);
  });

  it('exits with 127, like a shell, if the command does not exist', async () => {
    const service = new Service(['no-such-program'], () => noVariables, 100, new AgentLog('text', () => undefined));
    service.start();
    expect(await service.ended).toBe(127);
  });
});

import * as fc from 'fast-check';
import { cases } from '../support/runner/cases';
import type { CommandDefinition } from '../../apps/server/src/storage/consensus/command';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { projects } from '../../apps/server/src/access/projects/projects.table';
import { createFirstAdmin } from '../../apps/server/src/access/users/commands/create-first-admin.command';
import { createRegistry } from '../support/node/every-feature';
import { type Attempt, ProposingNode } from '../support/storage/proposing-node';
import { MachineWithLog } from '../support/storage/state-machine';

const windowLength = 10;
const root = { userId: 'root', email: 'root@example.com', passwordHash: '-' };
const project = (projectId: string, name = projectId) => ({
  projectId,
  name,
  description: null,
  apiKeyHash: `key of ${projectId}`,
  apiKeyHint: 'hint',
});

/**
 * Builds a request from a client that does not know the outcome of earlier attempts. The service generates new IDs for
 * each attempt.
 */
function request(projectId: string, name = projectId, commandId = `create ${name}`): Attempt {
  const command = createProject as unknown as CommandDefinition;
  return { command, payload: project(projectId, name), actor: 'root', commandId, fingerprint: commandId };
}

function aNode(): {
  node: ProposingNode;
  send(attempt: Attempt): ReturnType<ProposingNode['propose']>;
  commitOthers(n: number): Promise<void>;
} {
  const node = new ProposingNode(new StateMachine(createRegistry(), { windowLength }));
  const send = (attempt: Attempt) => {
    const result = node.propose(attempt);
    node.commit();
    return result;
  };
  const system = {
    command: createFirstAdmin as unknown as CommandDefinition,
    payload: root,
    actor: null,
    isSystem: true,
  };
  const commitOthers = async (n: number): Promise<void> => {
    for (let i = 0; i < n; i += 1) await send({ ...system, commandId: '', fingerprint: '' });
  };
  return { node, send, commitOthers };
}

describe('a retried request', () => {
  it('gets its original outcome while that is in the window, and changes nothing', async () => {
    const { node, send, commitOthers } = aNode();
    await commitOthers(1);
    const first = await send(request('p1', 'shop'));
    await commitOthers(windowLength - 1);
    expect(await send(request('p2', 'shop'))).toEqual({ ...first, repeated: true });
    expect([...node.machine.state.of(projects).all()].map(({ id }) => id)).toEqual(['p1']);
  });

  it('gets its outcome from a window installed by a snapshot, and is marked as repeated if it may come from another attempt', async () => {
    const { node, commitOthers } = aNode();
    await commitOthers(1);
    const [plainRequest, idempotentRequest] = [
      { ...request('p1', 'shop'), fingerprint: 'create shop' },
      request('p2', 'mall'),
    ];
    const results = [
      node.propose(plainRequest),
      node.propose({ ...idempotentRequest, fingerprint: 'of method, path and body' }),
    ];
    node.installSnapshot();
    expect(await Promise.all(results)).toMatchObject([{ repeated: false }, { repeated: true }]);
    const lost = node.propose(request('p3', 'shop', 'create another shop'));
    node.installSnapshot();
    await expect(lost).rejects.toMatchObject({ code: 'name-taken' });
  });

  it('is treated as a new request after the window has passed', async () => {
    const { node, send, commitOthers } = aNode();
    await commitOthers(1);
    await send(request('p1', 'shop'));
    await commitOthers(windowLength);
    await expect(send(request('p2', 'shop'))).rejects.toMatchObject({ code: 'name-taken' });
    const rejectedAt = node.machine.position.index;
    await commitOthers(windowLength);
    await expect(send(request('p3', 'shop'))).rejects.toMatchObject({ code: 'name-taken' });
    expect(node.machine.window.find('create shop')?.index).toBeGreaterThan(rejectedAt);
  });

  it('is rejected if it was proposed before the window started', async () => {
    const { node, commitOthers } = aNode();
    await commitOthers(1);
    const late = node.propose(request('p1'));
    const log = new MachineWithLog(node.machine);
    while (log.index <= windowLength) log.append(createFirstAdmin, root);
    const before = node.machine.position;
    node.commit();
    await expect(late).rejects.toMatchObject({ code: 'outcome-unknown' });
    expect(node.machine.position).toMatchObject({ rowHash: before.rowHash, auditHead: before.auditHead });
  });

  it('is never executed twice, however late either copy is applied', async () => {
    const lateness = fc.nat({ max: 3 * windowLength });
    const outcomes = new Set<string>();
    await fc.assert(
      fc.property(lateness, lateness, (firstAfter, secondAfter) => {
        const log = new MachineWithLog(new StateMachine(createRegistry(), { windowLength }));
        const appendOthers = (n: number): void => {
          for (let i = 0; i < n; i += 1) log.append(createFirstAdmin, root);
        };
        appendOthers(1);
        const options = { actor: 'root', id: 'once', birthIndex: log.index };
        appendOthers(firstAfter);
        const first = log.append(createProject, project('p1', 'shop'), options);
        appendOthers(secondAfter);
        const second = log.append(createProject, project('p1', 'shop'), options);
        const executed = [first, second].filter(({ changes }) =>
          changes.some(({ table }) => table.name === 'projects'),
        );
        expect(executed.length).toBe(firstAfter < windowLength - 1 ? 1 : 0);
        expect(executed[0] ?? first).toBe(first);
        outcomes.add(
          second.duplicate ? 'first outcome' : String(second.outcome?.status === 'rejected' && second.outcome.code),
        );
      }),
      { numRuns: cases(60) },
    );
    expect([...outcomes].sort()).toEqual(['first outcome', 'outcome-unknown']);
  });
});

import { problemOf } from './problem';
import { sendRollback } from './send-rollback';

interface Body {
  readonly isRollback?: boolean;
}
type Node = (body: Body) => Promise<string>;

const refuse = (status: number, code: string, fields: object = {}) =>
  Promise.reject(problemOf(new Response(null, { status }), { type: `/problems/${code}`, status, code, ...fields }));
const invalid = (pointer: string) => refuse(400, 'validation-failed', { errors: [{ pointer, keyword: 'unknown' }] });

const older: Node = ({ isRollback }) => (isRollback === undefined ? Promise.resolve('older') : invalid('/isRollback'));
const upgraded: Node = ({ isRollback }) => (isRollback ? Promise.resolve('upgraded') : refuse(409, 'risky-change'));

/** Sends a risky rollback through a round-robin load balancer. */
function sendTo(...nodes: readonly Node[]): Promise<string> {
  let position = 0;
  return sendRollback<Body, string>({ isRollback: true }, (body) => (nodes[position++ % nodes.length] ?? older)(body));
}

describe('a risky rollback', () => {
  it.each([
    ['upgraded nodes', [upgraded], 'upgraded'],
    ['nodes of 0.9.0', [older], 'older'],
    ['both releases', [older, upgraded, upgraded], 'upgraded'],
  ])('is accepted by %s', async (_name, nodes, writer) => {
    expect(await sendTo(...nodes)).toBe(writer);
  });

  it('is not repeated forever', async () => {
    await expect(sendTo(older, upgraded)).rejects.toMatchObject({ code: 'risky-change' });
  });

  it('is not repeated if another field is invalid', async () => {
    await expect(sendTo(() => invalid('/title'), older)).rejects.toMatchObject({ code: 'validation-failed' });
  });
});

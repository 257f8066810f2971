import { PinoLogger } from 'nestjs-pino';
import { History } from '../../../apps/server/src/storage/consensus/history';
import { sharedWorld } from '../../support/runner/shared-node';
import { replace, ValueChanges } from '../../support/changes/value-changes';

it.each([
  ['admin_shutdown', 'warn', { status: 200, body: { hasAllMarks: false } }],
  ['undefined_column', 'error', { status: 500 }],
] as const)('logs a query for marks that fails with %s at level %s', async (condition, level, response) => {
  const world = await sharedWorld();
  const menu = new ValueChanges(world, await world.aProject());
  await menu.create({ n: 1 }, (await world.aSchema({})).id);
  await menu.open([replace('/n', 2)], { publishAt: new Date(Date.now() + 86_400_000).toISOString() });
  const history = world.app.get(History);
  const readAt = history.at.bind(history);
  const log = jest.spyOn(PinoLogger.prototype, level);
  const fault = jest
    .spyOn(history, 'at')
    .mockImplementation((index, deadline) =>
      readAt(index, deadline, (transaction) => transaction.query(`DO $$ BEGIN RAISE ${condition}; END $$`)),
    );
  try {
    expect(await world.asAdmin('get', `/v1/projects/${menu.project.id}/values`)).toMatchObject(response);
    const err = expect.objectContaining({ message: condition });
    expect(log).toHaveBeenCalledWith(expect.objectContaining({ err }), expect.any(String));
  } finally {
    for (const spy of [log, fault]) spy.mockRestore();
  }
});

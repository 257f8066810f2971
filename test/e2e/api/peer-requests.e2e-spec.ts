import { PeerError } from '@config-guardian/raft-node';
import { PinoLogger } from 'nestjs-pino';
import { PeerNetwork } from '../../../apps/server/src/storage/consensus/peers/peer-network';
import { sharedWorld } from '../../support/runner/shared-node';
import { unique } from '../../support/node/world';

afterEach(() => jest.restoreAllMocks());

it.each([
  [new TypeError('unexpected'), 1],
  [new PeerError('not-leader', 'expected'), 0],
])('logs the failure of a request from a peer only if it is unexpected: %s', async (error, count) => {
  const network = (await sharedWorld()).app.get(PeerNetwork);
  const method = unique('failing');
  network.on(method, () => Promise.reject(error));
  const warn = jest.spyOn(PinoLogger.prototype, 'warn');
  await expect(network.handleRequest(method, Buffer.from('{}'), network.identity)).rejects.toBe(error);
  expect(warn.mock.calls.filter(([, message]) => message?.includes('from a peer'))).toHaveLength(count);
});

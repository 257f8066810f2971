import type { OutgoingFrame } from './outgoing-frame';
import { PendingRequests } from './pending-requests';

describe('PendingRequests', () => {
  it('times out a request whose time was used up by connecting, without a negative delay', async () => {
    const timers = jest.spyOn(globalThis, 'setTimeout');
    const { response } = new PendingRequests().add(
      () => ({}) as OutgoingFrame,
      -250,
      () => undefined,
    );
    const delays = timers.mock.calls.map(([, delayMs]) => delayMs);
    timers.mockRestore();
    await expect(response).rejects.toThrow('no response within 0 ms');
    expect(delays).toEqual([0]);
  });
});

import { Readable } from 'node:stream';
import { StreamableFile } from '@nestjs/common';
import { RouterExecutionContext } from '@nestjs/core/router/router-execution-context.js';
import './release-finished-requests';

/** These are private methods of Nest. If an upgrade changes them, check whether the workaround is still needed. */
const router = Object.create(RouterExecutionContext.prototype) as {
  settleHandlerStreams(streams: unknown[], release: (stream: unknown) => void): void;
  trackHandlerStream(value: unknown, streams: unknown[]): void;
};

describe('the streams that a route handler produces', () => {
  const file = new StreamableFile(Readable.from([]));

  it('are tracked while the request is in progress', () => {
    const streams: unknown[] = [];
    router.trackHandlerStream(file, streams);
    expect(streams).toEqual([file]);
  });

  it('are released if they arrive after the request has finished', () => {
    const [streams, release] = [[] as unknown[], jest.fn()];
    router.settleHandlerStreams(streams, release);
    router.trackHandlerStream(file, streams);
    expect(release).toHaveBeenCalledWith(file);
    expect(streams).toHaveLength(0);
  });

  it('do not keep a finished request in a WeakMap', () => {
    const set = jest.spyOn(WeakMap.prototype, 'set');
    router.settleHandlerStreams([], () => undefined);
    const callCount = set.mock.calls.length;
    set.mockRestore();
    expect(callCount).toBe(0);
  });
});

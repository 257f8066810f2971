import { type ConfigChange, ConfigError, fromValues } from '../src';

interface Configs {
  readonly checkout: { readonly port: number };
  readonly mail: string | null;
}

const initial = { checkout: { port: 80 }, mail: 'on' };

describe('fromValues', () => {
  it('returns the same frozen object until the config changes', () => {
    const config = fromValues<Configs>(initial);
    const first = config.get('checkout');
    config.set('mail', 'off');
    expect(config.get('checkout')).toBe(first);
    expect(() => Object.assign(first, { port: 1 })).toThrow(TypeError);
    config.set('checkout', { port: 81 });
    expect([first.port, config.get('checkout').port, config.version('checkout')]).toEqual([80, 81, 2]);
  });

  it('notifies listeners only after all changes of a batch are applied', () => {
    const config = fromValues<Configs>(initial);
    const calls: unknown[] = [];
    config.on('checkout', ({ before, after, index }) => calls.push([before, after, index, config.get('mail')]));
    config.on((changes) => calls.push(changes.map(({ key, version }) => [key, version])));
    config.set({ checkout: { port: 81 }, mail: 'off' });
    expect(calls).toEqual([
      [{ port: 80 }, { port: 81 }, 2, 'off'],
      [
        ['checkout', 2],
        ['mail', 2],
      ],
    ]);
  });

  it('reports a deletion, after which get throws', () => {
    const config = fromValues<Configs>(initial);
    const calls: ConfigChange[] = [];
    config.on('mail', (change) => calls.push(change));
    config.set('mail', undefined);
    expect(calls).toEqual([{ key: 'mail', before: 'on', after: undefined, version: null, index: 2 }]);
    expect(() => config.get('mail')).toThrow(
      'Config "mail" does not exist or is not permitted, and has no default. Known configs include checkout.',
    );
  });

  it('isolates listener errors from other listeners and from the process', async () => {
    const config = fromValues<Configs>(initial);
    const warned = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
    const calls: unknown[] = [];
    config.on('mail', () => {
      throw new Error('broken');
    });
    config.on('mail', () => Promise.reject(new Error('broken later')));
    const stop = config.on('mail', ({ after }) => calls.push(after));
    config.set('mail', null);
    await new Promise((resolve) => setImmediate(resolve));
    expect(warned.mock.calls.map(([message]) => String(message).split('\n')[0])).toEqual([
      'A listener for mail failed: Error: broken',
      'A listener for mail failed: Error: broken later',
    ]);
    warned.mockRestore();
    stop();
    config.set('mail', 'on');
    expect([calls, config.get('mail')]).toEqual([[null], 'on']);
  });

  it('rejects a maxAgeMs below the minimum', () => {
    const config = fromValues<Configs>(initial);
    expect(() => config.get('mail', { maxAgeMs: 14_999 })).toThrow('maxAgeMs: expected at least 15000');
    expect(() => config.get('mail', { maxAgeMs: NaN })).toThrow(ConfigError);
    expect(config.get('mail', { maxAgeMs: 15_000 })).toBe('on');
  });

  it('stays readable after close, but no longer notifies listeners', async () => {
    const config = fromValues<Configs>(initial);
    const calls: unknown[] = [];
    config.on('mail', () => calls.push(1));
    await config.close();
    config.set('mail', 'off');
    expect([config.get('mail'), calls]).toEqual(['off', []]);
    await expect(config.confirm('mail')).rejects.toThrow(expect.objectContaining({ code: 'closed' }));
  });
});

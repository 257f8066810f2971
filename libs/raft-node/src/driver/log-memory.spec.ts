import type { Message } from '@config-guardian/raft';
import { copyToLogMemory } from './log-memory';

const append = (data: Uint8Array): Message => ({
  type: 'append',
  from: 'n1#a',
  to: 'n2#a',
  term: 1,
  prevIndex: 0,
  prevTerm: 0,
  commit: 0,
  entries: [{ type: 'command', index: 1, term: 1, data }],
});

describe('copyToLogMemory', () => {
  const received = Buffer.alloc(65_536, 'other data ');

  it('copies a small command, so that the receive buffer is not retained', () => {
    const stored = copyToLogMemory(append(received.subarray(100, 800)));
    expect(stored).toEqual(append(received.subarray(100, 800)));
    const [entry] = stored.type === 'append' ? stored.entries : [];
    expect(entry?.type === 'command' && entry.data.buffer).not.toBe(received.buffer);
  });

  it('does not copy a command that fills most of the receive buffer', () => {
    const message = append(received.subarray(20));
    const stored = copyToLogMemory(message);
    const [entry] = stored.type === 'append' ? stored.entries : [];
    expect(entry?.type === 'command' && entry.data.buffer).toBe(received.buffer);
  });
});

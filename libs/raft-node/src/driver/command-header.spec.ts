import { HEADER_BYTES, allocateProposal, withHeader } from './command-header';

describe('allocateProposal', () => {
  it('becomes the command without a copy, and has the same bytes as a copy would', () => {
    const data = allocateProposal(1000).fill('x');
    const command = withHeader(7, 1, data);
    expect(command.buffer).toBe(data.buffer);
    expect(command.equals(withHeader(7, 1, Buffer.alloc(1000, 'x')))).toBe(true);
  });

  it('is copied when proposed again, because the first command may be in the log', () => {
    const data = allocateProposal(1000).fill('x');
    const first = withHeader(7, 1, data);
    const before = Buffer.from(first);
    const second = withHeader(7, 2, data);
    expect(first.equals(before)).toBe(true);
    expect(second.equals(first)).toBe(false);
    expect(second.subarray(HEADER_BYTES).equals(data)).toBe(true);
  });
});

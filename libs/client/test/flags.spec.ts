import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { fromValues } from '../src';
import { sha256Prefix } from '../src/common/sha256-prefix';

const ids = Array.from({ length: 100_000 }, (_, n) => `user-${n}@example.com`);

function pickUsers(name: string, percent: number, users = ids): readonly string[] {
  const configs = fromValues({ flags: { [name]: { $flag: { enabled: true, percent } } } });
  return users.filter((id) => configs.isEnabled(`flags/${name}`, id));
}

/** Allows three standard deviations of the binomial distribution. */
function expectShare({ length }: readonly string[], share: number): void {
  expect(Math.abs(length - ids.length * share)).toBeLessThan(3 * Math.sqrt(ids.length * share * (1 - share)));
}

describe('a percentage', () => {
  it('picks its share of 100,000 users, independently for each flag', () => {
    const picked = pickUsers('a', 10);
    expectShare(picked, 0.1);
    expectShare(pickUsers('b', 10, [...picked]), 0.01);
  });

  it('turns nobody off when it is raised', () => {
    const users = ids.slice(0, 2_000);
    let previous: readonly string[] = [];
    for (const percent of [0.5, 10, 33.33, 99, 100]) {
      const picked = pickUsers('a', percent, users);
      expect(picked.length).toBeGreaterThan(previous.length);
      expect(picked.filter((id) => previous.includes(id))).toEqual(previous);
      previous = picked;
    }
  });
});

it('hashes as node:crypto does, at every length of the padding and for any character', async () => {
  const expectSameHash = (text: string): void =>
    expect(sha256Prefix(text)).toBe(createHash('sha256').update(text).digest().readUInt32BE());
  for (let length = 0; length < 200; length += 1) expectSameHash('x'.repeat(length));
  await fc.assert(fc.property(fc.string({ unit: 'binary', maxLength: 80 }), expectSameHash));
});

it('treats a numeric ID as its digits', () => {
  expect(fromValues({ beta: { $flag: { enabled: true, allow: ['0'] } } }).isEnabled('beta', 0)).toBe(true);
});

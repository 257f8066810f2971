import { hashPassword, passwordMatches } from './password';

describe('a password', () => {
  afterEach(() => delete process.env['TEST_PASSWORDS']);

  it('is stored as a bcrypt hash with cost 12', async () => {
    // All other tests use a lower cost, to save CPU time.
    process.env['TEST_PASSWORDS'] = 'real';
    const [first, peppered] = await Promise.all([
      hashPassword('correct horse'),
      hashPassword('correct horse', [{ kid: '2026', secret: 'n'.repeat(32) }]),
    ]);
    expect(first).toMatch(/^\$2[aby]\$12\$[./A-Za-z0-9]{53}$/);
    expect(peppered).toMatch(/^2026:\$2[aby]\$12\$/);
  });

  it('is hashed with a fresh salt', async () => {
    expect(await hashPassword('correct horse')).not.toBe(await hashPassword('correct horse'));
  });

  const first72 = 'p'.repeat(72);
  it.each([
    ['a different password', 'correct horse', 'Correct horse'],
    ['a password with the same first 72 bytes', `${first72}a`, `${first72}b`],
    ['its first 72 bytes', `${first72}a`, first72],
    ['a password that differs only after a NUL', 'a\0b', 'a\0c'],
  ])('does not match %s', async (_label, password, attempt) => {
    const stored = await hashPassword(password);
    expect(await Promise.all([passwordMatches(attempt, stored), passwordMatches(password, stored)])).toEqual([
      false,
      true,
    ]);
  });

  it('never matches for an unknown user, not even the decoy password', async () => {
    expect(await passwordMatches('nobody has this password', null)).toBe(false);
  });
});

describe('a pepper', () => {
  const [old, current] = [
    { kid: '2025', secret: 'o'.repeat(32) },
    { kid: '2026', secret: 'n'.repeat(32) },
  ];

  it('is required to verify a hash, which contains only its key ID', async () => {
    const hashed = await hashPassword('correct horse', [current, old]);
    expect(hashed).toMatch(/^2026:\$2[aby]\$\d\d\$.{53}$/);
    await expect(passwordMatches('correct horse', hashed, [current])).resolves.toBe(true);
    await expect(passwordMatches('correct donkey', hashed, [current])).resolves.toBe(false);
    await expect(passwordMatches('correct horse', hashed)).resolves.toBe(false);
    await expect(passwordMatches('correct horse', hashed.slice(5), [current])).resolves.toBe(false);
    await expect(passwordMatches('correct horse', hashed, [{ ...current, secret: 'x'.repeat(32) }])).resolves.toBe(
      false,
    );
  });

  it('can be rotated without invalidating older or unpeppered hashes', async () => {
    const [before, unpeppered] = [await hashPassword('correct horse', [old]), await hashPassword('correct horse')];
    await expect(passwordMatches('correct horse', before, [current, old])).resolves.toBe(true);
    await expect(passwordMatches('correct horse', unpeppered, [current, old])).resolves.toBe(true);
    await expect(passwordMatches('correct horse', before, [current])).resolves.toBe(false);
  });
});

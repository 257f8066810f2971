import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Session, SessionStore } from './session-store';

const session: Session = {
  url: 'http://127.0.0.1:8080',
  email: 'ada@example.com',
  accessToken: 'a',
  refreshToken: 'r',
  expiresAt: 0,
};

it('does not refresh a session that it cannot store, because the server would revoke the old refresh token', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'logins-'));
  try {
    const sessions = new SessionStore({ XDG_CONFIG_HOME: folder });
    await sessions.update('default', async () => session);
    const file = join(folder, 'config-guardian', 'logins.json');
    const before = readFileSync(file, 'utf8');
    // A directory with the temporary file's name makes the write fail.
    mkdirSync(join(folder, 'config-guardian', `.logins.json.${process.pid}.new`));
    const renew = jest.fn(async () => ({ ...session, refreshToken: 'next' }));
    await expect(sessions.update('default', renew)).rejects.toThrow();
    expect(renew).not.toHaveBeenCalled();
    expect(readFileSync(file, 'utf8')).toBe(before);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

import { resolveAccess } from './access';
import { SessionStore } from './session-store';

it('explains that cg takes one URL if CG_URL lists several nodes, as it may for an SDK', () => {
  const env = { CG_URL: 'http://127.0.0.1:1,http://127.0.0.1:2', CG_TOKEN: 'cgt_any' };
  expect(() => resolveAccess(env, new SessionStore(env), 'default')).toThrow('takes one URL, not a list');
});

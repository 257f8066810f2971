import { toConfigVariables } from './config-variables';
import { isUnsafeVariable } from './unsafe-variables';

describe('unsafe variables', () => {
  it.each([
    'BASH_ENV',
    'LD_PRELOAD',
    'DYLD_INSERT_LIBRARIES',
    'NODE_OPTIONS',
    'PATH',
    'PYTHONPATH',
    '_JAVA_OPTIONS',
    'npm_config_script_shell',
    'NPM_CONFIG_NODE_OPTIONS',
    'GIT_SSH_COMMAND',
    'CG_AGENT_RELOAD',
    'CG_URL',
    'CG_API_KEY_FILE',
    'CG_CA',
    'CG_CERT_KEY',
  ])('include %s', (name) => expect(isUnsafeVariable(name)).toBe(true));

  it.each(['PORT', 'NODE_ENV', 'LD_SDK_KEY', 'GIT_COMMIT', 'BASE_PATH', 'path', 'PYTHONUNBUFFERED'])(
    'do not include %s',
    (name) => expect(isUnsafeVariable(name)).toBe(false),
  );

  it('include a config with a single value whose key is such a name', () => {
    const configs = [{ key: 'PATH', content: '/tmp' }];
    expect(toConfigVariables(configs, false)).toMatchObject({ variables: { PATH: '/tmp' }, unsafe: ['PATH#/PATH'] });
    expect(toConfigVariables(configs, true).variables).toEqual({});
  });
});

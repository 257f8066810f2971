import { toConfigVariables } from './config-variables';
import { isUnsafeVariable } from './unsafe-variables';

const splitLine = (line: string) => line.split('=') as [name: string, text: string];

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
    'CG_FALLBACK',
    'ENV',
  ])('include %s', (name) => expect(isUnsafeVariable(name, '/tmp/x')).toBe(true));

  it.each(['PORT', 'NODE_ENV', 'LD_SDK_KEY', 'GIT_COMMIT', 'BASE_PATH', 'path', 'PYTHONUNBUFFERED'])(
    'do not include %s',
    (name) => expect(isUnsafeVariable(name, '/tmp/x')).toBe(false),
  );

  it.each([
    'ENV=prod',
    'ENV=eu-west_1',
    'PYTHONWARNINGS=ignore',
    'BROWSER=none',
    'NODE_OPTIONS=',
    'PIP_NO_CACHE_DIR=1',
  ])('do not include %s, which cannot load code', (line) => expect(isUnsafeVariable(...splitLine(line))).toBe(false));

  it.each(['ENV=$(id)', 'ENV=a.sh', 'NODE_OPTIONS=-r', 'BASH_ENV=hook', 'PERL5OPT=Mhook', 'EDITOR=sh', 'PATH='])(
    'include %s, although its value is short',
    (line) => expect(isUnsafeVariable(...splitLine(line))).toBe(true),
  );

  it('include a config with a single value whose key is such a name', () => {
    const configs = [{ key: 'PATH', content: '/tmp' }];
    expect(toConfigVariables(configs).unsafe).toEqual(['PATH#/PATH']);
    expect(toConfigVariables(configs, ['PATH'])).toMatchObject({ variables: { PATH: '/tmp' }, unsafe: [] });
  });
});

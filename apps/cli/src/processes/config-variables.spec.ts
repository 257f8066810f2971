import type { JsonObject } from '@config-guardian/values';
import { describeTakeover, toConfigVariables } from './config-variables';

it('omits the variables that must keep their values, even empty ones', () => {
  const content = { DB_HOST: 'config', EMPTY: 'config', PORT: 80, JAVA_OPTS: '-Xmx1g' };
  const existing = { DB_HOST: 'pod', EMPTY: '', JAVA_OPTS: '-Xmx2g' };
  const { variables, unsafe, overridden } = toConfigVariables([{ key: 'web', content }], [], existing);
  expect([variables, unsafe]).toEqual([{ PORT: '80' }, []]);
  expect(overridden).toEqual(['web#/DB_HOST', 'web#/EMPTY', 'web#/JAVA_OPTS']);
});

describe.each([
  ['10.96.0.12', 'tcp://10.96.0.12:6379'],
  ['fd00::c', 'tcp://[fd00::c]:6379'],
])('the variables of a Kubernetes Service at %s', (address, url) => {
  const links = {
    REDIS_SERVICE_HOST: address,
    REDIS_SERVICE_PORT: '6379',
    REDIS_SERVICE_PORT_MAIN: '6379',
    REDIS_PORT: url,
    REDIS_PORT_6379_TCP: url,
    REDIS_PORT_6379_TCP_PROTO: 'tcp',
    REDIS_PORT_6379_TCP_PORT: '6379',
    REDIS_PORT_6379_TCP_ADDR: address,
  };

  it('do not win over a config', () => {
    const content = Object.fromEntries(Object.keys(links).map((name) => [name, 'config']));
    expect(toConfigVariables([{ key: 'web', content }], [], links).variables).toEqual(content);
  });

  it('win if the pod sets them to other values, as do other variables with such values', () => {
    const own = { REDIS_PORT: '6380', REDIS_SERVICE_HOST: 'redis.internal', REDIS_HOST: address, CACHE_PORT: url };
    const content = Object.fromEntries(Object.keys(own).map((name) => [name, 'config']));
    expect(toConfigVariables([{ key: 'web', content }], [], { ...links, ...own }).variables).toEqual({});
  });
});

it('passes lists and objects as JSON', () => {
  const configs = [
    { key: 'web', content: { HOSTS: ['a', 'b'], LIMITS: { burst: 5 } } },
    { key: 'ports', content: [80] },
  ];
  expect(toConfigVariables(configs).variables).toEqual({ HOSTS: '["a","b"]', LIMITS: '{"burst":5}', ports: '[80]' });
});

describe('a variable that two configs define', () => {
  const convert = ([common, env]: readonly JsonObject[]) =>
    toConfigVariables(Object.entries({ common, env }).map(([key, content = {}]) => ({ key, content })));

  it.each<[string, JsonObject[], JsonObject[]]>([
    ['an earlier config adds it', [{}, { T: 5 }], [{ T: 30 }, { T: 5 }]],
    ['an earlier config adds it, and its own config changes it', [{}, { T: 5 }], [{ T: 30 }, { T: 6 }]],
  ])('is taken over if %s', (_, running, next) => {
    expect(describeTakeover(convert(running), convert(next))).toBe(
      'common#/T would replace the variable from env#/T. Remove one of them.',
    );
  });

  it.each<[string, JsonObject[], JsonObject[]]>([
    ['it moves to another config', [{}, { T: 5 }], [{ T: 30 }, {}]],
    ['it keeps its value', [{}, { T: 5 }], [{ T: 5 }, { T: 6 }]],
    ['the config that won at the start changes it', [{ T: 30 }, { T: 5 }], [{ T: 40 }, { T: 5 }]],
    ['the config that won at the start removes it', [{ T: 30 }, { T: 5 }], [{}, { T: 5 }]],
  ])('is not taken over if %s', (_, running, next) => {
    expect(describeTakeover(convert(running), convert(next))).toBeUndefined();
  });
});

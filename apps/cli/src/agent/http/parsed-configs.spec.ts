import { FakeAgentValues } from '../../../../../test/support/cli/fake-agent-values';
import { ParsedConfigs } from './parsed-configs';

const aConfig = (key: string, enabled = true) => ({ key, text: JSON.stringify({ $flag: { enabled } }), version: 1 });

it('parses a flag once for each text of its config, also if the version stays the same', () => {
  const configs = new ParsedConfigs(new FakeAgentValues({ beta: '' }));
  const flagOf = (enabled: boolean) => {
    const parsed = configs.of(aConfig('beta', enabled));
    return parsed.flagOf(parsed.content);
  };
  expect(flagOf(true)).toBe(flagOf(true));
  expect([flagOf(true)?.enabled, flagOf(false)?.enabled]).toEqual([true, false]);
});

it('forgets deleted configs as others are added', () => {
  const configs = new ParsedConfigs(new FakeAgentValues({ kept: '' }));
  const [kept, deleted] = [configs.of(aConfig('kept')), configs.of(aConfig('deleted'))];
  for (const key of ['a', 'b', 'c']) configs.of(aConfig(key));
  expect(configs.of(aConfig('kept'))).toBe(kept);
  expect(configs.of(aConfig('deleted'))).not.toBe(deleted);
});

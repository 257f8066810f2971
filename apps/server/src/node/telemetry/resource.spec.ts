import { parseSettings } from '../../common/settings/settings';
import { resourceOf } from './resource';

describe('resourceOf', () => {
  it.each([
    [{}, 'config-guardian'],
    [{ OTEL_RESOURCE_ATTRIBUTES: 'service.name=store' }, 'store'],
    [{ OTEL_RESOURCE_ATTRIBUTES: 'service.name=store', OTEL_SERVICE_NAME: 'configs' }, 'configs'],
  ])('with %j, names the service %s', (variables, name) => {
    expect(resourceOf(parseSettings(variables))['service.name']).toBe(name);
  });

  it('merges OTEL_RESOURCE_ATTRIBUTES with the built-in attributes', () => {
    const variables = { NODE_ID: 'node-2', OTEL_RESOURCE_ATTRIBUTES: 'deployment.environment=pre%20production' };
    expect(resourceOf(parseSettings(variables))).toMatchObject({
      'deployment.environment': 'pre production',
      'service.instance.id': 'node-2',
    });
  });
});

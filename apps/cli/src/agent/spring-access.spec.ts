import type { SpringRequest } from '@config-guardian/protocols';
import { htmlPage, nodeProblem, setUpGateway } from '../../../../test/support/http/gateway';
import { createSpringAccessCheck } from './spring-access';

const gateway = setUpGateway();
const request = { names: ['orders'], profiles: ['default'] } as Partial<SpringRequest> as SpringRequest;

it.each([200, 404])("keeps a node's refusal when a proxy responds with %i", async (status) => {
  const check = createSpringAccessCheck([gateway.url], () => 'cfg_test');
  gateway.response = nodeProblem(403, 'config-not-permitted');
  await check(request, 1);
  gateway.response = htmlPage(status);
  expect(await check(request, 2)).toBe('config-not-permitted');
});

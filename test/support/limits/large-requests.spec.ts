import { allOperations } from '../http/operations';
import { contentFreeOperations, largeRequests } from './large-requests';

it('has a generator of large requests for every operation', () => {
  const operationIds = allOperations().map(({ operationId }) => operationId);
  expect([...Object.keys(largeRequests), ...contentFreeOperations].sort()).toEqual(operationIds.sort());
});

import { allOperations } from '../../support/http/operations';
import { rows } from '../permission-matrix/rows';

it('the permission matrix has a row for every operation', () => {
  const operationIds = new Set(Object.keys(rows).map((name) => name.split(' ')[0]));
  expect([...operationIds].sort()).toEqual(
    allOperations()
      .map(({ operationId }) => operationId)
      .sort(),
  );
});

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

it('the permission matrix lets an audit token use only the audit log, the access review and public routes', () => {
  const restricted = Object.entries(rows).filter(([, { rule }]) => rule.nobody !== 'allowed');
  const notForbidden = restricted.filter(([, { rule }]) => rule['audit token'] !== 'forbidden');
  const operationIds = new Set(notForbidden.map(([name]) => name.split(' ')[0]));
  expect(operationIds).toEqual(new Set(['listAuditRecords', 'verifyAudit', 'getAccessReview']));
});

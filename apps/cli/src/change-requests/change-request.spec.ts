import { changesBetween } from '../configs/describe-changes';
import { describeItems } from './change-request';

it('shows a reviewer every changed and added character, however long the values are', () => {
  const filler = 'x'.repeat(500);
  const changes = changesBetween(
    { url: `a${filler}internal${filler}a` },
    { url: `b${filler}example${filler}b`, script: `${filler}added${filler}` },
  );
  const item = { projectId: 'shop', key: 'db', operation: 'update', changes, errors: [] } as const;
  expect(describeItems([item]).join('\n')).toMatch(/^(?=.*internal)(?=.*example)(?=.*added)/s);
});

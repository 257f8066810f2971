import type { JsonValue } from '@config-guardian/values';
import { changesBetween } from '../shared/describe-changes';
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

it.each<JsonValue>([{}, { body: { $template: 'a\nb' } }])(
  'does not call plain data a template when it replaces %j',
  (before) => {
    const changes = changesBetween(before, { body: { $template: 'a\nc' } });
    const item = { projectId: 'shop', key: 'mail', operation: 'update', changes, errors: [] } as const;
    expect(describeItems([item]).join('\n')).toContain('template)');
    const plain = describeItems([{ ...item, isPlainData: true }]).join('\n');
    expect(plain).toContain('$template');
    expect(plain).not.toContain('template)');
  },
);

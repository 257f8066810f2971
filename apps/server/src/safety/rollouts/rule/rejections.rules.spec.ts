import { summarizeRejection } from './rejections.rules';

it.each([
  ['db: A listener failed: hunter2', 'db: A listener failed.'],
  ['db: Validation failed: hunter2 exited with code 1', 'db: Validation failed.'],
  ['db: The parser threw NumberFormatException', 'db: The value could not be parsed.'],
  ['db: The bean pool cannot take the change: hunter2', 'db: A Spring bean could not bind the value.'],
  ['web: The service was not healthy within 60 s: HTTP 500.', 'web: The service did not become healthy.'],
  ['web: nginx -s reload: failed with exit code 1. hunter2', 'web: The reload command failed.'],
  ['web: sh exited with code 1.', 'web: The service exited.'],
  ['hunter2: is too short', 'db, web: The value could not be applied.'],
])('summarizes the rejection %j by its key and kind alone', (reason, summary) => {
  expect(summarizeRejection(reason, ['db', 'web'])).toBe(summary);
});

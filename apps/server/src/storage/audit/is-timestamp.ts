import { ValidateBy } from 'class-validator';
import { parseRfc3339 } from './rfc3339';

export const isTimestampMessage =
  'must be an RFC 3339 timestamp such as 2026-01-31T12:00:00Z (in a query string, encode the + of an offset as %2B)';

export const IsTimestamp = () =>
  ValidateBy({
    name: 'rfc3339',
    validator: {
      validate: (value: unknown) => typeof value === 'string' && parseRfc3339(value) !== undefined,
      defaultMessage: () => isTimestampMessage,
    },
  });

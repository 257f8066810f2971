import { findNewCiphers } from '@config-guardian/values';
import type { MaybeJson } from '@config-guardian/values';

export const describeNewCiphers = (key: string, value: MaybeJson, previous: MaybeJson): readonly string[] =>
  findNewCiphers(value, previous).map(
    (pointer) =>
      `Warning: ${key}#${pointer} is a {cipher} value, which services get still encrypted. Use a secret instead: cg secret --help`,
  );

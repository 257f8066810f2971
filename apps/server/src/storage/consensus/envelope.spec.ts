import { DEFAULT_LIMITS } from '../../../../../libs/raft-node/src/driver/limits';
import { maxTextBytes } from '../../common/settings/settings';
import { canonicalText } from '@config-guardian/values';
import { encodeEnvelope } from './envelope';

it('a command with the maximum content size fits in a log entry, even if every character is escaped', () => {
  const content = canonicalText('"'.repeat(maxTextBytes / 2 - 1));
  expect(Buffer.byteLength(content)).toBe(maxTextBytes);
  const names = { id: 'x'.repeat(43), fingerprint: 'x'.repeat(43), actor: 'x'.repeat(36), requestId: 'x'.repeat(128) };
  const payload = { projectId: 'x'.repeat(36), key: 'x'.repeat(255), content, schemaId: 'x'.repeat(36) };
  const command = { type: 'config.update', version: 1, trace: 'x'.repeat(55), birthIndex: Number.MAX_SAFE_INTEGER };
  const { byteLength } = encodeEnvelope({ ...command, ...names, payload });
  expect(byteLength).toBeGreaterThan(2 * maxTextBytes);
  expect(byteLength).toBeLessThan(0.9 * DEFAULT_LIMITS.maxEntryBytes);
});

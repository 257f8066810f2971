import { createApiKey } from '../../apps/server/src/access/projects/commands/create-api-key.command';
import { recordApiKeyUse } from '../../apps/server/src/access/projects/commands/record-api-key-use.command';
import { revokeApiKey } from '../../apps/server/src/access/projects/commands/revoke-api-key.command';
import { type GoldenStep, step } from './golden-step';

const namedKey = (name: string) => ({ projectId: 'shop', name, configs: null, hash: `${name} key`, hint: 'hint' });
const usesOn = (usedOn: string, ...hashes: readonly string[]) => ({ uses: hashes.map((hash) => ({ hash, usedOn })) });

export const keyUseSteps: readonly GoldenStep[] = [
  step('key-use-first-key', createApiKey, namedKey('used'), 'root'),
  step('key-use-second-key', createApiKey, namedKey('retired'), 'root'),
  step('key-use', recordApiKeyUse, usesOn('2026-01-01', 'used key', 'retired key', 'unknown key')),
  step('key-use-earlier', recordApiKeyUse, usesOn('2025-12-31', 'used key')),
  step('key-use-revoke', revokeApiKey, { projectId: 'shop', name: 'retired' }, 'root'),
  step('key-use-in-the-future', recordApiKeyUse, usesOn('9999-01-01', 'used key')),
];

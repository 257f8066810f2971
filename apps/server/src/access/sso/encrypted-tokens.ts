import type { EncryptedColumn } from '../../storage/consensus/encrypted-column';
import type { ProviderSessionEntity } from './provider-session.entity';
import { providerSessions } from './provider-sessions.table';

/** Authenticated with each encrypted refresh token, so stored tokens become unreadable if it changes. */
export const tokenPurpose = 'refresh token of the provider';

export const encryptedTokens: EncryptedColumn<ProviderSessionEntity> = {
  noun: 'SSO refresh token',
  tables: [providerSessions.name],
  rows: (state) => state.of(providerSessions).all(),
  ciphertextOf: ({ token }) => (token ? { sealed: token, purpose: tokenPurpose } : undefined),
};

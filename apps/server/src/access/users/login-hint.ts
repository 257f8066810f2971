import { Inject, Injectable } from '@nestjs/common';
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { Deadline } from '../../common/deadline';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { linearizable } from '../../common/http/request-context';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { passwordFile } from './first-admin';
import { missingPepperOf } from './password';
import { PasswordHasher } from './password-hasher';
import { normalizeEmail } from './user.rules';
import { users } from './users.table';

const timeoutMs = 5_000;
const pollIntervalMs = 100;
const command = 'config-guardian reset-password';

/** Builds the startup message that explains how to log in. It points to a password only after verifying it. */
@Injectable()
export class LoginHint {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly hasher: PasswordHasher,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  async text(): Promise<string> {
    const { adminEmail } = this.settings;
    await this.#waitForFirstUser();
    const userTable = this.consensus.state.of(users);
    const admin = userTable.find('email', normalizeEmail(adminEmail));
    // There are no users yet: the cluster has no leader, or this node has only just started following it.
    if (userTable.size === 0) return `${adminEmail}, once the cluster has a leader`;
    if (!admin?.isAdmin) return `an administrator (${adminEmail} is not one); run ${command} to set a new password`;
    const missingPepper = missingPepperOf(admin.passwordHash, this.settings.passwordPeppers ?? []);
    if (missingPepper !== undefined)
      return `${adminEmail} (first add the key "${missingPepper}" to PASSWORD_PEPPERS, or run ${command} to set a new password)`;
    const candidates = this.#candidatePasswords();
    for (const { password, source } of candidates)
      if (await this.hasher.matches(password, admin.passwordHash))
        return `${adminEmail} with the password in ${source}`;
    return `${adminEmail} (${this.#hintPrefix(candidates.map(({ source }) => source))}run ${command} to set a new password)`;
  }

  #hintPrefix(sources: readonly string[]): string {
    const { clusterPeers, clusterJoin } = this.settings;
    if (sources.length > 0) return `the password in ${sources.join(' or ')} is incorrect; `;
    return clusterPeers || clusterJoin !== null ? "see admin-password on the cluster's first leader, or " : '';
  }

  /**
   * Returns the passwords from the settings and the password file. They may be outdated, because they are applied only
   * on the first start.
   */
  #candidatePasswords(): readonly { readonly password: string; readonly source: string }[] {
    const { adminPassword, dataDir } = this.settings;
    const file = passwordFile(dataDir);
    const configured = adminPassword === null ? [] : [{ password: adminPassword, source: 'ADMIN_PASSWORD' }];
    try {
      return [...configured, { password: readFileSync(file, 'utf8').trim(), source: file }];
    } catch {
      return configured;
    }
  }

  /** The nodes of a new cluster start serving shortly before its first administrator exists. */
  async #waitForFirstUser(): Promise<void> {
    const deadline = Deadline.after(timeoutMs);
    await this.consensus.barrier(linearizable, deadline).catch(() => undefined);
    while (this.consensus.state.of(users).size === 0 && !deadline.isExpired)
      await delay(pollIntervalMs, undefined, { ref: false });
  }
}

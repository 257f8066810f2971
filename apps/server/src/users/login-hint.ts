import { Inject, Injectable } from '@nestjs/common';
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { Deadline } from '../common/deadline';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { linearizable } from '../common/http/request-context';
import { ConsensusService } from '../consensus/consensus.service';
import { passwordFile } from './first-admin';
import { PasswordWork } from './password-work';
import { normalizeEmail } from './user.rules';
import { users } from './users.table';

const patienceMs = 5_000;
const pauseMs = 100;
const command = 'config-guardian reset-password';

/** Builds the startup message that explains how to log in. It points to a password only after verifying it. */
@Injectable()
export class LoginHint {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly work: PasswordWork,
    @Inject(ENVIRONMENT) private readonly environment: Environment,
  ) {}

  async text(): Promise<string> {
    const { adminEmail } = this.environment;
    await this.#waitForFirstUser();
    const all = this.consensus.state.of(users);
    const admin = all.find('email', normalizeEmail(adminEmail));
    // There are no users yet: the cluster has no leader, or this node has only just started following it.
    if (all.size === 0) return `${adminEmail}, once the cluster has a leader`;
    if (!admin?.isAdmin) return `an administrator (${adminEmail} is not one); run ${command} to set a new password`;
    const known = this.#passwordsAtHand();
    for (const { password, place } of known)
      if (await this.work.matches(password, admin.passwordHash)) return `${adminEmail} with the password in ${place}`;
    return `${adminEmail} (${this.#lead(known.map(({ place }) => place))}run ${command} to set a new password)`;
  }

  #lead(places: readonly string[]): string {
    const { clusterPeers, clusterJoin } = this.environment;
    if (places.length > 0) return `the password in ${places.join(' or ')} is incorrect; `;
    return clusterPeers || clusterJoin !== null ? "see admin-password on the cluster's first leader, or " : '';
  }

  /**
   * Returns the passwords from the settings and the password file. They may be outdated, because they are applied only
   * on the first start.
   */
  #passwordsAtHand(): readonly { readonly password: string; readonly place: string }[] {
    const { adminPassword, dataDir } = this.environment;
    const file = passwordFile(dataDir);
    const given = adminPassword === null ? [] : [{ password: adminPassword, place: 'ADMIN_PASSWORD' }];
    try {
      return [...given, { password: readFileSync(file, 'utf8').trim(), place: file }];
    } catch {
      return given;
    }
  }

  /** The nodes of a new cluster start serving shortly before its first administrator exists. */
  async #waitForFirstUser(): Promise<void> {
    const deadline = Deadline.after(patienceMs);
    await this.consensus.barrier(linearizable, deadline).catch(() => undefined);
    while (this.consensus.state.of(users).size === 0 && !deadline.isOver)
      await delay(pauseMs, undefined, { ref: false });
  }
}

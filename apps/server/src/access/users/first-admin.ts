import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { randomBytes, randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { printText } from '../../common/print';
import { InvalidSettingError } from '../../common/settings/setting';
import { readSecret, readOrCreateSecret } from '../../common/settings/secret-file';
import { CONSENSUS_OPTIONS, type ConsensusOptions } from '../../storage/consensus/consensus.options';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import { createErasableFirstAdmin } from './commands/create-first-admin.command';
import { hashPassword } from './password';
import { PasswordRules } from './password-rules';
import { normalizeEmail } from './user.rules';
import { users } from './users.table';

/** The same minimum as for ADMIN_PASSWORD. */
const minPasswordLength = 8;
const requirements = {
  standard:
    '8 to 128 characters, not a common password and not just names, such as the output of: openssl rand -hex 12',
  strict: '12 to 128 characters, not a common password and not just names (AUTH_RULES=strict)',
};
/** The path of the file that stores the generated password. */
export const passwordFile = (dataDir: string): string => join(dataDir, 'admin-password');

/** The first leader of an empty cluster creates the first administrator. */
@Injectable()
export class FirstAdmin implements LeaderTask, OnModuleInit {
  readonly name = 'create the first administrator';

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly passwordRules: PasswordRules,
    @Inject(SETTINGS) private readonly settings: Settings,
    @Inject(CONSENSUS_OPTIONS) private readonly options: Pick<ConsensusOptions, 'onFatal'>,
  ) {
    // Validate an existing password file at startup, because a failure in the leader task would be retried forever.
    if (settings.adminPassword === null) readSecret(passwordFile(settings.dataDir), minPasswordLength);
  }

  onModuleInit(): void {
    this.tasks.register(this);
  }

  async perform(): Promise<void> {
    if (this.consensus.state.of(users).size > 0) return;
    const { adminEmail, adminPassword, dataDir, passwordPeppers } = this.settings;
    // Only an empty cluster uses ADMIN_PASSWORD, so a weak one never stops the node of an existing cluster.
    const unusable = await this.#describeUnusablePassword();
    if (unusable !== undefined)
      return this.options.onFatal(
        new InvalidSettingError('ADMIN_PASSWORD', unusable, requirements[this.settings.authRules]),
      );
    // The file is written before the command, so that a retry after a crash uses the same password.
    const password =
      adminPassword ??
      readOrCreateSecret(passwordFile(dataDir), minPasswordLength, () => randomBytes(18).toString('base64url'));
    await this.consensus.executeAsSystem(createErasableFirstAdmin, {
      userId: randomUUID(),
      email: normalizeEmail(adminEmail),
      passwordHash: await hashPassword(password, passwordPeppers ?? []),
    });
    if (adminPassword === null && process.stdout.isTTY) {
      printText(
        process.stdout,
        `\n  First administrator: ${adminEmail}\n  Password (shown only once): ${password}\n\n`,
      );
    }
  }

  async #describeUnusablePassword(): Promise<string | undefined> {
    const { adminEmail, adminPassword, authRules } = this.settings;
    // Strict rules forbid a generated password, because it would stay valid indefinitely.
    if (adminPassword === null) return authRules === 'strict' ? 'no value' : undefined;
    const violation = await this.passwordRules.findViolation(adminPassword, [adminEmail]);
    return violation && `a password that ${violation}`;
  }
}

import { Module } from '@nestjs/common';
import { AuthModule } from '../auth/auth.module';
import { UsersModule } from '../users/users.module';
import { AccountCheck } from './account-check';
import { AccountCheckScheduler } from './account-check-scheduler';
import { SsoService } from './sso.service';
import { IdentityProvider } from './identity-provider';

@Module({
  imports: [AuthModule, UsersModule],

  providers: [AccountCheck, AccountCheckScheduler, SsoService, IdentityProvider],
  exports: [SsoService, IdentityProvider],
})
export class SsoModule {}

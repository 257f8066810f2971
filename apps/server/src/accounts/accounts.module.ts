import { Module } from '@nestjs/common';
import { AuthModule } from '../auth/auth.module';
import { UsersModule } from '../users/users.module';
import { AccountCheck } from './account-check';
import { AccountRenewals } from './account-renewals';
import { AccountsService } from './accounts.service';
import { LoginGrantsController } from './login-grants.controller';
import { LoginGrants } from './login-grants.service';
import { Provider } from './provider';

@Module({
  imports: [AuthModule, UsersModule],
  controllers: [LoginGrantsController],
  providers: [AccountCheck, AccountRenewals, AccountsService, LoginGrants, Provider],
  exports: [AccountsService, Provider],
})
export class AccountsModule {}

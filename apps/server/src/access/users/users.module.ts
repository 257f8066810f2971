import { Module } from '@nestjs/common';
import { CredentialCheck } from './credential-check';
import { DeletedUsersController } from './deleted-users.controller';
import { FirstAdmin } from './first-admin';
import { LoginHint } from './login-hint';
import { PasswordRules } from './password-rules';
import { PasswordHasher } from './password-hasher';
import { SecurityNotices } from './security-notices';
import { UsersController } from './users.controller';
import { UsersService } from './users.service';

@Module({
  controllers: [UsersController, DeletedUsersController],
  providers: [UsersService, CredentialCheck, FirstAdmin, LoginHint, PasswordRules, PasswordHasher, SecurityNotices],
  exports: [UsersService, CredentialCheck, PasswordRules, PasswordHasher, SecurityNotices],
})
export class UsersModule {}

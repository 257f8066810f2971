import { Module } from '@nestjs/common';
import { UsersModule } from '../users/users.module';
import { PasswordReset } from './password-reset';
import { UserUpdatesController } from './user-updates.controller';

@Module({
  imports: [UsersModule],
  controllers: [UserUpdatesController],
  providers: [PasswordReset],
})
export class PasswordChangesModule {}

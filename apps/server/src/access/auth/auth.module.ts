import { Module } from '@nestjs/common';
import { JwtModule } from '@nestjs/jwt';
import { ThrottlerModule } from '@nestjs/throttler';
import { SETTINGS } from '../../common/settings/settings';
import { RequestLimits } from '../limits/request-limits';
import { UsersModule } from '../users/users.module';
import { AccessTokenSecrets } from './access-token-secrets';
import { AccessTokens } from './access-tokens';
import { AdminAuthentication } from './admin-authentication';
import { AuthController } from './auth.controller';
import { AuthService } from './auth.service';
import { ExpiredSessionPurge } from './expired-session-purge';
import { LegacyFingerprintMigration } from './legacy-fingerprint-migration';
import { JwtStrategy } from './jwt.strategy';
import { SessionsController } from './sessions.controller';
import { SessionsService } from './sessions.service';
import { UserLimitGuard, userThrottling } from './user-limit.guard';

@Module({
  imports: [
    JwtModule.register({}),
    ThrottlerModule.forRootAsync({ useFactory: userThrottling, inject: [RequestLimits, SETTINGS] }),
    UsersModule,
  ],
  controllers: [AuthController, SessionsController],
  providers: [
    AccessTokenSecrets,
    AccessTokens,
    AdminAuthentication,
    AuthService,
    ExpiredSessionPurge,
    JwtStrategy,
    LegacyFingerprintMigration,
    SessionsService,
    UserLimitGuard,
  ],
  exports: [AdminAuthentication, AuthService, UserLimitGuard],
})
export class AuthModule {}

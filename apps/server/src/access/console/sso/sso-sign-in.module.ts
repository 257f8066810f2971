import { Module } from '@nestjs/common';
import { ConsoleModule } from '../console.module';
import { SsoModule } from '../../sso/sso.module';
import { SsoSignInController } from './sso-sign-in.controller';
import { SsoSignInService } from './sso-sign-in.service';

/** The browser's round trip to the identity provider, which ends in a console session. */
@Module({
  imports: [ConsoleModule, SsoModule],
  controllers: [SsoSignInController],
  providers: [SsoSignInService],
})
export class SsoSignInModule {}

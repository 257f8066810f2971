import { Module } from '@nestjs/common';
import { SsoModule } from '../sso/sso.module';
import { AuthModule } from '../auth/auth.module';
import { ConsoleSessionController } from './console-session.controller';
import { ConsoleSessionService } from './console-session.service';

@Module({
  imports: [SsoModule, AuthModule],
  controllers: [ConsoleSessionController],
  providers: [ConsoleSessionService],
  exports: [ConsoleSessionService],
})
export class ConsoleModule {}

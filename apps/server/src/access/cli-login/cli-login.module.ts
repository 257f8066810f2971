import { Module } from '@nestjs/common';
import { AuthModule } from '../auth/auth.module';
import { LoginGrantsController } from './login-grants.controller';
import { LoginGrantsService } from './login-grants.service';

@Module({
  imports: [AuthModule],
  controllers: [LoginGrantsController],
  providers: [LoginGrantsService],
})
export class CliLoginModule {}

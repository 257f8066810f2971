import { Module } from '@nestjs/common';
import { PeopleController } from './people.controller';
import { RolesController } from './roles.controller';
import { RolesService } from './roles.service';

@Module({
  controllers: [RolesController, PeopleController],
  providers: [RolesService],
})
export class RolesModule {}

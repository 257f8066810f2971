import { Module } from '@nestjs/common';
import { TeamRolesController } from './team-roles.controller';
import { TeamsController } from './teams.controller';
import { TeamsService } from './teams.service';

@Module({ controllers: [TeamsController, TeamRolesController], providers: [TeamsService] })
export class TeamsModule {}

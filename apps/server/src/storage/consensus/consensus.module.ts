import { type DynamicModule, Global, Module } from '@nestjs/common';
import { Readiness } from '../../common/readiness';
import { NodeDatabase } from '../database/node-database';
import { CommandRegistry } from './command.registry';
import { ConsensusNode } from './consensus-node';
import { CONSENSUS_OPTIONS, type ConsensusOptions } from './consensus.options';
import { ConsensusService } from './consensus.service';
import { DomainEvents } from './domain-events';
import { History } from './history';
import { LeaderTasks } from './leader-tasks';
import { RaftLogEngine } from './log/raft-log-engine';
import { LogBootstrap } from './peers/log-bootstrap';
import { PeerNetwork } from './peers/peer-network';
import { DatabaseLogEngine } from './shared-database/database-log-engine';
import { Spool } from './spool';
import { ClusterReplacement } from './succession/cluster-replacement';

@Global()
@Module({})
export class ConsensusModule {
  static forRoot(options: ConsensusOptions): DynamicModule {
    return {
      module: ConsensusModule,
      providers: [
        { provide: CONSENSUS_OPTIONS, useValue: options },
        { provide: CommandRegistry, useValue: options.registry },
        NodeDatabase,
        Readiness,
        PeerNetwork,
        LogBootstrap,
        ClusterReplacement,
        DomainEvents,
        LeaderTasks,
        ConsensusNode,
        ConsensusService,
        History,
        RaftLogEngine,
        DatabaseLogEngine,
        Spool,
      ],
      exports: [
        CONSENSUS_OPTIONS,
        CommandRegistry,
        NodeDatabase,
        Readiness,
        PeerNetwork,
        ClusterReplacement,
        DomainEvents,
        LeaderTasks,
        ConsensusNode,
        ConsensusService,
        History,
        Spool,
      ],
    };
  }
}

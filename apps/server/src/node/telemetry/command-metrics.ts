import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { Counter } from 'prom-client';
import { auditRecords } from '../../storage/consensus/hashes/audit-chain';
import type { AuditRecordEntity } from '../../storage/consensus/tables/audit-record.entity';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import type { AppliedEntry } from '../../storage/consensus/state-machine';
import { Metrics } from './metrics';

/**
 * Counts the commands that this node applied. Types and problem codes are closed sets, so label cardinality is bounded.
 */
@Injectable()
export class CommandMetrics implements OnModuleInit {
  readonly #commands: Counter<'type' | 'outcome'>;

  constructor(
    metrics: Metrics,
    private readonly node: ConsensusNode,
  ) {
    this.#commands = metrics.eventCounter(
      'commands_total',
      'Commands applied on this node since it started, by type and outcome ("applied" or the rejection\'s problem code).',
      ['type', 'outcome'],
    );
  }

  onModuleInit(): void {
    this.node.onApplied((applied) => this.count(applied));
  }

  /**
   * Reads the type and outcome from the entry's audit record. A duplicate command has none, so it is not counted twice.
   */
  count({ changes }: Pick<AppliedEntry, 'changes'>): void {
    const auditChange = changes.find(({ table }) => table.name === auditRecords.name);
    if (!auditChange?.after) return;
    const { command, code } = auditChange.after as AuditRecordEntity;
    this.#commands.inc({ type: command.replace(/@\d+$/, ''), outcome: code ?? 'applied' });
  }
}

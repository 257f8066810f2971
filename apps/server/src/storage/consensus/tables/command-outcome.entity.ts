import { Column, Entity, PrimaryColumn } from 'typeorm';
import { safeInteger } from '../../database/columns';

/** The first outcome of a command. It is kept while the command is within the exactly-once window. */
@Entity({
  name: 'command_outcomes',
  comment: 'The outcome of each recent command, so that a retry is not applied twice.',
})
export class CommandOutcomeEntity {
  @PrimaryColumn({ ...safeInteger, comment: 'Log index of the command.' })
  readonly index: number;

  @Column({ name: 'command_id', type: 'text', comment: 'Random, or derived from actor and Idempotency-Key.' })
  readonly commandId: string;

  @Column({ type: 'text', comment: 'Keyed hash that distinguishes different requests with the same command ID.' })
  readonly fingerprint: string;

  @Column({
    type: 'text',
    comment: 'JSON: {status:"applied",result} or {status:"rejected",code,detail}; no content, no secret.',
  })
  readonly outcome: string;
}

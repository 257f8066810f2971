import { Injectable } from '@nestjs/common';
import { ConsensusService } from '../storage/consensus/consensus.service';
import { formerClusters } from '../storage/consensus/succession/former-clusters.table';
import { messageIdOf } from './webhook-message';

/**
 * Builds message IDs. An ID stays the same across attempts, even if a recovery gave the cluster a new ID in between.
 */
@Injectable()
export class WebhookMessageIds {
  constructor(private readonly consensus: ConsensusService) {}

  of(webhookId: string, index: number, subjectId: string | undefined): string {
    return messageIdOf(this.#clusterOf(index), webhookId, index, subjectId);
  }

  /** Returns the ID that the cluster had when this index was written. */
  #clusterOf(index: number): string {
    const clusters = [...this.consensus.state.of(formerClusters).all()].sort((a, b) => a.nextIndex - b.nextIndex);
    return clusters.find(({ nextIndex }) => index < nextIndex)?.clusterId ?? this.consensus.status().clusterId;
  }
}

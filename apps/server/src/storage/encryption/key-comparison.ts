import {
  Inject,
  Injectable,
  type OnApplicationBootstrap,
  type OnModuleDestroy,
  type OnModuleInit,
} from '@nestjs/common';
import { PeerError } from '@config-guardian/raft-node';
import { PinoLogger } from 'nestjs-pino';
import { StringCipher } from '../../common/string-cipher';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { sharedSecrets } from '../../common/settings/shared-secrets';
import { CommandRegistry } from '../consensus/command.registry';
import { ConsensusNode } from '../consensus/consensus-node';
import { tryTransferLeadership } from '../consensus/log/leadership-transfer';
import { PeerNetwork } from '../consensus/peers/peer-network';
import {
  chooseKey,
  type ClusterKeys,
  describeMismatch,
  describeUnconfirmed,
  exclusionReason,
  type KeyReport,
} from './key-agreement.rules';
import { describeUndecryptable, KeyInventory, type KeyUsage } from './key-inventory';
import { Keyring } from './keyring';

const keysMethod = 'cluster/keys';
const compareIntervalMs = 2_000;
/** Used until the first comparison succeeds, because the node is not ready before then. */
const startIntervalMs = 50;
const timeoutMs = 1_000;
const transferTimeoutMs = 5_000;
/** Long enough to cover a few missed responses, so that readiness does not flap. */
const reportTtlMs = 10_000;
/** A replica leaves a shared database whenever it stops. This is long enough for it to restart. */
const departedReportTtlMs = 5 * 60_000;

export const keyStates = ['ok', 'mismatch', 'cannot-decrypt', 'unknown'] as const;

export interface KeyStatus {
  readonly status: (typeof keyStates)[number];
  readonly detail: string;
  /** The names of the node's keys, the preferred one first. */
  readonly keys: readonly string[];
  /** Whether clients should use other nodes instead. */
  readonly isExcluded: boolean;
}

/**
 * Checks that this node can decrypt the stored values, compares its keys with those of the other nodes, and chooses the
 * encryption key. The rules are in `key-agreement.rules.ts`. A node with the wrong keys is "excluded": it becomes unready
 * and gives up leadership.
 */
@Injectable()
export class KeyComparison implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy {
  readonly #inventory: KeyInventory;
  readonly #peerReports = new Map<string, { readonly report: KeyReport; readonly at: number }>();
  readonly #departedTtlMs: number;
  #usage: (KeyUsage & { readonly index: number }) | undefined;
  #cluster: ClusterKeys | undefined;
  #pendingComparison: Promise<void> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #lastLoggedMessage: string | undefined;

  constructor(
    private readonly node: ConsensusNode,
    private readonly network: PeerNetwork,
    private readonly keyring: Keyring,
    private readonly logger: PinoLogger,
    registry: CommandRegistry,
    @Inject(SETTINGS) settings: Pick<Settings, 'jwtSecrets' | 'clusterSecrets' | 'dataDir' | 'consensus'>,
  ) {
    this.#departedTtlMs = settings.consensus === 'database' ? departedReportTtlMs : 0;
    this.#inventory = new KeyInventory(registry.encryptedColumns, keyring, new StringCipher(sharedSecrets(settings)));
  }

  /** Undefined until the state has been scanned for keys in use. */
  get usage(): KeyUsage | undefined {
    return this.#usage;
  }

  /** The status of this node, which is `unknown` until the first comparison. */
  get ownStatus(): KeyStatus {
    return this.statusOf(this.network.identity.nodeId);
  }

  get hasMismatch(): boolean {
    return this.#cluster !== undefined && describeMismatch(this.#cluster, this.#ownReport()) !== undefined;
  }

  onModuleInit(): void {
    this.network.on(keysMethod, async (): Promise<KeyReport> => {
      if (!this.node.isStarted) throw new PeerError('not-ready', 'this node is starting');
      await this.#takeInventory();
      return this.#ownReport();
    });
  }

  onApplicationBootstrap(): void {
    this.node.started.then(
      () => this.#compareAndSchedule(),
      () => undefined,
    );
  }

  onModuleDestroy(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  statusOf(nodeId: string): KeyStatus {
    const cluster = this.#cluster;
    const report = cluster?.reports.get(nodeId);
    if (!cluster || !report) {
      const detail = cluster
        ? 'The node is unreachable, or runs a release that does not report its keys.'
        : 'The keys have not been checked yet.';
      return { status: 'unknown', detail, keys: [], isExcluded: false };
    }
    const exclusion = exclusionReason(cluster, report);
    const common = { keys: report.keys.map(({ kid }) => kid), isExcluded: exclusion !== undefined };
    const failure = describeUndecryptable(report.undecryptable, report.keys);
    if (failure !== undefined) return { ...common, status: 'cannot-decrypt', detail: failure };
    const mismatch = describeMismatch(cluster, report);
    // Do not report a mismatch that only an excluded node causes.
    const servingReports = [...cluster.reports].filter(([, other]) => exclusionReason(cluster, other) === undefined);
    const isCausedByNode =
      exclusion !== undefined || describeMismatch({ ...cluster, reports: new Map(servingReports) }, report);
    if (mismatch !== undefined && isCausedByNode) return { ...common, status: 'mismatch', detail: mismatch };
    return { ...common, status: 'ok', detail: describeKeyUsage(cluster, report) };
  }

  /** Compares keys immediately. Concurrent callers share one round. */
  compare(): Promise<void> {
    return (this.#pendingComparison ??= this.#compare().finally(() => (this.#pendingComparison = undefined)));
  }

  /**
   * Call before encrypting. If no key is usable, this compares again, because the reports may predate another node's
   * restart.
   */
  async recheckIfNoUsableKey(): Promise<void> {
    if (this.keyring.hasKeys && !this.keyring.choice.key) await this.compare();
  }

  async #compareAndSchedule(): Promise<void> {
    await this.compare();
    if (this.ownStatus.isExcluded && !this.#isStopped) await this.#transferLeadership();
    if (this.#isStopped) return;
    this.#timer = setTimeout(
      () => void this.#compareAndSchedule(),
      this.#cluster ? compareIntervalMs : startIntervalMs,
    );
    this.#timer.unref();
  }

  async #compare(): Promise<void> {
    // Until the first read barrier, the state may lack the values that would reveal a wrong key.
    if (!this.node.isStarted || (this.network.hasPeers && !this.node.barrier.wasConfirmed)) return;
    const { members } = this.node.log.status();
    const { nodeId: ownId } = this.network.identity;
    const others = members.map(({ nodeId }) => nodeId).filter((nodeId) => nodeId !== ownId);
    await Promise.all(others.map((nodeId) => this.#fetchReport(nodeId)));
    await this.#takeInventory();
    this.#dropExpiredReports(others);
    const ownReport = this.#ownReport();
    const peers = Array.from(this.#peerReports, ([nodeId, { report }]) => [nodeId, report] as const);
    this.#cluster = {
      reports: new Map(peers.filter(([nodeId]) => others.includes(nodeId))).set(ownId, ownReport),
      departed: new Map(peers.filter(([nodeId]) => !others.includes(nodeId))),
      members,
    };
    this.keyring.choice = chooseKey(this.#cluster, ownReport);
    this.#logStatus(describeMismatch(this.#cluster, ownReport));
  }

  #dropExpiredReports(memberIds: readonly string[]): void {
    for (const [nodeId, { at }] of this.#peerReports) {
      const ttlMs = memberIds.includes(nodeId) ? reportTtlMs : this.#departedTtlMs;
      if (performance.now() - at >= ttlMs) this.#peerReports.delete(nodeId);
    }
  }

  /** The leader sends webhooks and renews SSO sessions, so it must be able to decrypt. */
  async #transferLeadership(): Promise<void> {
    const { role, voters } = this.node.log.status();
    if (role !== 'leader') return;
    const to = voters.find((nodeId) => this.#peerReports.has(nodeId) && !this.statusOf(nodeId).isExcluded);
    if (to === undefined) return;
    this.logger.warn(`encryption keys: transferring leadership to ${to}`);
    await tryTransferLeadership(this.node.log, { to, timeoutMs: transferTimeoutMs }, this.logger);
  }

  async #fetchReport(nodeId: string): Promise<void> {
    const report = await this.network.request<KeyReport>(nodeId, keysMethod, {}, timeoutMs).catch(() => undefined);
    if (report) this.#peerReports.set(nodeId, { report, at: performance.now() });
  }

  async #takeInventory(): Promise<void> {
    const { state, position } = this.node.machine;
    if (this.#usage?.index === position.index) return;
    this.#usage = { ...(await this.#inventory.scan(state)), index: position.index };
  }

  #ownReport(): KeyReport {
    const inUse = [...(this.#usage?.decryptable.keys() ?? [])];
    return { keys: this.keyring.keyIds, inUse, undecryptable: this.#usage?.undecryptable ?? [] };
  }

  /** Logs the status whenever it changes. */
  #logStatus(mismatch: string | undefined): void {
    const { status, detail, isExcluded } = this.ownStatus;
    const isFailing = isExcluded || status === 'cannot-decrypt';
    const message = `encryption keys: ${isFailing ? detail : (mismatch ?? detail)}`;
    if (message === this.#lastLoggedMessage) return;
    this.#lastLoggedMessage = message;
    const fields = { keys: this.keyring.keyIds };
    if (isFailing) this.logger.error(fields, message);
    else if (mismatch !== undefined) this.logger.warn(fields, message);
    else this.logger.info(fields, message);
  }
}

function describeKeyUsage(cluster: ClusterKeys, report: KeyReport): string {
  const [preferred] = report.keys;
  if (!preferred) return 'SECRETS_KEYS is not set, so secrets cannot be stored.';
  const names = report.inUse.map(({ kid }) => `"${kid}"`).sort();
  const usageText = names.length === 0 ? 'No stored value is encrypted.' : `Keys in use: ${names.join(', ')}.`;
  const isPreferredKeyPending = chooseKey(cluster, report).key !== preferred;
  return isPreferredKeyPending
    ? `${usageText} ${describeMismatch(cluster, report) ?? describeUnconfirmed(cluster, preferred)}`
    : usageText;
}

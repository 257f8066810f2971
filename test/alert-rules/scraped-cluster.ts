/** The scrape and rule evaluation interval. */
export const scrapeSeconds = 15;
const scrapesPerMinute = 60 / scrapeSeconds;

type Labels = Readonly<Record<string, string>>;

/** A node's counters, which reset when it restarts. */
interface Counters {
  reads: number;
  slowReads: number;
  writes: number;
  slowWrites: number;
  takeovers: number;
}

const zeroCounters = (): Counters => ({ reads: 0, slowReads: 0, writes: 0, slowWrites: 0, takeovers: 0 });

interface Member {
  readonly id: string;
  isUp: boolean;
  hasVote: boolean;
  counters: Counters;
}

/**
 * Simulates a cluster's metrics. Methods change the nodes' state, and `runFor` records what Prometheus would scrape.
 */
export class ScrapedCluster {
  /** How far log time is ahead of the nodes' clocks, which agree with each other. */
  logAheadSeconds = 0;
  readonly #members = new Map<string, Member>();
  readonly #series = new Map<string, string[]>();
  #scrapes = 0;
  #leader = '';
  #term = 1;
  #index = 100;

  constructor(ids: readonly string[]) {
    for (const id of ids) this.join(id);
    this.#leader = ids[0] ?? '';
  }

  get minutes(): number {
    return this.#scrapes / scrapesPerMinute;
  }

  join(id: string): void {
    this.#members.set(id, { id, isUp: true, hasVote: true, counters: zeroCounters() });
  }

  /** Removes the node from the cluster, but leaves its Prometheus target. */
  remove(id: string): void {
    this.#member(id).hasVote = false;
  }

  /** Simulates a machine failure. */
  lose(id: string): void {
    this.#member(id).isUp = false;
    if (id !== this.#leader) return;
    this.transferLeadership();
    this.#member(this.#leader).counters.takeovers += 1;
  }

  transferLeadership(): void {
    const next = [...this.#members.values()].find(({ id, isUp, hasVote }) => isUp && hasVote && id !== this.#leader);
    this.#leader = next?.id ?? '';
    this.#term += 1;
  }

  /** A graceful restart: a leader transfers leadership first, and one scrape fails. */
  restart(id: string): void {
    const member = this.#member(id);
    if (id === this.#leader) this.transferLeadership();
    member.isUp = false;
    this.#scrape();
    member.isUp = true;
    member.counters = zeroCounters();
    this.#scrape();
  }

  read(id: string, isSlow = false): void {
    this.#member(id).counters.reads += 1;
    if (isSlow) this.#member(id).counters.slowReads += 1;
  }

  write(id: string, isSlow = false): void {
    this.#index += 1;
    this.#member(id).counters.writes += 1;
    if (isSlow) this.#member(id).counters.slowWrites += 1;
  }

  /** Advances time, with one read per node per minute. */
  runFor(minutes: number): void {
    for (let scrape = 0; scrape < minutes * scrapesPerMinute; scrape += 1) {
      for (const { id, isUp } of this.#members.values()) if (isUp && scrape % scrapesPerMinute === 0) this.read(id);
      this.#scrape();
    }
  }

  /** The recorded series in promtool's test format. */
  get inputSeries(): readonly { readonly series: string; readonly values: string }[] {
    return [...this.#series].map(([series, values]) => ({ series, values: values.join(' ') }));
  }

  #member(id: string): Member {
    const member = this.#members.get(id);
    if (!member) throw new Error(`no member ${id}`);
    return member;
  }

  #scrape(): void {
    // Log time runs 10% slower until the clocks have caught up.
    this.logAheadSeconds = Math.max(0, this.logAheadSeconds - scrapeSeconds / 10);
    for (const member of this.#members.values()) {
      this.#record('up', member.id, {}, Number(member.isUp));
      if (member.isUp) this.#recordMetrics(member);
    }
    this.#scrapes += 1;
    // Series that a target no longer exports become stale.
    for (const values of this.#series.values()) if (values.length < this.#scrapes) values.push('stale');
  }

  #recordMetrics({ id, hasVote, counters }: Member): void {
    const record = (name: string, value: number, labels: Labels = {}): void =>
      this.#record(`config_guardian_${name}`, id, labels, value);
    const voters = [...this.#members.values()].filter((each) => each.hasVote);
    record('raft_term', this.#term);
    record('raft_voters', voters.length);
    record('raft_has_vote', Number(hasVote));
    record('raft_is_leader', Number(id === this.#leader));
    record('raft_knows_leader', Number(voters.filter(({ isUp }) => isUp).length * 2 > voters.length));
    record('raft_takeovers_total', counters.takeovers);
    for (const name of ['commit', 'applied', 'flushed']) record(`raft_${name}_index`, this.#index);
    record('raft_pending_proposals', 0);
    record('persister_connected', 1);
    record('log_time_ahead_seconds', this.logAheadSeconds);
    record('clock_behind_seconds', 0);
    const http = (method: string, route: string, count: number, slow: number, bound: string): void => {
      const labels = { method, route, status: '200' };
      record('http_request_duration_seconds_count', count, labels);
      record('http_request_duration_seconds_bucket', count - slow, { ...labels, le: bound });
    };
    http('GET', '/v1/read/:apiKey/:key', counters.reads, counters.slowReads, '0.1');
    http('PUT', '/v1/projects/:projectId/configs/:key', counters.writes, counters.slowWrites, '0.5');
  }

  #record(name: string, instance: string, labels: Labels, value: number): void {
    const all = { job: 'config-guardian', namespace: 'prod', service: 'cg', instance, ...labels };
    const series = `${name}{${Object.entries(all)
      .map(([label, text]) => `${label}="${text}"`)
      .join()}}`;
    const values = this.#series.get(series) ?? Array.from({ length: this.#scrapes }, () => '_');
    this.#series.set(series, [...values, String(value)]);
  }
}

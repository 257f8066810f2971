import { configuration, MemoryStorage, type Message, type Ready } from '@config-guardian/raft';
import { entriesText, messageText, writeText } from './describe';
import { type MemberOptions, ScenarioMember } from './member';

/** All members and the network between them. Every event is reported to `print`. */
export class ScenarioWorld {
  readonly members = new Map<string, ScenarioMember>();
  private inFlight: Message[] = [];
  /** Links that drop, and links that delay, every message. A link is written as "1->2". */
  private readonly cut = new Set<string>();
  private readonly slow = new Set<string>();
  print: (line: string) => void = () => {};

  form(voters: readonly string[], learners: readonly string[], options: MemberOptions): void {
    const initialConfiguration = configuration(voters, learners);
    for (const id of [...voters, ...learners]) this.add(id, new MemoryStorage(initialConfiguration), options);
  }

  add(id: string, storage: MemoryStorage, options: MemberOptions): void {
    this.members.set(id, new ScenarioMember(id, storage, options));
  }

  member(id: string | undefined): ScenarioMember {
    const member = this.members.get(id ?? '');
    if (member === undefined) throw new Error(`no member ${id}`);
    return member;
  }

  set(kind: 'cut' | 'slow', links: readonly string[]): void {
    for (const link of links) this[kind].add(link);
  }

  heal(): void {
    this.cut.clear();
    this.slow.clear();
  }

  /** Returns all links, in both directions, between these members and the others. */
  linksOf(ids: readonly string[]): string[] {
    const others = [...this.members.keys()].filter((id) => !ids.includes(id));
    return ids.flatMap((id) => others.flatMap((other) => [`${id}->${other}`, `${other}->${id}`]));
  }

  ready(member: ScenarioMember): void {
    const ready = member.takeReady();
    for (const line of readyLines(member, ready)) this.print(`${member.id} ${line}`);
    for (const message of ready.messages) this.send(message);
  }

  deliver(to: string, from?: string, limit = Infinity): number {
    const arriving = this.inFlight
      .filter((message) => message.to === to && (from === undefined || message.from === from))
      .filter((message) => !this.slow.has(linkOf(message)))
      .slice(0, limit);
    this.inFlight = this.inFlight.filter((message) => !arriving.includes(message));
    for (const message of arriving) this.deliverMessage(message);
    return arriving.length;
  }

  /** Drops the messages in flight on one link. */
  drop(link: string): void {
    for (const message of this.inFlight.filter((message) => linkOf(message) === link))
      this.print(`lost ${link} ${messageText(message)}`);
    this.inFlight = this.inFlight.filter((message) => linkOf(message) !== link);
  }

  /** Delivers messages and processes Readys until these members have nothing left to do. */
  settle(ids: readonly string[]): void {
    for (let busy = true, rounds = 0; busy; rounds++) {
      if (rounds > 200) throw new Error('this never settles');
      busy = false;
      for (const id of ids) {
        const member = this.member(id);
        if (!member.running) continue;
        if (this.deliver(id) > 0) busy = true;
        while (member.node.hasReady()) {
          this.ready(member);
          busy = true;
        }
      }
    }
  }

  deliverMessage(message: Message, arrivesAt = message.to): void {
    const member = this.members.get(arrivesAt);
    if (member === undefined || !member.running) return;
    this.print(`${arrivesAt} <- ${message.from} ${messageText(message)}`);
    member.node.step(message);
  }

  private send(message: Message): void {
    const lost = this.cut.has(linkOf(message)) || !this.members.get(message.to)?.running;
    const suffix = lost ? '  (lost)' : this.slow.has(linkOf(message)) ? '  (delayed)' : '';
    this.print(`${message.from} -> ${message.to} ${messageText(message)}${suffix}`);
    if (!lost) this.inFlight.push(message);
  }
}

function linkOf(message: Message): string {
  return `${message.from}->${message.to}`;
}

function readyLines(member: ScenarioMember, ready: Ready): readonly string[] {
  const lines: string[] = [];
  if (ready.softState !== null) {
    const { role, leader } = ready.softState;
    lines.push(`is ${role}${role === 'leader' ? '' : leader === null ? ' without leader' : ` of ${leader}`}`);
  }
  const write = writeText(ready);
  if (write !== '') lines.push(`${member.async && ready.mustSync ? 'starts to write' : 'writes'} ${write}`);
  if (ready.committed.length > 0) lines.push(`applies ${entriesText(ready.committed)}`);
  for (const { id, index } of ready.readStates) lines.push(`may serve read ${id} at ${index}`);
  if (ready.abortedReads.length > 0) lines.push(`aborts reads ${ready.abortedReads.join(' ')}`);
  return lines;
}

import type { Configuration, Entry, Message, Ready, Status } from '@config-guardian/raft';

/** Formats an entry. A position is written as index@term. */
export function entryText(entry: Entry): string {
  const at = `${entry.index}@${entry.term}`;
  switch (entry.type) {
    case 'no-op':
      return `${at} no-op`;
    case 'command':
      return `${at} "${Buffer.from(entry.data).toString()}"`;
    case 'configuration':
      return `${at} ${configurationText(entry.configuration)}`;
  }
}

export function entriesText(entries: readonly Entry[]): string {
  return entries.map(entryText).join(', ');
}

export function configurationText(config: Configuration): string {
  const half = (members: readonly string[]) => `(${members.join(' ')})`;
  const joint = config.outgoing.length > 0 ? `${half(config.voters)}&&${half(config.outgoing)}` : half(config.voters);
  const learners = config.learners.length > 0 ? ` learners=${half(config.learners)}` : '';
  const next = config.learnersNext.length > 0 ? ` learners-next=${half(config.learnersNext)}` : '';
  return `voters=${joint}${learners}${next}${config.autoLeave ? ' auto-leave' : ''}`;
}

export function messageText(message: Message): string {
  return `${message.type} t${message.term}${bodyText(message)}`;
}

function bodyText(message: Message): string {
  switch (message.type) {
    case 'append': {
      const entries = message.entries.length > 0 ? entriesText(message.entries) : 'nothing';
      return ` after ${message.prevIndex}@${message.prevTerm}: ${entries}; commit ${message.commit}`;
    }
    case 'append-response':
      return message.reject
        ? ` rejects ${message.index}, hint ${message.rejectHint}@${message.logTerm}`
        : ` accepts to ${message.index}`;
    case 'heartbeat':
      return `: commit ${message.commit}${roundText(message.context)}`;
    case 'heartbeat-response':
      return roundText(message.context).replace(',', ':');
    case 'vote':
    case 'pre-vote':
      return `: log ends at ${message.lastIndex}@${message.lastTerm}${message.transfer ? ', by transfer' : ''}`;
    case 'vote-response':
    case 'pre-vote-response':
      return message.reject ? ' refused' : ' granted';
    case 'snapshot': {
      const { index, term, configuration } = message.snapshot;
      return ` at ${index}@${term} ${configurationText(configuration)}`;
    }
    case 'timeout-now':
      return '';
    case 'read-index':
      return ` batch ${message.context % 2 ** 26}`;
    case 'read-index-response':
      return ` batch ${message.context % 2 ** 26}: at ${message.index}`;
  }
}

function roundText(round: number): string {
  return round === 0 ? '' : `, read round ${round}`;
}

/** Describes what a Ready needs written to storage. Empty if there is nothing to write. */
export function writeText(ready: Ready): string {
  const parts: string[] = [];
  if (ready.snapshot !== null) parts.push(`snapshot ${ready.snapshot.index}@${ready.snapshot.term}`);
  if (ready.hardState !== null) {
    const { term, vote, commit } = ready.hardState;
    parts.push(ready.mustSync ? `term ${term}, vote ${vote ?? 'none'}, commit ${commit}` : `commit ${commit}`);
  }
  if (ready.entries.length > 0) parts.push(entriesText(ready.entries));
  return parts.join('; ');
}

export function stateText(status: Status): string {
  const leader = status.leader === null ? 'no leader' : `leader ${status.leader}`;
  return (
    `${status.id}: ${status.role}, term ${status.term}, vote ${status.vote ?? 'none'}, ${leader}, ` +
    `log ${status.firstIndex}..${status.lastIndex}, commit ${status.commit}, applied ${status.applied}, ` +
    `${configurationText(status.configuration)}`
  );
}

export function progressText(status: Status): readonly string[] {
  return status.progress.map((member) => {
    const flags = [
      member.learner ? 'learner' : '',
      member.paused ? 'paused' : '',
      member.recentActive ? '' : 'silent',
      member.pendingSnapshot > 0 ? `pending snapshot ${member.pendingSnapshot}` : '',
      member.inflightMsgs > 0 ? `${member.inflightMsgs} in flight` : '',
    ].filter((flag) => flag !== '');
    return `${member.member}: ${[`${member.state} match ${member.match} next ${member.next}`, ...flags].join(', ')}`;
  });
}

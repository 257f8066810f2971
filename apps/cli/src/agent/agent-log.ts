import { escapeControls } from '../command-line/terminal-text';

export type LogFormat = 'text' | 'json';

/** Writes one line per event to stderr. Callers may log keys and versions, but never values. */
export class AgentLog {
  readonly #standing = new Map<string, readonly string[]>();

  constructor(
    private readonly format: LogFormat,
    private readonly write: (line: string) => void = (line) => void process.stderr.write(line),
  ) {}

  /** `fields` appear only in the JSON format. */
  info(message: string, more: object = {}): void {
    this.#writeLine('info', message, more);
  }

  warn(message: string, more: object = {}): void {
    this.#writeLine('warning', message, more);
  }

  /** Logs only the messages that are new for this topic. Use it for conditions that are checked after every change. */
  warnOfNew(topic: string, messages: readonly string[]): void {
    for (const message of messages) if (!this.#standing.get(topic)?.includes(message)) this.warn(message);
    this.#standing.set(topic, messages);
  }

  #writeLine(level: 'info' | 'warning', message: string, more: object): void {
    const time = new Date().toISOString();
    const text = escapeControls(message.trim());
    if (this.format === 'json') this.write(`${JSON.stringify({ time, level, message: text, ...more })}\n`);
    else this.write(`${time} ${level === 'info' ? '' : `${level}: `}${text}\n`);
  }
}

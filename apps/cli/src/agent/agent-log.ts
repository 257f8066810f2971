import { escapeControls } from '../terminal/terminal-text';

export type LogFormat = 'text' | 'json';

/** Writes one line per event to stderr. Callers may log keys and versions, but never values. */
export class AgentLog {
  readonly #activeWarnings = new Map<string, readonly string[]>();
  readonly #loggedErrors = new Set<string>();

  constructor(
    private readonly format: LogFormat,
    private readonly write: (line: string) => void = (line) => void process.stderr.write(line),
    private readonly minLevel: 'info' | 'warning' = 'info',
  ) {}

  /** `fields` appear only in the JSON format. */
  info(message: string, fields: object = {}): void {
    if (this.minLevel === 'info') this.#writeLine('info', message, fields);
  }

  warn(message: string, fields: object = {}): void {
    this.#writeLine('warning', message, fields);
  }

  /** Logs only the messages that are new for this topic. Use it for conditions that are checked after every change. */
  warnIfNew(topic: string, messages: readonly string[]): void {
    for (const message of messages) if (!this.#activeWarnings.get(topic)?.includes(message)) this.warn(message);
    this.#activeWarnings.set(topic, messages);
  }

  /** Logs each message once, because the agent repeats the checks of its start until a node responds. */
  errorOnce(message: string): void {
    if (!this.#loggedErrors.has(message)) this.#writeLine('error', message, {});
    this.#loggedErrors.add(message);
  }

  #writeLine(level: 'info' | 'warning' | 'error', message: string, fields: object): void {
    const time = new Date().toISOString();
    const text = escapeControls(message.trim());
    if (this.format === 'json') this.write(`${JSON.stringify({ time, level, message: text, ...fields })}\n`);
    else this.write(`${time} ${level === 'info' ? '' : `${level}: `}${text}\n`);
  }
}

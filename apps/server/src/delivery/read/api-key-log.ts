import { Injectable, type OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { plainAddressOf } from '../../common/http/plain-address';

/** Identifies an API key in the log. The hint tells a replaced key from its successor, which has the same name. */
export interface LoggedApiKey {
  readonly projectId: string;
  readonly apiKeyName: string;
  readonly apiKeyHint: string | null;
}

interface HourOfKey {
  readonly addresses: Set<string>;
  omittedRequests: number;
}

export const maxAddressesPerKey = 10_000;
export const maxAddressesOfAllKeys = 50_000;
/** Each key gets this many lines even beyond the limit for all keys, so that floods cannot hide another key's use. */
export const reservedAddressesPerKey = 100;

const hourMs = 3_600_000;
const hourCheckIntervalMs = 10_000;

export const hourOf = (timeMs: number): number => Math.floor(timeMs / hourMs);

/** Logs one line for each API key and client address in each hour of the clock, so that a leaked key can be traced. */
@Injectable()
export class ApiKeyLog implements OnModuleDestroy {
  readonly #keys = new Map<LoggedApiKey, HourOfKey>();
  /** Reports omitted requests even if no request follows them. */
  readonly #timer = setInterval(() => this.#advanceTo(Date.now()), hourCheckIntervalMs).unref();
  #hour = 0;
  #addressCount = 0;

  constructor(private readonly logger: PinoLogger) {}

  onModuleDestroy(): void {
    clearInterval(this.#timer);
    this.#endHour();
  }

  /** Keys are compared by identity, so pass the same object for every use of a key. */
  record(key: LoggedApiKey, clientAddress: string, nowMs: number, requestCount: number): void {
    this.#advanceTo(nowMs);
    const hourOfKey = this.#keys.get(key) ?? this.#add(key);
    const { addresses } = hourOfKey;
    if (addresses.has(clientAddress)) return;
    const hasRoom = this.#hasRoomAfter(addresses.size);
    // A flood skips the parsing. Only a text with a colon can be another spelling of a logged address.
    if (!hasRoom && !clientAddress.includes(':')) return this.#omit(key, hourOfKey, requestCount);
    const address = plainAddressOf(clientAddress) ?? 'unknown';
    if (address !== clientAddress && addresses.has(address)) return;
    if (!hasRoom) return this.#omit(key, hourOfKey, requestCount);
    // A substring keeps its whole header in memory, and a copy does not.
    addresses.add(Buffer.from(address).toString());
    this.#addressCount += 1;
    this.logger.info({ ...key, address }, 'API key used');
  }

  #add(key: LoggedApiKey): HourOfKey {
    const hourOfKey = { addresses: new Set<string>(), omittedRequests: 0 };
    this.#keys.set(key, hourOfKey);
    return hourOfKey;
  }

  #hasRoomAfter(addressesOfKey: number): boolean {
    if (addressesOfKey < reservedAddressesPerKey) return true;
    return addressesOfKey < maxAddressesPerKey && this.#addressCount < maxAddressesOfAllKeys;
  }

  #omit(key: LoggedApiKey, hourOfKey: HourOfKey, requestCount: number): void {
    if (hourOfKey.omittedRequests === 0)
      this.logger.warn(
        { ...key, loggedAddresses: hourOfKey.addresses.size },
        'API key used from too many addresses, omitting further ones until the end of the hour',
      );
    hourOfKey.omittedRequests += requestCount;
  }

  #advanceTo(nowMs: number): void {
    const hour = hourOf(nowMs);
    if (hour === this.#hour) return;
    this.#endHour();
    this.#hour = hour;
  }

  #endHour(): void {
    const hour = new Date(this.#hour * hourMs).toISOString();
    for (const [key, { addresses, omittedRequests }] of this.#keys) {
      if (omittedRequests === 0) continue;
      const line = { ...key, hour, loggedAddresses: addresses.size, omittedRequests };
      this.logger.warn(line, 'API key used from addresses that were not logged');
    }
    this.#keys.clear();
    this.#addressCount = 0;
  }
}

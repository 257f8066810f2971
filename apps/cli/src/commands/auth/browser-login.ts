import { setTimeout as wait } from 'node:timers/promises';
import { createHash, randomBytes } from 'node:crypto';
import type { ApiSchemas } from '../../api/api-schemas';
import { ApiError } from '../../api/api-error';
import { parseTokens, type TokenPair } from '../../api/access';
import { ConnectionError, sendRequest, type Server } from '../../api/send-request';
import type { Context } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { listenForCallback } from './callback-listener';
import { openBrowser } from './browser';
import { machineHeader, machineName } from './machine-name';

export interface NewLogin {
  readonly email: string;
  readonly tokens: TokenPair;
}

const approvalTimeoutMs = 5 * 60_000;
const pollIntervalMs = 2_000;

/**
 * Logs in by having the user approve the login in the console. If this machine has no browser, the user opens the
 * console elsewhere and enters a code.
 */
export async function logInWithBrowser(
  { out, targetFlags, env }: Context,
  server: Server,
  hasLocalBrowser: boolean,
): Promise<NewLogin> {
  const attempt = new LoginAttempt(server);
  await attempt.requireReachable();
  const controller = new AbortController();
  const { signal } = controller;

  const logInWithCode = async (): Promise<NewLogin> => {
    out.message([`Open ${attempt.approvalUrl({})}`, `and enter the code ${attempt.code.replace(/.{5}(?=.)/g, '$&-')}`]);
    out.message(`To log in with a password instead, run: cg login ${server.url} --email ADDRESS${targetFlags}`);
    for (;;) {
      const login = await attempt.fetchLogin(signal);
      if (login) return login;
      await wait(pollIntervalMs, undefined, { signal });
    }
  };
  const logInWithCallback = async (): Promise<NewLogin> => {
    const listener = await listenForCallback((callbackCode) => attempt.fetchLogin(signal, callbackCode), signal).catch(
      () => undefined,
    );
    if (!listener) return logInWithCode();
    const approvalUrl = attempt.approvalUrl({ code: attempt.code, port: String(listener.port) });
    out.message(['Approve this login in your browser. If no page opens, visit', approvalUrl]);
    const fallBackToCode = async (): Promise<NewLogin> => {
      await openBrowser(env, approvalUrl);
      out.message('Could not open a browser.');
      return logInWithCode();
    };
    return Promise.race([listener.login, fallBackToCode()]);
  };
  const timeOut = async (): Promise<never> => {
    await wait(approvalTimeoutMs, undefined, { signal });
    return abortCommand('failed', 'The login was not approved within five minutes. Run cg login again.');
  };

  try {
    return await Promise.race([hasLocalBrowser ? logInWithCallback() : logInWithCode(), timeOut()]);
  } finally {
    controller.abort();
  }
}

/**
 * One browser login. The user approves `code` in the console, and this process then exchanges the matching secret for
 * a session.
 */
class LoginAttempt {
  readonly #secret: string;
  readonly code: string;

  constructor(private readonly server: Server) {
    ({ secret: this.#secret, code: this.code } = generateDeviceCode());
  }

  /** Returns the URL of the console's approval page. */
  approvalUrl(params: Readonly<Record<string, string>>): string {
    const machine = machineName();
    return `${this.server.url}/console/cg?${new URLSearchParams({ ...params, machine }).toString()}`;
  }

  /** Fails on a wrong URL before a browser opens, because `fetchLogin` would retry it. */
  async requireReachable(): Promise<void> {
    await this.#exchange();
  }

  /**
   * Returns undefined until the login is approved. Retries while the node is unavailable. `callbackCode` is the
   * one-time code that the browser passes to the loopback callback; the API calls it `answer`.
   */
  async fetchLogin(signal: AbortSignal, callbackCode?: string): Promise<NewLogin | undefined> {
    for (;;) {
      try {
        return await this.#exchange(callbackCode);
      } catch (error) {
        const isTransient = error instanceof ApiError && error.isTemporary;
        if (!isTransient && !(error instanceof ConnectionError)) throw error;
        await wait(pollIntervalMs, undefined, { signal });
      }
    }
  }

  async #exchange(callbackCode?: string): Promise<NewLogin | undefined> {
    const body = JSON.stringify({ secret: this.#secret, answer: callbackCode });
    const request = { method: 'POST', path: '/v1/auth/exchange', headers: machineHeader(), body, timeoutMs: 30_000 };
    const response = await sendRequest(this.server, request);
    if (response.status === 200) {
      const tokens = parseTokens<ApiSchemas['LoggedInDto']>(response, this.server.url);
      return { email: tokens.user.email, tokens };
    }
    const failure = new ApiError(response, this.server.url);
    if (failure.code === 'login-not-granted') return undefined;
    throw failure;
  }
}

/**
 * A valid code is a multiple of this prime, so that the console can detect typos: one wrong digit or two swapped
 * digits never produce another multiple.
 */
const checksumModulus = 251n;

interface DeviceCode {
  /** Known only to the process that is logging in. */
  readonly secret: string;
  /** Derived from the secret, and shown to the user who approves the login. */
  readonly code: string;
}

function generateDeviceCode(): DeviceCode {
  for (;;) {
    const secret = randomBytes(32).toString('base64url');
    const code = createHash('sha256').update(secret).digest('hex').slice(0, 15);
    if (BigInt(`0x${code}`) % checksumModulus === 0n) return { secret, code };
  }
}

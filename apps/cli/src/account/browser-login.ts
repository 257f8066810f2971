import { hostname } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { Refusal } from '../api/refusal';
import type { Server } from '../api/send-request';
import { sendRequest, Unreachable } from '../api/send-request';
import type { Context } from '../command-line/command';
import { stop } from '../command-line/stopped';
import type { TokenPair } from './access';
import { listenForAnswer } from './answer-listener';
import { openBrowser } from './browser';
import { newProgramCode } from './program-code';

export interface NewLogin {
  readonly email: string;
  readonly tokens: TokenPair;
}

const patienceMs = 5 * 60_000;
const pauseMs = 2_000;
const unknownRoute = 'route-not-found';

/**
 * Logs in by having the user approve the login in the console. If this machine has no browser, the user opens the
 * console elsewhere and enters a code. Returns undefined if the cluster does not support browser login yet.
 */
export async function logInByBrowser(
  { out, target, variables }: Context,
  server: Server,
  isBrowserHere: boolean,
): Promise<NewLogin | undefined> {
  const attempt = new Attempt(server);
  if (!(await attempt.isPossible())) return undefined;
  const ended = new AbortController();
  const { signal } = ended;

  const typed = async (): Promise<NewLogin> => {
    out.tell([`Open ${attempt.address({})}`, `and enter the code ${attempt.code.replace(/.{5}(?=.)/g, '$&-')}`]);
    out.tell(`To log in with a password instead, run: cg login ${server.url} --email ADDRESS${target}`);
    for (;;) {
      const login = await attempt.fetchLogin(signal);
      if (login) return login;
      await wait(pauseMs, undefined, { signal });
    }
  };
  const brought = async (): Promise<NewLogin> => {
    const listener = await listenForAnswer((answer) => attempt.fetchLogin(signal, answer), signal).catch(
      () => undefined,
    );
    if (!listener) return typed();
    const address = attempt.address({ code: attempt.code, port: String(listener.port) });
    out.tell(['Approve this login in your browser. If no page opens, visit', address]);
    const otherwise = async (): Promise<NewLogin> => {
      await openBrowser(variables, address);
      out.tell('Could not open a browser.');
      return typed();
    };
    return Promise.race([listener.login, otherwise()]);
  };
  const tooLate = async (): Promise<never> => {
    await wait(patienceMs, undefined, { signal });
    return stop('failed', 'The login was not approved within five minutes. Run cg login again.');
  };

  try {
    return await Promise.race([isBrowserHere ? brought() : typed(), tooLate()]);
  } finally {
    ended.abort();
  }
}

class Attempt {
  readonly #secret: string;
  readonly code: string;

  constructor(private readonly server: Server) {
    ({ secret: this.#secret, code: this.code } = newProgramCode());
  }

  /** Returns the URL of the console's approval page. */
  address(more: Readonly<Record<string, string>>): string {
    const machine = hostname().slice(0, 200) || 'unnamed machine';
    return `${this.server.url}/console/cg?${new URLSearchParams({ ...more, machine })}`;
  }

  async isPossible(): Promise<boolean> {
    try {
      await this.#ask();
      return true;
    } catch (error) {
      if (error instanceof Refusal && error.code === unknownRoute) return false;
      throw error;
    }
  }

  /** Returns undefined until the login is approved. Retries while the node is unavailable. */
  async fetchLogin(signal: AbortSignal, answer?: string): Promise<NewLogin | undefined> {
    for (;;) {
      try {
        return await this.#ask(answer);
      } catch (error) {
        // During a rolling upgrade, the load balancer may pick a node that does not have this route yet.
        const isPassing = error instanceof Refusal && (error.isTemporary || error.code === unknownRoute);
        if (!isPassing && !(error instanceof Unreachable)) throw error;
        await wait(pauseMs, undefined, { signal });
      }
    }
  }

  async #ask(answer?: string): Promise<NewLogin | undefined> {
    const body = JSON.stringify({ secret: this.#secret, answer });
    const request = { method: 'POST', path: '/v1/auth/exchange', body, patienceMs: 30_000 };
    const given = await sendRequest(this.server, request);
    if (given.status === 200) {
      const tokens = JSON.parse(given.text) as TokenPair & { readonly user: { readonly email: string } };
      return { email: tokens.user.email, tokens };
    }
    const refusal = new Refusal(given, this.server.url);
    if (refusal.code === 'login-not-granted') return undefined;
    throw refusal;
  }
}

import { resolve } from 'node:path';
import type { Command } from 'commander';
import { aCommand, running } from '../command-line/command';
import { stop } from '../command-line/stopped';
import { Refusal } from '../api/refusal';
import type { Server } from '../api/send-request';
import { sendRequest } from '../api/send-request';
import type { TokenPair } from './access';
import { serverFrom, tokensOf } from './access';
import { ask, readLine } from './ask';
import { hasBrowser } from './browser';
import type { NewLogin } from './browser-login';
import { logInByBrowser } from './browser-login';

interface Options {
  readonly email?: string;
  readonly passwordStdin?: true;
  readonly browser: boolean;
}

export const loginCommand = (): Command =>
  aCommand('login', 'Log in to a Config Guardian server', [
    '# Log in with the browser',
    'cg login https://config.example.com',
    '# Log in with a password, and set a default project',
    'cg login https://config.example.com --email ada@example.com --project shop',
    '# Keep a second session under another profile',
    'cg login https://config.staging.example.com --profile staging',
  ])
    .argument('[url]', 'URL of any node or of the load balancer (CG_URL)')
    .option('--email <address>', 'Log in with a password instead of the browser')
    .option('--password-stdin', 'Read the password from standard input')
    .option('--no-browser', 'Print a code to enter in a browser on another machine')
    .addHelpText('after', '\nUse --project to set a default project, and --profile to keep several sessions.')
    .action(
      running(async (context, given: string | undefined, options: Options) => {
        const { out, logins, profile, variables, givenProject } = context;
        const url = given ?? (variables['CG_URL'] || logins.get(profile)?.url);
        if (!url) stop('failed', 'Specify the server URL: cg login https://config.example.com');
        if (!/^https?:\/\/[^/]/i.test(url) || !URL.canParse(url))
          stop('failed', `The URL must start with http:// or https://. Did you mean ${guessUrl(url)}?`);
        if (isExposed(url))
          out.tell(`Warning: ${url} is not encrypted, so your password can be intercepted. Use https:// instead.`);
        const server = withWholePaths(serverFrom(variables, url.replace(/\/+$/, '')));
        await refuseConsole(server);
        // The console only allows sign-in over HTTPS or on localhost.
        const isTyped = options.email !== undefined || options.passwordStdin || isExposed(url) || !process.stdin.isTTY;
        const { email, tokens } =
          (isTyped ? undefined : await logInByBrowser(context, server, options.browser && hasBrowser(variables))) ??
          (await logInByPassword(server, options));
        const project = givenProject ?? logins.get(profile)?.project;
        await logins.change(profile, async () => ({ ...server, email, project, ...tokensOf(tokens) }));
        out.tell(`Logged in to ${url} as ${email}.`);
      }),
    );

/**
 * Users often paste the console's URL. The console serves its HTML page for every path, so API calls would fail
 * confusingly.
 */
async function refuseConsole(server: Server): Promise<void> {
  const [, node] = /^(\w+:\/\/[^/]+(?:\/.*)?)\/console(?:\/.*)?$/.exec(server.url) ?? [];
  if (node === undefined) return;
  const answer = await sendRequest(server, { method: 'GET', path: '/ready', patienceMs: 30_000 });
  if (answer.status === 200 && !answer.text.startsWith('{'))
    stop('failed', `That is the console's URL. Use the server's URL instead: cg login ${node}`);
}

async function logInByPassword(server: Server, options: Options): Promise<NewLogin> {
  const email = (options.email ?? (await ask('Email', { option: '--email' }))).trim();
  const password = await (options.passwordStdin
    ? readLine()
    : ask('Password', { option: '--password-stdin', isSecret: true }));
  const body = JSON.stringify({ email, password });
  const answer = await sendRequest(server, { method: 'POST', path: '/v1/auth/login', body, patienceMs: 30_000 });
  if (answer.status !== 200) throw new Refusal(answer, server.url);
  return { email, tokens: JSON.parse(answer.text) as TokenPair };
}

/** The session is also used from other directories, where relative paths would not resolve. */
const withWholePaths = ({ url, ...files }: Server): Server => ({
  url,
  ...Object.fromEntries(Object.entries(files).map(([name, path]) => [name, resolve(path)])),
});

const isHere = (hostname: string): boolean => /^(?:localhost|127\..*|\[::1\])$/.test(hostname);

/** Suggests the intended URL: http for localhost, https otherwise. */
function guessUrl(given: string): string {
  const rest = given.replace(/^\w*:?\/+/, '');
  const url = URL.canParse(`http://${rest}`) ? new URL(`http://${rest}`) : undefined;
  if (!url) return 'https://config.example.com';
  return `${isHere(url.hostname) ? 'http' : 'https'}://${rest}`;
}

function isExposed(url: string): boolean {
  const { protocol, hostname } = new URL(url);
  return protocol === 'http:' && !isHere(hostname);
}

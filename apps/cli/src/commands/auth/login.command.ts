import { resolve } from 'node:path';
import type { Command } from 'commander';
import { defineCommand, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { sendRequest, type Server } from '../../api/send-request';
import { parseTokens, requireSingleUrl, resolveServer, toStoredTokens } from '../../api/access';
import { promptFor, readLine } from '../../terminal/prompt';
import { hasBrowser } from './browser';
import { logInWithBrowser, type NewLogin } from './browser-login';
import { machineHeader } from './machine-name';

interface Options {
  readonly email?: string;
  readonly passwordStdin?: true;
  readonly browser: boolean;
}

export const loginCommand = (): Command =>
  defineCommand('login', 'Log in to a Config Guardian server', [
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
      withContext(async (context, input: string | undefined, options: Options) => {
        const { out, sessions, profile, env, projectFlag } = context;
        const url = input ?? (env['CG_URL'] || sessions.get(profile)?.url);
        if (!url) abortCommand('failed', 'Specify the server URL: cg login https://config.example.com');
        requireSingleUrl(url);
        if (!/^https?:\/\/[^/]/i.test(url) || !URL.canParse(url))
          abortCommand('failed', `The URL must start with http:// or https://. Did you mean ${guessUrl(url)}?`);
        if (isInsecure(url))
          out.message(`Warning: ${url} is not encrypted, so your password can be intercepted. Use https:// instead.`);
        const server = withAbsolutePaths(resolveServer(env, url.replace(/\/+$/, '')));
        await rejectConsoleUrl(server);
        // The console only allows sign-in over HTTPS or on localhost.
        const usesPassword =
          options.email !== undefined || options.passwordStdin || isInsecure(url) || !process.stdin.isTTY;
        const { email, tokens } = usesPassword
          ? await logInWithPassword(server, options)
          : await logInWithBrowser(context, server, options.browser && hasBrowser(env));
        const project = projectFlag ?? sessions.get(profile)?.project;
        await sessions.update(profile, async () => ({ ...server, email, project, ...toStoredTokens(tokens) }));
        out.message(`Logged in to ${url} as ${email}.`);
      }),
    );

/**
 * Users often paste the console's URL. The console serves its HTML page for every path, so API calls would fail
 * confusingly.
 */
async function rejectConsoleUrl(server: Server): Promise<void> {
  const [, serverUrl] = /^(\w+:\/\/[^/]+(?:\/.*)?)\/console(?:\/.*)?$/.exec(server.url) ?? [];
  if (serverUrl === undefined) return;
  const response = await sendRequest(server, { method: 'GET', path: '/ready', timeoutMs: 30_000 });
  if (response.status === 200 && !response.text.startsWith('{'))
    abortCommand('failed', `That is the console's URL. Use the server's URL instead: cg login ${serverUrl}`);
}

async function logInWithPassword(server: Server, options: Options): Promise<NewLogin> {
  const email = (options.email ?? (await promptFor('Email', { option: '--email' }))).trim();
  const password = await (options.passwordStdin
    ? readLine()
    : promptFor('Password', { option: '--password-stdin', isSecret: true }));
  const body = JSON.stringify({ email, password });
  const request = { method: 'POST', path: '/v1/auth/login', headers: machineHeader(), body, timeoutMs: 30_000 };
  const response = await sendRequest(server, request);
  return { email, tokens: parseTokens(response, server.url) };
}

/** Makes the TLS file paths absolute, because the session is also used from other working directories. */
const withAbsolutePaths = ({ url, ...files }: Server): Server => ({
  url,
  ...Object.fromEntries(Object.entries(files).map(([name, path]) => [name, resolve(path)])),
});

const isLocalhost = (hostname: string): boolean => /^(?:localhost|127\..*|\[::1\])$/.test(hostname);

/** Suggests the intended URL: http for localhost, https otherwise. */
function guessUrl(input: string): string {
  const withoutScheme = input.replace(/^\w*:?\/+/, '');
  const url = URL.canParse(`http://${withoutScheme}`) ? new URL(`http://${withoutScheme}`) : undefined;
  if (!url) return 'https://config.example.com';
  return `${isLocalhost(url.hostname) ? 'http' : 'https'}://${withoutScheme}`;
}

function isInsecure(url: string): boolean {
  const { protocol, hostname } = new URL(url);
  return protocol === 'http:' && !isLocalhost(hostname);
}

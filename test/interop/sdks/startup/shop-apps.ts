// Two apps that read their settings at import, set up with the commands and code of the guide.
import { appendFileSync, cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readGuide } from '../../../support/docs/guide-reader';
import { install } from '../../tools/install';

export type Setup = 'agent' | 'agent and middleware' | 'SDK alone';

export interface ShopApp {
  readonly name: string;
  /** Writes the app's source into a new folder below `parent`, and returns that folder. */
  write(setup: Setup, parent: string): Promise<string>;
  /** The command that serves the app on port 8000, without the agent. */
  readonly command: string;
  /** The agent's `--health` option, and the command after it. */
  readonly behindAgent: string;
}

const sources = join(__dirname, 'apps');
const readSource = (name: string): string => readFileSync(join(sources, name), 'utf8');

const installScript = [
  'python3 -m venv venv',
  'venv/bin/pip install --quiet -r requirements.txt',
  'venv/bin/django-admin startproject shop',
].join('; ');

/** Returns a folder with the frameworks in `venv`, and Django's generated project in `shop`. */
export const installFrameworks = (): Promise<string> => install('startup-apps', installScript, sources);

/** Returns the guide's code block that begins with this comment. */
export function documented(comment: string): string {
  const blocks = Array.from(readGuide('docs/guides/startup-settings.md').matchAll(/^```\w+\n(.*?)^```$/gms));
  const [, block] = blocks.find(([, text]) => text?.startsWith(`# ${comment}\n`)) ?? [];
  if (block === undefined) throw new Error(`the guide has no code block for ${comment}`);
  return block.slice(block.indexOf('\n') + 1).trim();
}

function replaceLine(path: string, line: string, replacement: string): void {
  const text = readFileSync(path, 'utf8');
  if (!text.includes(line)) throw new Error(`${path} lacks the line ${line}`);
  writeFileSync(path, text.replace(line, replacement));
}

const importSdk = 'from config_guardian import connect\n';

export const django: ShopApp = {
  name: 'Django',
  command: 'gunicorn --bind 127.0.0.1:8000 --workers 2 shop.wsgi',
  behindAgent:
    "--health http://127.0.0.1:8000/admin/login/ -- sh -c 'python manage.py migrate --check && gunicorn --bind 127.0.0.1:8000 shop.wsgi'",
  async write(setup, parent) {
    const folder = mkdtempSync(join(parent, 'django-'));
    cpSync(join(await installFrameworks(), 'shop'), folder, { recursive: true });
    writeFileSync(join(folder, 'shop/urls.py'), readSource('django_urls.py'));
    const env =
      setup === 'SDK alone' ? documented('shop/settings.py, without the agent') : 'from os import environ as env';
    appendFileSync(join(folder, 'shop/settings.py'), `${env}\n${readSource('django_settings.py')}`);
    if (setup === 'agent') return folder;

    const middleware =
      setup === 'SDK alone'
        ? documented('shop/wsgi.py, without the agent')
        : `${importSdk}application = connect().wsgi(get_wsgi_application())`;
    replaceLine(join(folder, 'shop/wsgi.py'), 'application = get_wsgi_application()', middleware);
    return folder;
  },
};

export const fastApi: ShopApp = {
  name: 'FastAPI',
  command: 'uvicorn --port 8000 --no-access-log main:app',
  behindAgent: '--health http://127.0.0.1:8000/health -- uvicorn --port 8000 main:app',
  async write(setup, parent) {
    const folder = mkdtempSync(join(parent, 'fastapi-'));
    const main = join(folder, 'main.py');
    writeFileSync(main, readSource('main.py'));
    if (setup === 'agent and middleware') appendFileSync(main, `${importSdk}app.add_middleware(connect().asgi)\n`);
    if (setup === 'SDK alone') {
      const settings =
        'from config_guardian import connect\nconfig = connect()\nsettings = Settings(**config.get("env"))';
      replaceLine(main, 'settings = Settings()', settings);
      appendFileSync(main, 'app.add_middleware(config.asgi)\n');
    }
    return folder;
  },
};

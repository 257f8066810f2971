import { resolve } from 'node:path';
import { install } from '../../interop/tools/install';

/** Returns a folder with the current servers in `venv`, and earlier releases of two of them in `old`. */
export function installPythonServers(): Promise<string> {
  const steps = [
    'python3 -m venv venv',
    'venv/bin/pip install --quiet -r requirements.txt',
    'venv/bin/pip install --quiet --target old gunicorn==21.2.0 uvicorn==0.20.0',
  ];
  return install('counted-servers', steps.join('; '), resolve('test/support/cli/python-servers'));
}

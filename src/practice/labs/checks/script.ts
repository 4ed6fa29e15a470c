// The `script` check: a bash script that runs as root on a copy of the cluster, and passes if it exits with 0.
import { getOwn } from '#lib/json.ts';
import { waitForHost } from '../labCluster.ts';
import { hostField } from './host.ts';
import type { CheckKind, CheckSpec } from './kind.ts';

export interface ScriptCheckSpec extends CheckSpec {
  file: string;
  host?: string;
  timeout?: number;
}

/** Long enough for a script that runs `kubectl wait --timeout=120s` and then continues. */
const defaultTimeoutSeconds = 180;

export const isScriptCheck = (spec: CheckSpec): spec is ScriptCheckSpec => spec.kind === 'script';

export const script: CheckKind<ScriptCheckSpec> = {
  kind: 'script',
  description: 'A bash script that runs as root on a copy of the cluster and must exit with 0. Its output is shown.',
  fields: {
    file: { type: 'string', minLength: 1, description: 'The name of the script in files/' },
    host: { ...hostField, description: 'The host; defaults to the `login` host, or else base' },
    timeout: {
      type: 'integer',
      minimum: 1,
      maximum: 3600,
      description: `Seconds of simulated time after which the check fails (default ${defaultTimeoutSeconds})`,
    },
  },
  required: ['file'],
  run({ id, file, host, timeout = defaultTimeoutSeconds }, { world, files, onOutput }) {
    const copy = world.fork();
    if (host !== undefined) waitForHost(copy, host);
    const { status, output, givenUp } = copy.script(
      { name: file, text: getOwn(files, file) ?? '', host },
      timeout * 1000,
    );
    onOutput?.(id, output);
    if (status === 0) return [];
    const found =
      status === undefined ? (givenUp ?? `timed out after ${timeout} seconds`) : `exited with status ${status}`;
    return [{ expected: `${file} exits with status 0`, found: `${file} ${found}` }];
  },
};

// helm registry and helm push. Simulated registries are read-only, so every push is rejected.

import { parseYaml } from '#kubernetes/apimachinery/index.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { toJson } from '#lib/go/json.ts';
import type { Json } from '#lib/json.ts';
import { directoryOf } from '../../kubectl/kubeconfig/paths.ts';
import { atLeast, exactly, type HelmCall, type HelmCommand, type Program } from '../call.ts';
import { loadChartArchive, readFileBytes } from '../chart/chart.ts';
import { log } from '../log.ts';
import { fetchText } from '../repositories/http.ts';
import { isOciReference } from '../repositories/registry.ts';

/** Reads the stored registry credentials. */
function readRegistryConfig({ environment, settings }: HelmCall): Json {
  try {
    return parseYaml(environment.files.readFile(settings.registryConfig)) ?? {};
  } catch {
    return {};
  }
}

function saveRegistryConfig({ environment: { files }, settings }: HelmCall, config: Json): void {
  files.mkdir(directoryOf(settings.registryConfig));
  files.writeFile(settings.registryConfig, toJson(config, false, '\t'), 0o600);
}

function* promptLine({ print }: HelmCall, prompt: string, silent: boolean): Program<string> {
  print(prompt);
  const typed = yield { for: 'line', ...(silent ? { silent } : {}) };
  if (silent) print('\n');
  return typeof typed === 'string' ? typed.trim() : '';
}

function* readCredentials(call: HelmCall): Program<{ user: string; password: string }> {
  const { flags } = call;
  const user = flags.string('username');
  const password = flags.string('password');
  if (flags.bool('password-stdin'))
    return { user, password: String((yield { for: 'input' }) ?? '').replace(/\r?\n$/, '') };
  if (password) {
    log(call, 'WARN', 'using --password via the CLI is insecure. Use --password-stdin');
    return { user, password };
  }

  const name = user || (yield* promptLine(call, 'Username: ', false));
  const typed = yield* promptLine(call, name ? 'Password: ' : 'Token: ', true);
  if (!typed) throw new Error(name ? 'password required' : 'token required');

  return { user: name, password: typed };
}

const login: HelmCommand = {
  path: 'registry login',
  takes: atLeast(1),
  *run(call) {
    const [host = ''] = call.args;
    const { user, password } = yield* readCredentials(call);
    withErrorPrefix(`authenticating to ${JSON.stringify(host)}: `, () =>
      fetchText(call.environment, `https://${host.replace(/\/.*$/, '')}/v2/`),
    );
    const config = readRegistryConfig(call);
    saveRegistryConfig(call, {
      ...config,
      auths: { ...config.auths, [host]: { auth: Buffer.from(`${user}:${password}`).toString('base64') } },
    });
    call.print('Login Succeeded\n');
  },
};

const logout: HelmCommand = {
  path: 'registry logout',
  takes: exactly(1),
  run(call) {
    const [host = ''] = call.args;
    const { auths = {}, ...config } = readRegistryConfig(call);
    if (!auths[host]) throw new Error('not logged in');
    delete auths[host];
    saveRegistryConfig(call, { ...config, auths });
    call.print(`Removing login credentials for ${host}\n`);
  },
};

const push: HelmCommand = {
  path: 'push',
  takes: atLeast(2),
  run({ args, environment }) {
    const [path = '', remote = ''] = args;
    if (!isOciReference(remote)) throw new Error(`scheme prefix missing from remote (e.g. "oci://")`);
    const { metadata } = loadChartArchive(readFileBytes(environment.files, path));
    const [, host = '', name = ''] = /^oci:\/\/([^/]+)(.*)$/.exec(remote) ?? [];
    throw new Error(
      `failed to perform "Push" on destination: HEAD "https://${host}/v2${name}/${metadata.name}/blobs/": response status code 401: Unauthorized`,
    );
  },
};

export const registry: readonly HelmCommand[] = [login, logout, push];

// The environment of every test, and of every program that it starts. It is the same on every computer.
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { delimiter, dirname, join } from 'node:path';
import { stringify } from 'yaml';

/** All other variables are removed, including `KUBECONFIG`, `EDITOR`, proxies and the settings of cka-lab. */
const inherited = [
  // What programs need in order to start.
  /^(PATH|TMPDIR|TEMP|TMP|LD_LIBRARY_PATH|WINE.*)$/i,
  /^(PATHEXT|ComSpec|SystemRoot|SystemDrive|windir|PSModulePath|ProgramFiles.*)$/i,
  // Vitest, and the options of our tests.
  /^(VITEST.*|NODE_ENV|TEST(_.*)?|SHOW_OUTPUT|CKA_LAB_PRINT_FIGURES)$/,
  // The nightly run shifts the clock with faketime.
  /^(LD_PRELOAD|FAKETIME.*|DONT_FAKE_MONOTONIC)$/,
];

export const isInherited = (name: string): boolean => inherited.some((pattern) => pattern.test(name));

/** Call before the workers start, because Node.js reads the locale only once. */
export function replaceEnvironment(home: string): void {
  for (const name of Object.keys(process.env)) if (!isInherited(name)) delete process.env[name];
  // npm adds nonexistent directories to the PATH, which kubectl would warn about.
  const directories = (process.env.PATH ?? '').split(delimiter).filter((directory) => existsSync(directory));
  Object.assign(process.env, {
    HOME: home,
    // The `node` of a version manager is often a script that needs the real home.
    PATH: [dirname(process.execPath), ...directories].join(delimiter),
    TZ: 'UTC',
    LANG: process.platform === 'darwin' ? 'en_US.UTF-8' : 'C.UTF-8',
    TERM: 'xterm-256color',
    npm_config_update_notifier: 'false',
    ...(process.platform === 'win32'
      ? { USERPROFILE: home, APPDATA: home, LOCALAPPDATA: home }
      : { SHELL: '/bin/bash' }),
  });
}

/**
 * Starts a server that responds to everything with 404, and makes it the cluster of the home directory. Without a
 * kubeconfig, a real kubectl would contact localhost:8080, and Google Cloud's does so even for `version --client`.
 */
export async function serveEmptyCluster(home: string): Promise<Server> {
  const server = createServer((_, response) => response.writeHead(404, { connection: 'close' }).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const kubeconfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'empty', cluster: { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } }],
    contexts: [{ name: 'empty', context: { cluster: 'empty' } }],
    'current-context': 'empty',
  };
  mkdirSync(join(home, '.kube'));
  writeFileSync(join(home, '.kube', 'config'), stringify(kubeconfig), { mode: 0o600 });
  return server;
}

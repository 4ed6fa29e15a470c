// Test harness that runs kubectl against an API server without controllers and captures the output.

import { run } from '#clients/kubectl/index.ts';
import { ApiServer, type ApiServerDeps } from '#kubernetes/apiserver/index.ts';
import type { ApiRequest, Transport } from '#kubernetes/client/index.ts';
import { Etcd, emptyEtcd } from '#kubernetes/etcd/index.ts';
import type { Wait } from '#lib/sim/index.ts';
import { currentRelease } from '#releases/index.ts';

const kubeconfig = `apiVersion: v1
kind: Config
current-context: lab
clusters: [{name: lab, cluster: {server: "https://lab:6443"}}]
contexts: [{name: lab, context: {cluster: lab, user: admin}}]
users: [{name: admin, user: {token: t}}]
`;

const credential = { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] } as const;

export interface KubectlHarness {
  now: number;
  /** Runs a command and returns stdout, then stderr prefixed with `2> `, then the exit status. */
  type(line: string | readonly string[], onWait?: (wait: Wait) => boolean): string;
  send(method: ApiRequest['method'], path: string, body?: unknown): void;
}

function missing(operation: string, path: string): Error {
  return Object.assign(new Error(`${operation} ${path}: no such file or directory`), { code: 'ENOENT' });
}

export function createKubectlHarness(
  start: string,
  files: Readonly<Record<string, string>> = {},
  env: Readonly<Record<string, string>> = {},
): KubectlHarness {
  const etcd = new Etcd(emptyEtcd());
  const all: Record<string, string> = { ...files, '/kubeconfig': kubeconfig };
  const lab: KubectlHarness = { now: Date.parse(start), type, send };
  const options: Partial<ApiServerDeps> = {
    seed: 'test',
    now: () => lab.now,
    flags: () => ({
      version: currentRelease.build.gitVersion,
      release: currentRelease,
      authorizationModes: ['AlwaysAllow'],
      admission: { enabled: [], disabled: [] },
      serviceCIDR: '10.96.0.0/12',
      nodePorts: { first: 30000, last: 32767 },
      tolerationSeconds: { notReady: 300, unreachable: 300 },
      anonymousAuth: true,
      tokens: undefined,
      bootstrapTokens: false,
      runtimeConfig: {},
      featureGates: {},
      eventTTL: 3600,
      encryption: undefined,
      audit: undefined,
    }),
    isHealthy: () => true,
    renewedEvery: () => undefined,
  };
  const server = new ApiServer(etcd, { generated: {} }, options as ApiServerDeps);
  const transport: Transport = {
    request: (request) => server.request({ ...request, credential }),
    poll: (cursor) => server.poll({ ...cursor, request: { ...cursor.request, credential } }),
  };

  function send(method: ApiRequest['method'], path: string, body?: unknown): void {
    const { code, body: answer } = transport.request({
      method,
      path,
      credential,
      ...(body === undefined ? {} : { body }),
      headers: { contentType: method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' },
    });
    if (code >= 400) throw new Error(`${method} ${path}: ${answer.message}`);
  }

  function read(path: string): string {
    const text = all[path];
    if (text === undefined) throw missing('open', path);
    return text;
  }

  function stat(path: string): { directory: boolean; size: number; mode: number } {
    if (all[path] === undefined) throw missing('stat', path);
    return { directory: false, size: all[path].length, mode: 0o644 };
  }

  function type(line: string | readonly string[], onWait: (wait: Wait) => boolean = () => false): string {
    let out = '';
    let err = '';
    const program = run(typeof line === 'string' ? line.split(' ') : line, {
      stdout: (text) => {
        out += text;
      },
      stderr: (text) => {
        err += text;
      },
      files: {
        readFile: read,
        stat,
        readDir: () => [],
        writeFile(path, text) {
          all[path] = text;
        },
        mkdir: () => {},
        remove: () => {},
      },
      env: { KUBECONFIG: '/kubeconfig', ...env },
      cwd: '/',
      home: '/',
      user: 'test',
      version: currentRelease.kubectlBuild.gitVersion,
      terminal: false,
      connect: () => transport,
      now: () => lab.now,
    });
    let step = program.next();
    while (!step.done && onWait(step.value)) step = program.next();
    const status = step.done && step.value !== 0 ? `=> ${step.value}\n` : '';
    return out + err.replace(/^(?=.*\n)/gm, '2> ') + status;
  }

  return lab;
}

// The cluster under fuzzing, and the invariants that must hold for any input.

import { adminKubeconfig, connectToApiServer } from '#app/cluster/index.ts';
import type { KubectlFileSystem } from '#clients/kubectl/index.ts';
import { run } from '#clients/kubectl/index.ts';
import { Cluster } from '#cluster/index.ts';
import type { ApiRequest, Transport } from '#kubernetes/client/index.ts';
import { EndlessWait, generousLimits, runToCompletion } from '#practice/terminal/scripts/driver.ts';

const createdAt = Date.parse('2026-03-02T10:00:00Z');
/** The cluster is reset after this many commands, so that it does not grow with the number of runs. */
const lifetime = 100;

const seedManifests = `apiVersion: v1
kind: ConfigMap
metadata: {name: app, labels: {app: web}}
data: {a: "1", b: two}
---
apiVersion: v1
kind: Service
metadata: {name: web, labels: {app: web}}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: nginx, ports: [{containerPort: 80}], env: [{name: A, value: "1"}]}]
`;

let initialState: string | undefined;

function newCluster(): Cluster {
  if (initialState === undefined) {
    const cluster = new Cluster(Cluster.create({ profile: 'plain', now: createdAt }));
    cluster.advance(createdAt + 60_000);
    const subject = new FuzzTarget(cluster);
    const made = subject.kubectl(['create', '-f', '-'], seedManifests);
    if (made.status !== 0) throw new Error(made.stderr);
    cluster.advance(cluster.now + 30_000);
    initialState = JSON.stringify(cluster.state);
  }
  return new Cluster(JSON.parse(initialState));
}

export interface FuzzCommandResult {
  stdout: string;
  stderr: string;
  status: number;
  /** Whether the command would have waited forever. */
  endless: boolean;
}

const missing = (path: string): Error =>
  Object.assign(new Error(`open ${path}: no such file or directory`), { code: 'ENOENT' });

/** In-memory files that last for one command. */
class MemoryFiles implements KubectlFileSystem {
  private readonly texts: Map<string, string>;
  constructor(kubeconfig: string, document: string) {
    this.texts = new Map([
      ['/home/.kube/config', kubeconfig],
      ['f.yaml', document],
    ]);
  }
  readFile(path: string): string {
    const text = this.texts.get(path);
    if (text === undefined) throw missing(path);
    return text;
  }
  writeFile(path: string, text: string): void {
    this.texts.set(path, text);
  }
  readDir(path: string): string[] {
    throw missing(path);
  }
  stat(path: string) {
    const text = this.texts.get(path);
    if (text === undefined)
      throw Object.assign(new Error(`stat ${path}: no such file or directory`), { code: 'ENOENT' });
    return { directory: false, size: text.length, mode: 0o644 };
  }
  mkdir(): void {}
  remove(path: string): void {
    this.texts.delete(path);
  }
}

/**
 * Errors for which the real API server also returns 500: applied objects that do not match the kind's fields, and
 * unsupported strategic merge patches.
 */
const expectedInternalErrors =
  /^(?:failed to create typed patch object|unknown patch type|list element types are not identical|merging lists cannot yet|cannot merge lists without|The order in patch list)|does not contain declared merge key/;

export class FuzzTarget {
  private done = 0;
  private written = false;

  constructor(private cluster = newCluster()) {}

  /**
   * A fingerprint of the state that errors must not change. It omits `writes`, which also records rejected requests.
   */
  private get print(): string {
    const { etcd, server, sim } = this.cluster.state;
    return JSON.stringify([etcd.revision, { ...server, writes: [] }, sim]);
  }

  private renew(): void {
    if (++this.done % lifetime === 0) this.cluster = newCluster();
  }

  /**
   * Runs one command. Throws if the command throws, fails without output, or fails and changes the cluster without a
   * successful write.
   */
  kubectl(argv: readonly string[], input = ''): FuzzCommandResult {
    this.renew();
    const before = this.print;
    const outcome = this.run(argv, input);
    if (outcome.status !== 0 && !outcome.endless && outcome.stderr === '' && outcome.stdout === '')
      throw new Error('failed without a word');
    if (
      /^\s+at .*:\d+:\d+\)?$/m.test(outcome.stderr) ||
      /\[object Object\]|"undefined"|Cannot read prop|is not (a function|iterable)/.test(outcome.stderr)
    )
      throw new Error(`not a sentence of kubectl's: ${outcome.stderr}`);
    if (
      outcome.status !== 0 &&
      !this.written &&
      JSON.parse(before)[2].now === this.cluster.now &&
      this.print !== before
    )
      throw new Error(`changed the cluster: ${outcome.stderr}`);
    return outcome;
  }

  /** Sends one request. Throws if the server throws, or if a failed request changed the cluster. */
  request(request: Omit<ApiRequest, 'credential'>): { code: number; body: unknown } {
    this.renew();
    const before = this.print;
    const answer = (this.cluster.transport as Transport).request({
      ...request,
      credential: { kind: 'component', user: 'admin', groups: ['system:masters'] },
    });
    const { kind, message } = (answer.body ?? {}) as { kind?: string; message?: string };
    if (answer.code >= 400 && (kind !== 'Status' || !message)) throw new Error(`${answer.code} without a Status`);
    if (answer.code === 500 && !expectedInternalErrors.test(message ?? '')) throw new Error(`500: ${message}`);
    if (answer.code >= 400 && this.print !== before) throw new Error(`changed the cluster: ${message}`);
    return answer;
  }

  private run(argv: readonly string[], input: string): FuzzCommandResult {
    const { cluster } = this;
    const outcome: FuzzCommandResult = { stdout: '', stderr: '', status: 0, endless: false };
    this.written = false;
    const noting = (transport: Transport | undefined): Transport | undefined =>
      transport && {
        poll: (cursor) => transport.poll(cursor),
        request: (request) => {
          const answer = transport.request(request);
          if (request.method !== 'GET' && answer.code < 400) this.written = true;
          return answer;
        },
      };
    const environment = {
      stdout: (text: string) => {
        outcome.stdout += text;
      },
      stderr: (text: string) => {
        outcome.stderr += text;
      },
      files: new MemoryFiles(adminKubeconfig(cluster.state), input),
      env: { HOME: '/home' },
      cwd: '/home',
      home: '/home',
      user: 'anna',
      terminal: false,
      connect: (origin: string) => noting(connectToApiServer(cluster, origin)),
      now: () => cluster.now,
    };
    const edge = {
      edit: ({ text }: { text: string }) => ({ text, path: '' }),
      input: () => input,
      line: () => undefined,
      listen: () => ({ port: 0, error: 'bind: operation not permitted' }),
    };
    try {
      outcome.status = runToCompletion(run(argv, environment), cluster, edge, generousLimits);
    } catch (error) {
      if (!(error instanceof EndlessWait)) throw error;
      Object.assign(outcome, { status: 1, endless: true });
    }
    return outcome;
  }
}

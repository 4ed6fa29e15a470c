// Serves a new cluster over HTTPS on a free port, with low-level request helpers.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingHttpHeaders } from 'node:http';
import { type RequestOptions, request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { buildLocalKubeconfig, type ClusterLeaseHolder, type HttpsServerHandle, serveHttps } from '#app/serve/index.ts';
import { Cluster, type ClusterOptions } from '#cluster/index.ts';
import type { Json } from '#lib/json.ts';
import { currentRelease } from '#releases/index.ts';

/** Returns an exclusive lease on a cluster whose clock follows the wall clock. */
export function createClusterHolder(cluster: Cluster): ClusterLeaseHolder & { changed(): void } {
  const start = { wall: Date.now(), now: cluster.now };
  const due = (): number => start.now + Date.now() - start.wall;
  let isStale = false;
  const resume = (): void => {
    isStale = false;
    cluster.advance(due());
  };
  // Simulates a write by another command.
  const changed = (): void => {
    isStale = true;
  };
  return { cluster, due, resume, changed, suspend: () => {}, abandon: () => {}, isStale: () => isStale };
}

export interface TestServerResponse {
  code: number;
  headers: IncomingHttpHeaders;
  text: string;
}

export interface TestServerRequestOptions extends RequestOptions {
  body?: string | Uint8Array;
  /** Omits the administrator's client certificate. */
  anonymous?: boolean;
}

export class TestApiServer {
  private constructor(
    readonly cluster: Cluster,
    readonly holder: ReturnType<typeof createClusterHolder>,
    readonly served: HttpsServerHandle,
    readonly folder: string,
  ) {}

  static async start(profile: ClusterOptions['profile'] = 'plain'): Promise<TestApiServer> {
    const cluster = new Cluster(Cluster.create({ profile, release: currentRelease, now: Date.now() }));
    cluster.advance(cluster.now + 5000);
    const holder = createClusterHolder(cluster);
    return new TestApiServer(
      cluster,
      holder,
      await serveHttps(holder, 0),
      mkdtempSync(join(tmpdir(), 'cka-lab-serve-')),
    );
  }

  async stop(): Promise<void> {
    await this.served.close();
    rmSync(this.folder, { recursive: true });
  }

  get port(): number {
    return this.served.port;
  }

  get kubeconfig(): string {
    const conf = this.cluster.state.hosts[0]?.files['/etc/kubernetes/admin.conf']?.text ?? '';
    return buildLocalKubeconfig(conf, this.port, this.served.secretName);
  }

  /** Writes the administrator's kubeconfig to a file and returns its path. */
  kubeconfigFile(): string {
    const file = join(this.folder, 'kubeconfig');
    writeFileSync(file, this.kubeconfig);
    return file;
  }

  get tls() {
    const { ca, files } = this.cluster.state.pki;
    return {
      ca,
      ...(this.served.secretName && { servername: this.served.secretName }),
      cert: files['/etc/kubernetes/admin.conf.crt'] as string,
      key: files['/etc/kubernetes/admin.conf.key'] as string,
    };
  }

  ask(
    method: string,
    path: string,
    { body, anonymous, headers, ...options }: TestServerRequestOptions = {},
  ): Promise<TestServerResponse> {
    const { cert, key, ...trust } = this.tls;
    const typed =
      body !== undefined && !(headers && 'Content-Type' in headers) ? { 'Content-Type': 'application/json' } : {};
    return new Promise((resolve, reject) => {
      const asked = request(
        {
          host: '127.0.0.1',
          port: this.port,
          method,
          path,
          ...trust,
          agent: false,
          ...(anonymous ? {} : { cert, key }),
          headers: { ...typed, ...headers } as Record<string, string>,
          ...options,
        },
        (answer) => {
          const parts: Buffer[] = [];
          answer.on('data', (part: Buffer) => parts.push(part));
          answer.on('end', () =>
            resolve({
              code: answer.statusCode ?? 0,
              headers: answer.headers,
              text: Buffer.concat(parts).toString('latin1'),
            }),
          );
          answer.on('error', reject);
        },
      );
      asked.on('error', reject);
      asked.end(body);
    });
  }

  async json(method: string, path: string, options?: TestServerRequestOptions): Promise<Json> {
    return JSON.parse((await this.ask(method, path, options)).text);
  }

  post = (path: string, object: Json): Promise<Json> => this.json('POST', path, { body: JSON.stringify(object) });

  /** Writes raw bytes and returns all data received until the server closes the connection. */
  raw(text: string, end = true): Promise<string> {
    return new Promise((resolve) => {
      let answer = '';
      const socket = connect({ host: '127.0.0.1', port: this.port, rejectUnauthorized: false, ...this.tls }, () => {
        socket.write(text);
        if (end) setTimeout(() => socket.end(), 300);
      });
      socket.on('data', (part) => {
        answer += part.toString('latin1');
      });
      socket.on('error', () => resolve(answer));
      socket.on('close', () => resolve(answer));
    });
  }

  /** Starts a watch and collects its events until `stop` is called. */
  watch(path: string, headers: Record<string, string> = {}): { events: Json[]; ended: Promise<void>; stop(): void } {
    const events: Json[] = [];
    let rest = '';
    const asked = request(
      { host: '127.0.0.1', port: this.port, path, agent: false, headers, ...this.tls },
      (answer) => {
        answer.on('data', (part: Buffer) => {
          const lines = `${rest}${part.toString('utf8')}`.split('\n');
          rest = lines.pop() as string;
          events.push(...lines.map((line) => JSON.parse(line)));
        });
        answer.on('error', () => {});
      },
    );
    asked.on('error', () => {});
    const ended = new Promise<void>((resolve) => {
      asked.on('close', () => resolve());
    });
    asked.end();
    return { events, ended, stop: () => asked.destroy() };
  }
}

export const podOf = (name: string): Json => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name } },
  spec: { containers: [{ name: 'main', image: 'nginx' }] },
});

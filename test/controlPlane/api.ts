// The few API calls that the comparison and the replay make, on the simulator or on a real API server.
import { execFileSync } from 'node:child_process';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { findBuiltInByName } from '#kubernetes/apis/resources.ts';
import type { Json } from '#lib/json.ts';
import type { LabCluster } from '#practice/labs/labCluster.ts';

export interface ClusterApi {
  list(resource: string, namespace?: string): Promise<KubeObject[]>;
  create(resource: string, object: Json): Promise<KubeObject>;
  /** Applies a merge patch. */
  patch(resource: string, object: KubeObject, patch: Json, subresource?: string): Promise<void>;
  /** Deletes without a grace period. */
  delete(resource: string, object: KubeObject): Promise<void>;
  /** Lets the controllers work for a moment. */
  pause(): Promise<void>;
}

export const simulatedApi = (world: LabCluster): ClusterApi => ({
  list: async (resource, namespace) => world.client.list(resource, { namespace }),
  create: async (resource, object) => world.client.create(resource, object),
  async patch(resource, { metadata }, patch) {
    world.client.patch(resource, metadata.name, metadata.namespace, patch, { type: 'merge' });
  },
  delete: async (resource, { metadata }) =>
    world.client.delete(resource, metadata.name, metadata.namespace, { gracePeriodSeconds: 0 }),
  pause: async () => world.advance(world.now + 2000),
});

export function readSetting(name: 'DIRECTORY' | 'ETCD'): string {
  const value = process.env[`CONTROL_PLANE_${name}`];
  if (!value) throw new Error('Run this program with `npm run control-plane`, which starts the control plane.');
  return value;
}

export function pathOf(name: string, namespace?: string): string {
  const definition = findBuiltInByName(name);
  if (!definition) throw new Error(`${name} is not a built-in resource`);
  const { group, version, resource } = definition;
  return `${group ? `/apis/${group}` : '/api'}/${version}${namespace ? `/namespaces/${namespace}` : ''}/${resource}`;
}

export class StatusError extends Error {
  constructor(
    readonly code: number,
    message: string,
  ) {
    super(message);
  }
}

const requestTimeoutMs = 30_000;

export class RealApi implements ClusterApi {
  /** The server's address and CA, which tell clusters apart even while they are down. */
  readonly identity: string;
  private readonly agent: Agent;
  private readonly server: string;
  private readonly token: string | undefined;

  /** The kubeconfig's current context must have a token or a client certificate. */
  constructor(kubeconfig: string) {
    const view = ['--kubeconfig', kubeconfig, 'config', 'view', '--minify', '--flatten', '-o', 'json'];
    const { clusters, users } = JSON.parse(execFileSync('kubectl', view, { encoding: 'utf8', stdio: 'pipe' }));
    const { cluster } = clusters[0];
    const { user } = users[0];
    const decode = (data?: string): string | undefined => data && atob(data);
    this.identity = `${cluster.server} ${cluster['certificate-authority-data']}`;
    this.server = cluster.server;
    this.token = user.token;
    this.agent = new Agent({
      keepAlive: true,
      ca: decode(cluster['certificate-authority-data']),
      cert: decode(user['client-certificate-data']),
      key: decode(user['client-key-data']),
    });
  }

  send(method: string, path: string, body?: Json): Promise<Json> {
    const payload = body === undefined ? '' : JSON.stringify(body);
    const headers = {
      ...(this.token && { authorization: `Bearer ${this.token}` }),
      'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
      'content-length': Buffer.byteLength(payload),
    };
    const options = { method, headers, agent: this.agent, signal: AbortSignal.timeout(requestTimeoutMs) };
    return new Promise<IncomingMessage>((resolve, reject) => {
      request(`${this.server}${path}`, options, resolve).on('error', reject).end(payload);
    }).then(async (response) => {
      const parsed = JSON.parse(Buffer.concat(await response.toArray()).toString());
      const { statusCode = 500 } = response;
      if (statusCode >= 300) throw new StatusError(statusCode, parsed.message);
      return parsed;
    });
  }

  async list(resource: string, namespace?: string): Promise<KubeObject[]> {
    return (await this.send('GET', pathOf(resource, namespace))).items;
  }

  create(resource: string, object: Json): Promise<KubeObject> {
    return this.send('POST', pathOf(resource, object.metadata.namespace), object);
  }

  async patch(resource: string, { metadata }: KubeObject, patch: Json, subresource?: string): Promise<void> {
    await this.send(
      'PATCH',
      `${pathOf(resource, metadata.namespace)}/${metadata.name}${subresource ? `/${subresource}` : ''}`,
      patch,
    );
  }

  async delete(resource: string, { metadata }: KubeObject): Promise<void> {
    await this.send('DELETE', `${pathOf(resource, metadata.namespace)}/${metadata.name}`, { gracePeriodSeconds: 0 });
  }

  pause(): Promise<void> {
    return sleep(40);
  }
}

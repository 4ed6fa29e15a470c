// Stores each release revision in a Secret, or in a ConfigMap if HELM_DRIVER selects that driver.

import { ApiError, isNotFound, isReason } from '#kubernetes/apimachinery/index.ts';
import { toError, tryOr } from '#lib/errors.ts';
import { getOwn, type Json } from '#lib/json.ts';
import type { HelmKubeClient } from '../kube/client.ts';
import { decodeRelease, encodeRelease, type HelmRelease, sortNewestFirst } from './release.ts';

export class ReleaseNotFound extends Error {
  constructor() {
    super('release: not found');
  }
}

export class NoDeployedReleases extends Error {
  constructor(name: string) {
    super(`${JSON.stringify(name)} has no deployed releases`);
  }
}

/** Labels reserved by Helm. */
export const systemLabels: readonly string[] = ['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt'];

interface StorageDriver {
  kind: 'Secret' | 'ConfigMap';
  resource: string;
  textOf(object: Json): string;
  fieldsOf(text: string): Json;
}

const secrets: StorageDriver = {
  kind: 'Secret',
  resource: 'secrets',
  textOf: ({ data }) => Buffer.from(data?.release ?? '', 'base64').toString('latin1'),
  fieldsOf: (text) => ({
    type: 'helm.sh/release.v1',
    data: { release: Buffer.from(text, 'latin1').toString('base64') },
  }),
};

const configMaps: StorageDriver = {
  kind: 'ConfigMap',
  resource: 'configmaps',
  textOf: ({ data }) => data?.release ?? '',
  fieldsOf: (text) => ({ data: { release: text } }),
};

/** Storage drivers, keyed by the value of HELM_DRIVER. */
const drivers: Readonly<Record<string, StorageDriver>> = {
  '': secrets,
  secret: secrets,
  secrets,
  configmap: configMaps,
  configmaps: configMaps,
};

const keyOf = (name: string, version: number): string => `sh.helm.release.v1.${name}.v${version}`;

/** Runs `work` and prefixes the message of an API error with the driver's context. */
function withErrorPrefix<Result>(prefix: string, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (error instanceof ApiError) throw Object.assign(new Error(`${prefix}: ${error.message}`), { cause: error });
    throw error;
  }
}

export class ReleaseStorage {
  private readonly driver: StorageDriver;
  /** The maximum number of revisions kept per release. 0 keeps all. */
  maxHistory = 0;

  constructor(
    private readonly cluster: HelmKubeClient,
    /** An empty string selects all namespaces. */
    private readonly namespace = cluster.namespace,
  ) {
    const name = cluster.environment.env.HELM_DRIVER ?? '';
    const driver = getOwn(drivers, name);
    if (!driver) throw new Error(`unknown driver ${JSON.stringify(name)}`);
    this.driver = driver;
  }

  private path(name = ''): string {
    return `/api/v1${this.namespace && `/namespaces/${this.namespace}`}/${this.driver.resource}${name ? `/${name}` : ''}`;
  }

  private select(labelSelector: string): HelmRelease[] {
    const list = this.cluster.factory.request('GET', this.path(), { query: { labelSelector } });
    return list.items.flatMap((item: Json) =>
      tryOr(() => [decodeRelease(this.driver.textOf(item), item.metadata.labels ?? {})], []),
    );
  }

  /** Returns every revision of every release. */
  list(): HelmRelease[] {
    return withErrorPrefix('list: failed to list', () => this.select('owner=helm'));
  }

  private query(labels: string): HelmRelease[] {
    return withErrorPrefix('query: failed to query with labels', () => this.select(labels));
  }

  /** Returns all revisions of a release. Throws if there are none. */
  history(name: string): HelmRelease[] {
    const found = this.query(`name=${name},owner=helm`);
    if (found.length === 0) throw new ReleaseNotFound();
    return found;
  }

  last(name: string): HelmRelease {
    return sortNewestFirst(this.history(name))[0] as HelmRelease;
  }

  /**
   * Returns the revisions with status `deployed`, newest first. There is more than one only after an interrupted
   * operation.
   */
  deployed(name: string): HelmRelease[] {
    return sortNewestFirst(this.query(`name=${name},owner=helm,status=deployed`));
  }

  get(name: string, version: number): HelmRelease {
    const key = keyOf(name, version);
    try {
      const object = this.cluster.factory.request('GET', this.path(key));
      const labels = Object.entries<string>(object.metadata.labels ?? {}).filter(
        ([label]) => !systemLabels.includes(label),
      );
      return decodeRelease(this.driver.textOf(object), Object.fromEntries(labels));
    } catch (error) {
      if (isNotFound(error)) throw new ReleaseNotFound();
      throw error instanceof ApiError
        ? new Error(`get: failed to get ${JSON.stringify(key)}: ${error.message}`)
        : error;
    }
  }

  /** Returns the given revision, or the latest if `version` is 0. */
  find(name: string, version = 0): HelmRelease {
    return version > 0 ? this.get(name, version) : this.last(name);
  }

  private objectOf(release: HelmRelease, stamp: 'createdAt' | 'modifiedAt'): Json {
    const { name, version, info } = release;
    const seconds = String(Math.floor(this.cluster.environment.now() / 1000));
    const labels = {
      [stamp]: seconds,
      ...release.labels,
      name,
      owner: 'helm',
      status: info.status,
      version: String(version),
    };
    return {
      apiVersion: 'v1',
      kind: this.driver.kind,
      metadata: { name: keyOf(name, version), labels },
      ...this.driver.fieldsOf(encodeRelease(release)),
    };
  }

  create(release: HelmRelease): void {
    if (this.maxHistory > 0) this.makeRoom(release.name);
    try {
      withErrorPrefix('create: failed to create', () =>
        this.cluster.factory.request('POST', this.path(), {
          body: this.objectOf(release, 'createdAt'),
          query: { fieldManager: 'helm' },
        }),
      );
    } catch (error) {
      throw isReason(toError(error).cause, 'AlreadyExists') ? new Error('release: already exists') : error;
    }
  }

  update(release: HelmRelease): void {
    const object = this.objectOf(release, 'modifiedAt');
    withErrorPrefix('update: failed to update', () =>
      this.cluster.factory.request('PUT', this.path(object.metadata.name), {
        body: object,
        query: { fieldManager: 'helm' },
      }),
    );
  }

  delete({ name, version }: HelmRelease): void {
    this.cluster.factory.request('DELETE', this.path(keyOf(name, version)));
  }

  /** Deletes the oldest revisions so that a new one fits within `maxHistory`. The deployed revision is always kept. */
  private makeRoom(name: string): void {
    const found = this.query(`name=${name},owner=helm`);
    const [deployed] = this.deployed(name);
    const old = sortNewestFirst(found)
      .reverse()
      .filter(({ version }) => version !== deployed?.version);
    for (const release of old.slice(0, Math.max(0, found.length - (this.maxHistory - 1)))) this.delete(release);
  }
}

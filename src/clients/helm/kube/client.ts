// The Kubernetes client used by Helm's commands. Mirrors `Client` in Helm's pkg/kube.

import { ignoreNotFound } from '#kubernetes/apimachinery/index.ts';
import type { PropagationPolicy } from '#kubernetes/client/index.ts';
import { type PatchType, patchContentTypes } from '#kubernetes/client/patchTypes.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { rawErrorMessageOf } from '../../kubectl/errors.ts';
import { buildResourcePath } from '../../kubectl/factory.ts';
import type { KubectlFactory } from '../../kubectl/factoryTypes.ts';
import { VisitorResult } from '../../kubectl/resources/result.ts';
import { textSource } from '../../kubectl/resources/sources.ts';
import type { ResourceBuilderOptions, ResourceInfo } from '../../kubectl/resources/types.ts';
import type { HelmCall, KubectlEnvironment } from '../call.ts';
import { createKubectlFactory } from './factory.ts';

export type { ResourceInfo } from '../../kubectl/resources/types.ts';

/** The field manager name that Helm sends to the API server. */
export const helmFieldManager = 'helm';

/** Formats the group, version and kind, such as `apps/v1, Kind=Deployment`. */
export const formatGroupVersionKind = ({ mapping: { group, version, kind } }: Pick<ResourceInfo, 'mapping'>): string =>
  `${group}/${version}, Kind=${kind}`;

/** Whether both refer to the same object, ignoring the API version. */
export const isSameResource = (a: ResourceInfo, b: ResourceInfo): boolean =>
  a.name === b.name &&
  a.namespace === b.namespace &&
  a.mapping.group === b.mapping.group &&
  a.mapping.kind === b.mapping.kind;

const pathOfInfo = ({ mapping, namespace, name }: ResourceInfo): string =>
  buildResourcePath(mapping, namespace || undefined, name);

const buildOptions: ResourceBuilderOptions = { flatten: true, continueOnError: true, validate: false };

export class HelmKubeClient {
  readonly factory: KubectlFactory;
  readonly environment: KubectlEnvironment;

  constructor({ flags, environment }: Pick<HelmCall, 'flags' | 'environment'>) {
    this.factory = createKubectlFactory(flags, environment);
    this.environment = environment;
  }

  get namespace(): string {
    return this.factory.namespace().namespace;
  }

  /** Throws if the API server is unreachable. */
  version(): Json {
    return this.factory.request('GET', '/version', { query: { timeout: '32s' } });
  }

  /**
   * Parses a manifest into objects and maps each to its API resource. Throws if the cluster does not serve one of the
   * kinds.
   */
  build(manifest: string, namespace = this.namespace): ResourceInfo[] {
    const context = { factory: this.factory, environment: this.environment };
    const result = new VisitorResult(context, buildOptions, {
      sources: [textSource(context, buildOptions, manifest, '')],
      fromFiles: true,
      namespace,
      enforceNamespace: false,
      singleItemImplied: false,
    });
    const { infos, error } = result.gather();
    if (error) throw new Error(rawErrorMessageOf(error));
    return infos;
  }

  /** Returns the live object, or undefined if it does not exist. */
  find(info: ResourceInfo, accept: 'json' | 'table' = 'json'): Json | undefined {
    return ignoreNotFound(() =>
      this.factory.request(
        'GET',
        pathOfInfo(info),
        accept === 'table' ? { query: { includeObject: 'Object' }, headers: { accept } } : {},
      ),
    );
  }

  create(info: ResourceInfo): Json {
    return this.factory.request('POST', buildResourcePath(info.mapping, info.namespace || undefined), {
      body: info.object,
      query: { fieldManager: helmFieldManager },
    });
  }

  replace(info: ResourceInfo, object: Json): Json {
    return this.factory.request('PUT', pathOfInfo(info), {
      body: object,
      query: { fieldManager: helmFieldManager, fieldValidation: 'Strict' },
    });
  }

  patch(info: ResourceInfo, type: PatchType, body: Json, query: Record<string, string> = {}): Json {
    return this.factory.request('PATCH', pathOfInfo(info), {
      body,
      query: { fieldManager: helmFieldManager, ...query },
      headers: { contentType: patchContentTypes[type] },
    });
  }

  delete(info: ResourceInfo, propagationPolicy: PropagationPolicy = 'Background'): void {
    this.factory.request('DELETE', pathOfInfo(info), {
      body: { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy },
      query: { fieldManager: helmFieldManager },
    });
  }

  /** Lists the Pods in a namespace that match the label selector. */
  pods(namespace: string, labelSelector: string, accept: 'json' | 'table' = 'json'): Json {
    const query = { labelSelector, ...(accept === 'table' ? { includeObject: 'Object' } : {}) };
    return this.factory.request('GET', `/api/v1/namespaces/${namespace}/pods`, { query, headers: { accept } });
  }

  log(namespace: string, pod: string, container = ''): string {
    return this.factory.request(
      'GET',
      `/api/v1/namespaces/${namespace}/pods/${pod}/log`,
      container ? { query: { container } } : {},
    );
  }
}

/** Returns a copy of the object with Helm's ownership label and annotations. */
export function withOwnershipMetadata(info: ResourceInfo, release: { name: string; namespace: string }): ResourceInfo {
  const object = deepCopy(info.object);
  object.metadata.labels = { ...object.metadata.labels, 'app.kubernetes.io/managed-by': 'Helm' };
  object.metadata.annotations = {
    ...object.metadata.annotations,
    'meta.helm.sh/release-name': release.name,
    'meta.helm.sh/release-namespace': release.namespace,
  };
  return { ...info, object };
}

// Implements the Client interface with kubectl's requests, for describers and other code that reads objects by resource
// name.

import type { KubeList } from '#kubernetes/apimachinery/object.ts';
import { ignoreNotFound } from '#kubernetes/apimachinery/status.ts';
import type { ObjectFor, ObjectOf, ResourceName } from '#kubernetes/apis/types.ts';
import type { ApiRequest, Client, ClientDeleteOptions, ListOptions, PatchOptions } from '#kubernetes/client/index.ts';
import { patchContentTypes } from '#kubernetes/client/patchTypes.ts';
import { deepCopy, deepEqual, type Json } from '#lib/json.ts';
import { buildResourcePath, type RestMapping } from './discovery/mapping.ts';
import type { KubectlFactory } from './factoryTypes.ts';

export const createKubectlClient = (factory: KubectlFactory): Client => new KubectlClient(factory);

class KubectlClient implements Client {
  constructor(private readonly factory: KubectlFactory) {}

  private mapping(resource: string): RestMapping {
    return this.factory.mapper().forArgument(resource, { typed: true });
  }

  private send<T>(method: ApiRequest['method'], path: string, body?: Json, query?: Record<string, string>): T {
    return this.factory.request(method, path, {
      ...(body === undefined ? {} : { body }),
      ...(query ? { query } : {}),
    }) as T;
  }

  get<R extends string>(resource: ResourceName<R>, name: string, namespace?: string): ObjectOf<R> {
    return this.send('GET', buildResourcePath(this.mapping(resource), namespace, name));
  }

  find<R extends string>(resource: ResourceName<R>, name: string, namespace?: string): ObjectOf<R> | undefined {
    return ignoreNotFound(() => this.get<R>(resource, name, namespace));
  }

  list<R extends string>(resource: ResourceName<R>, options: ListOptions = {}): ObjectOf<R>[] {
    return this.listWithMeta<R>(resource, options).items;
  }

  listWithMeta<R extends string>(resource: ResourceName<R>, options: ListOptions = {}): KubeList<ObjectOf<R>> {
    const query: Record<string, string> = {};
    if (options.labelSelector) query.labelSelector = options.labelSelector;
    if (options.fieldSelector) query.fieldSelector = options.fieldSelector;
    return this.send('GET', buildResourcePath(this.mapping(resource), options.namespace), undefined, query);
  }

  create<R extends string>(resource: ResourceName<R>, object: Json, subresource?: string): ObjectOf<R> {
    const { name, namespace } = object.metadata;
    return this.send(
      'POST',
      buildResourcePath(this.mapping(resource), namespace, subresource ? name : undefined, subresource),
      object,
    );
  }

  replace<R extends string>(resource: ResourceName<R>, object: Json, subresource?: string): ObjectOf<R> {
    return this.send(
      'PUT',
      buildResourcePath(this.mapping(resource), object.metadata.namespace, object.metadata.name, subresource),
      object,
    );
  }

  update<R extends string, T extends ObjectFor<R>>(
    resource: ResourceName<R>,
    object: T,
    change: (draft: T) => void,
    subresource?: string,
  ): T {
    const current = this.get<string>(resource, object.metadata.name, object.metadata.namespace) as T;
    const draft = deepCopy(current);
    change(draft);
    return deepEqual(current, draft) ? current : (this.replace<string>(resource, draft, subresource) as T);
  }

  updateStatus<R extends string, T extends ObjectFor<R>>(
    resource: ResourceName<R>,
    object: T,
    change: (draft: T) => void,
  ): T {
    return this.update<R, T>(resource, object, change, 'status');
  }

  patch<R extends string>(
    resource: ResourceName<R>,
    name: string,
    namespace: string | undefined,
    patch: Json,
    options: PatchOptions = {},
  ): ObjectOf<R> {
    const headers = { contentType: patchContentTypes[options.type ?? 'strategic'] };
    return this.factory.request(
      'PATCH',
      buildResourcePath(this.mapping(resource), namespace, name, options.subresource),
      {
        body: patch,
        headers,
      },
    ) as ObjectOf<R>;
  }

  delete<R extends string>(
    resource: ResourceName<R>,
    name: string,
    namespace?: string,
    options: ClientDeleteOptions = {},
  ): void {
    this.send('DELETE', buildResourcePath(this.mapping(resource), namespace, name), {
      kind: 'DeleteOptions',
      apiVersion: 'v1',
      ...options,
    });
  }
}

// Implements Client on top of a Transport: builds paths from resource names and throws ApiError for failed requests.
import { deepCopy, deepEqual, type Json } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import { copyMetadata, copyObject, type KubeList } from '../apimachinery/object.ts';
import { ApiError, createApiError, noSuchPath, noSuchResource, notFound } from '../apimachinery/status.ts';
import { findBuiltInByName, formatGroupVersion, type ResourceDefinition } from '../apis/resources.ts';
import type { CreateBody, ObjectFor, ObjectOf, PatchBody, ResourceName } from '../apis/types.ts';
import { patchContentTypes } from './patchTypes.ts';
import type {
  ApiRequest,
  ApiResponse,
  Client,
  ClientDeleteOptions,
  Credential,
  ListOptions,
  PatchOptions,
  Transport,
} from './types.ts';

/** Builds the URL path of a resource collection, an object or a subresource. */
function buildResourcePath(
  info: Pick<ResourceDefinition, 'group' | 'version' | 'resource' | 'namespaced'>,
  namespace?: string,
  name?: string,
  subresource?: string,
): string {
  const root = info.group ? `/apis/${formatGroupVersion(info)}` : `/api/${info.version}`;
  const within = info.namespaced && namespace !== undefined ? `/namespaces/${encodeURIComponent(namespace)}` : '';
  return `${root}${within}/${info.resource}${name === undefined ? '' : `/${encodeURIComponent(name)}`}${subresource ? `/${subresource}` : ''}`;
}

/**
 * Converts a plain-text error response. Real API servers send these for groups that they do not serve, and proxies in
 * front of them can for any request.
 */
const errorFromPlainText = (code: number, text: string): ApiError =>
  code === 404
    ? noSuchPath()
    : createApiError(code, 'InternalError', text.trim().split('\n')[0] || `the server answered with status ${code}`);

/** A real API server omits `apiVersion` and `kind` from the items of a built-in type's list. */
function withItemKinds<List extends KubeList<Json>>(list: List): List {
  if (!list.items?.[0] || list.items[0].kind) return list;
  const type = { apiVersion: list.apiVersion, kind: list.kind.replace(/List$/, '') };
  return { ...list, items: list.items.map((item) => ({ ...type, ...item })) };
}

export const toApiError = ({ code, body }: Pick<ApiResponse, 'code' | 'body'>): ApiError =>
  typeof body === 'string' ? errorFromPlainText(code, body) : new ApiError(body);

export class ApiClient implements Client {
  /**
   * If `informer` is set, reads behave like a component's informer cache: they are list requests made with that
   * credential.
   */
  constructor(
    private readonly transport: Transport,
    private readonly credential: Credential,
    private readonly userAgent: string,
    private readonly informer?: Credential,
  ) {}

  serverRelease(): Release | undefined {
    return this.transport.release?.();
  }

  get<R extends string>(resource: ResourceName<R>, name: string, namespace?: string): ObjectOf<R> {
    if (!this.informer) return this.send('GET', this.path(resource, namespace, name));
    const [found] = this.list<R>(resource, { namespace, fieldSelector: `metadata.name=${name}` });
    if (found) return found;
    const dot = resource.indexOf('.');
    throw notFound(
      dot < 0 ? { group: '', resource } : { group: resource.slice(dot + 1), resource: resource.slice(0, dot) },
      name,
    );
  }

  find<R extends string>(resource: ResourceName<R>, name: string, namespace?: string): ObjectOf<R> | undefined {
    const cache = this.transport.openCache?.(
      this.informer ?? this.credential,
      this.informer ? 'list' : 'get',
      resource,
    );
    try {
      if (cache && name) return cache.find(name, namespace) as ObjectOf<R> | undefined;
      return this.get<R>(resource, name, namespace);
    } catch (error) {
      if (error instanceof ApiError && error.code === 404) return undefined;
      throw error;
    }
  }

  list<R extends string>(resource: ResourceName<R>, options: ListOptions = {}): ObjectOf<R>[] {
    const cache = this.transport.openCache?.(this.informer ?? this.credential, 'list', resource);
    return cache ? (cache.list(options) as ObjectOf<R>[]) : this.listWithMeta<R>(resource, options).items;
  }

  listWithMeta<R extends string>(
    resource: ResourceName<R>,
    { namespace, labelSelector, fieldSelector }: ListOptions = {},
  ): KubeList<ObjectOf<R>> {
    const query: Record<string, string> = {};
    if (labelSelector) query.labelSelector = labelSelector;
    if (fieldSelector) query.fieldSelector = fieldSelector;
    const credential = this.informer ?? this.credential;
    return withItemKinds(this.send('GET', this.path(resource, namespace), { query, credential }));
  }

  create<R extends string>(
    resource: ResourceName<R>,
    object: NoInfer<CreateBody<R>>,
    subresource?: string,
  ): ObjectOf<R> {
    const name = subresource ? object.metadata.name : undefined;
    return this.send('POST', this.path(resource, object.metadata.namespace, name, subresource), { body: object });
  }

  replace<R extends string>(resource: ResourceName<R>, object: Json, subresource?: string): ObjectOf<R> {
    return this.send('PUT', this.path(resource, object.metadata.namespace, object.metadata.name, subresource), {
      body: object,
    });
  }

  update<R extends string, T extends ObjectFor<R>>(
    resource: ResourceName<R>,
    object: T,
    change: (draft: T) => void,
    subresource?: string,
  ): T {
    // A status update cannot change the spec, so the API server skips a spec that is the stored one.
    const draft =
      subresource === 'status'
        ? { ...object, metadata: copyMetadata(object.metadata), status: deepCopy(object.status) }
        : copyObject(object);
    change(draft);
    return deepEqual(draft, object) ? object : (this.replace<string>(resource, draft, subresource) as T);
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
    patch: NoInfer<PatchBody<R>>,
    options: PatchOptions = {},
  ): ObjectOf<R> {
    return this.send('PATCH', this.path(resource, namespace, name, options.subresource), {
      body: patch,
      headers: { contentType: patchContentTypes[options.type ?? 'strategic'] },
    });
  }

  delete<R extends string>(
    resource: ResourceName<R>,
    name: string,
    namespace?: string,
    options: ClientDeleteOptions = {},
  ): void {
    this.send('DELETE', this.path(resource, namespace, name), { body: options });
  }

  private path(resource: string, namespace?: string, name?: string, subresource?: string): string {
    const info = findBuiltInByName(resource);
    if (info) return buildResourcePath(info, namespace, name, subresource);
    return buildResourcePath(this.customResource(resource), namespace, name, subresource);
  }

  /** Looks up a custom resource through API discovery. */
  private customResource(resource: string): Pick<ResourceDefinition, 'group' | 'version' | 'resource' | 'namespaced'> {
    const dot = resource.indexOf('.');
    const name = resource.slice(0, dot);
    const group = resource.slice(dot + 1);
    const { preferredVersion, versions } = this.send<Json>('GET', `/apis/${group}`);
    // A version of a group may serve only some of its kinds.
    for (const { version } of [preferredVersion, ...versions]) {
      const found = this.send<Json>('GET', `/apis/${group}/${version}`).resources.find((r: Json) => r.name === name);
      if (found) return { group, version, resource: name, namespaced: found.namespaced };
    }
    throw noSuchResource();
  }

  private send<T>(method: ApiRequest['method'], path: string, rest: Partial<ApiRequest> = {}): T {
    const { code, body } = this.transport.request({
      credential: this.credential,
      ...rest,
      method,
      path,
      headers: { userAgent: this.userAgent, ...rest.headers },
    });
    if (code >= 400) throw toApiError({ code, body });
    return body as T;
  }
}

// The API server: the handler chain from request to response. It is synchronous and independent of HTTP.
import { errorMessage } from '#lib/errors.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import {
  ApiError,
  forbidden,
  internalError,
  methodNotSupported,
  noSuchPath,
  noSuchResource,
  notFound,
} from '../apimachinery/status.ts';
import {
  builtInApiOf,
  builtInResources,
  findBuiltInByName,
  getBuiltIn,
  type ResourceDefinition,
} from '../apis/resources.ts';
import type {
  ApiRequest,
  ApiResponse,
  CachedResource,
  Credential,
  ObjectChange,
  Transport,
  WatchCursor,
} from '../client/index.ts';
import type { Etcd, StoredEvent } from '../etcd/index.ts';
import { type AggregatedGroupVersion, ApiAggregator } from './aggregation/index.ts';
import { formatAuditLines } from './audit.ts';
import { authenticate } from './authentication.ts';
import { authorize, formatForbiddenMessage } from './authorization/index.ts';
import type { AuthorizationAttributes, AuthorizationDecision, RbacRuleSource } from './authorization/types.ts';
import { ComponentAccess } from './componentAccess.ts';
import {
  type ApiHandlerResult,
  type ApiServerDeps,
  type ApiServerServices,
  type ApiServerState,
  getQueryParam,
  type RequestContext,
  type ResourceContext,
  type WriteRecord,
} from './context.ts';
import { CustomResources, toServedCustomResource } from './customresources/index.ts';
import { handleNonResourceRequest } from './discovery.ts';
import { isServed } from './flags.ts';
import { handleCreate, handleUpdate } from './handlers/create.ts';
import { handleDelete, handleDeleteCollection } from './handlers/delete.ts';
import { handleList } from './handlers/list.ts';
import { handlePatch } from './handlers/patch.ts';
import { handleGet } from './handlers/read.ts';
import { handleWatch, type WatchPollResult, watchSince } from './handlers/watch.ts';
import { impersonate } from './impersonation.ts';
import { hasHeartbeats, withCurrentHeartbeats } from './leases.ts';
import { transformResponseForAccept, transformWatchEventForAccept } from './representations.ts';
import { parseRequestInfo, type RequestInfo, type RequestVerb } from './route.ts';
import { selectedName } from './selectors.ts';
import { checkRequestSize } from './sizeLimits.ts';
import { Storage } from './storage.ts';
import { subresourceHandlersOf } from './subresources/index.ts';
import type { AuthenticatedUser } from './users.ts';
import { recordRejectedRequest, recordWrite, writesByRevision } from './writeLog.ts';

export { apiServiceAvailabilityController } from './aggregation/availability.ts';
export { clusterAuthenticationTrustController } from './aggregation/requestHeader.ts';
export type { ApiServerDeps, ApiServerState, WriteRecord } from './context.ts';
export { createDefaultServiceCidrController } from './defaultServiceCidr.ts';
export { handleHealthCheck } from './discovery/health.ts';
export { createIpAddressRepairController } from './ipAddressRepair.ts';
export {
  createKubernetesServiceController,
  kubernetesServiceControllerName,
  kubernetesServiceKey,
  type LiveApiServers,
} from './kubernetesService.ts';

import type { Release } from '#releases/index.ts';

export { acceptCrdNames, customResourceControllers } from './customresources/controllers.ts';

/** The etcd compaction interval of five minutes (--etcd-compaction-interval). */
export const compactionInterval = 300_000;

const verbHandlers: Readonly<Record<RequestVerb, (context: ResourceContext) => ApiHandlerResult>> = {
  get: handleGet,
  list: handleList,
  watch: handleWatch,
  create: handleCreate,
  update: handleUpdate,
  patch: handlePatch,
  delete: handleDelete,
  deletecollection: handleDeleteCollection,
};

const writeVerbs: ReadonlySet<RequestVerb> = new Set(['create', 'update', 'patch']);

/** A change and its resource, as delivered to watchers inside the simulation. */
interface ResourceChange {
  resource: ResourceDefinition;
  change: ObjectChange;
}

/** The request details collected so far for the audit log. */
interface RequestAuditInfo {
  context?: RequestContext;
  /** The authenticated user, before impersonation. */
  user?: AuthenticatedUser;
  decision?: AuthorizationDecision;
}

export class ApiServer implements Transport, ApiServerServices {
  readonly storage: Storage;
  readonly rules: RbacRuleSource;
  private readonly custom: CustomResources;
  /** Lists objects for authorizers that need more than roles and bindings. */
  private readonly objects = (resource: string, namespace?: string): KubeObject[] =>
    this.storage.list(findBuiltInByName(resource) as ResourceDefinition, namespace);
  private readonly aggregation: ApiAggregator;
  private readonly componentAccess = new ComponentAccess(this);
  private served: { inputs: readonly unknown[]; resources: readonly ResourceDefinition[] } | undefined;

  constructor(
    readonly etcd: Etcd,
    readonly state: ApiServerState,
    readonly options: ApiServerDeps,
  ) {
    this.storage = new Storage(etcd, {
      isDerived: (info) => info.isCustom || hasHeartbeats(info),
      derive(info, object) {
        return info.isCustom
          ? toServedCustomResource(info, object)
          : withCurrentHeartbeats(info, object, options.renewedEvery, options.now);
      },
      encryption: () => options.flags().encryption,
    });
    this.custom = new CustomResources(this.storage, () => options.flags().release);
    this.aggregation = new ApiAggregator(this.storage);
    const group = (name: 'roles' | 'clusterroles' | 'rolebindings' | 'clusterrolebindings'): ResourceDefinition =>
      getBuiltIn(`${name}.rbac.authorization.k8s.io`);
    this.rules = {
      find: (resource, name, namespace) => this.storage.get(group(resource), namespace, name),
      list: (resource, namespace) => this.storage.stored(group(resource), namespace),
    };
  }

  /** Returns the same array until the flags, a CustomResourceDefinition or an APIService changes. */
  resources(): readonly ResourceDefinition[] {
    const flags = this.options.flags();
    const inputs = [flags, this.custom.storedDefinitions(), this.aggregation.storedServices()];
    if (!this.served?.inputs.every((input, i) => input === inputs[i])) {
      const builtIn = builtInApiOf(flags.release).resources.filter((resource) => isServed(flags, resource));
      this.served = { inputs, resources: [...builtIn, ...this.custom.all(), ...this.aggregation.all()] };
    }
    return this.served.resources;
  }

  release(): Release {
    return this.options.flags().release;
  }

  remoteVersions = (): AggregatedGroupVersion[] => this.aggregation.versions();

  resourceAt(group: string, version: string, resource: string): ResourceDefinition | undefined {
    const flags = this.options.flags();
    const builtIn = builtInApiOf(flags.release).findByPath(group, version, resource);
    if (builtIn) return isServed(flags, builtIn) ? builtIn : undefined;
    return this.custom.at(group, version, resource) ?? this.aggregation.at(group, version, resource);
  }

  resourceNamed(text: string): ResourceDefinition | undefined {
    return builtInApiOf(this.release()).findByName(text) ?? this.custom.named(text) ?? this.aggregation.named(text);
  }

  authorize(attributes: AuthorizationAttributes): AuthorizationDecision {
    return authorize(attributes, this.options.flags().authorizationModes, this.rules, this.objects);
  }

  openCache(credential: Credential, verb: 'get' | 'list', resource: string): CachedResource | undefined {
    return this.componentAccess.openCache(credential, verb, resource);
  }

  request(request: ApiRequest): ApiResponse {
    const auditInfo: RequestAuditInfo = {};
    const before = this.etcd.revision;
    const response = this.respond(request, auditInfo);
    this.note(auditInfo, before, response);
    const audit = this.options.flags().audit;
    if (audit && auditInfo.context && auditInfo.user && auditInfo.decision)
      audit.append(formatAuditLines(audit.policy, auditInfo.context, auditInfo.user, response, auditInfo.decision));
    return response;
  }

  /** Records the author of a write, or a rejected request, for observers. */
  private note({ context, user, decision }: RequestAuditInfo, before: number, response: ApiResponse): void {
    if (!context || !user || (this.etcd.revision === before && response.code < 400)) return;
    this.state.writes ??= [];
    if (this.etcd.revision > before) recordWrite(this.state.writes, before, context);
    else recordRejectedRequest(this.state.writes, user, decision?.allowed === true, context, response);
  }

  private respond(request: ApiRequest, auditInfo: RequestAuditInfo): ApiResponse {
    const warnings: string[] = [];
    try {
      const { code, body, watch } = this.dispatch(this.admit(request, warnings, auditInfo));
      return watch ? { code, body, watch, warnings } : { code, body, warnings };
    } catch (error) {
      const { status, admissionReason } = error instanceof ApiError ? error : internalError(errorMessage(error));
      if (!(error instanceof ApiError) && this.options.onInternalError) this.options.onInternalError(error);
      return { code: status.code, body: status, warnings, ...(admissionReason && { admissionReason }) };
    }
  }

  poll(cursor: WatchCursor): WatchPollResult {
    const context = this.admit({ ...cursor.request, query: { ...cursor.request.query, watch: 'true' } }, []);
    if (!isForResource(context)) throw noSuchResource();
    const watched = watchSince(context, cursor);
    return { ...watched, events: watched.events.map((event) => transformWatchEventForAccept(context, event)) };
  }

  /** Returns the changes after a revision, for watchers inside the simulation. */
  changesAfter(revision: number): ResourceChange[] {
    return this.etcd
      .eventsAfter(revision)
      .map((event) => this.toResourceChange(event))
      .filter((change) => change !== undefined);
  }

  /**
   * Returns the changes that requests made after a revision, each with its author, as far back as both are retained.
   */
  writesAfter(revision: number): (ResourceChange & { write: WriteRecord; revision: number })[] {
    const writes = writesByRevision(this.state.writes ?? []);
    return this.etcd.eventsAfter(Math.max(revision, this.etcd.compactedRevision)).flatMap((event) => {
      const write = writes.get(event.revision);
      const resourceChange = write && this.toResourceChange(event);
      return resourceChange ? [{ ...resourceChange, write, revision: event.revision }] : [];
    });
  }

  private toResourceChange(event: StoredEvent): ResourceChange | undefined {
    const resource = resourceOfKey(event.kv.key) ?? this.custom.ofKey(event.kv.key);
    if (!resource) return undefined;
    const { object, old } = this.storage.readableChangeOf(resource, event) ?? {};
    if (!object && !old) return undefined;
    if (object) return { resource, change: { type: old ? 'MODIFIED' : 'ADDED', object, old } };
    return { resource, change: { type: 'DELETED', object: old as KubeObject } };
  }

  /** Runs authentication, impersonation and authorization. Throws if the request is not allowed. */
  private admit(
    request: ApiRequest,
    warnings: string[],
    auditInfo: RequestAuditInfo = {},
  ): RequestContext | ResourceContext {
    const now = this.options.now();
    const info = parseRequestInfo(request);
    const user = authenticate(request, this, now);
    const as = request.headers?.impersonate;
    const impersonated =
      as && impersonate(as, attributesOf(request, info, user, info.name), (each) => this.authorize(each));
    checkRequestSize(request);

    const context: RequestContext = {
      server: this,
      request,
      info,
      user: impersonated ?? user,
      now,
      dryRun: getQueryParam({ request } as RequestContext, 'dryRun') === 'All',
      warn: (text) => {
        if (!warnings.includes(text)) warnings.push(text);
      },
    };
    auditInfo.context = context;
    auditInfo.user = user;
    if (!as && info.isResource && this.componentAccess.isAlwaysAllowed(request.credential, info))
      auditInfo.decision = { allowed: true, reason: '' };
    else this.authorizeRequest(context, auditInfo);

    const resource = info.isResource ? this.resourceAt(info.group, info.version, info.resource) : undefined;
    if (resource?.logic.deprecation) context.warn(resource.logic.deprecation);
    return resource ? Object.assign(context, { resource }) : context;
  }

  /** Throws Forbidden if the request is not allowed. */
  private authorizeRequest(context: RequestContext, auditInfo: RequestAuditInfo): void {
    const { request, info, user } = context;
    const { verb, group, resource, isResource } = info;

    // A list or watch whose field selector names one object is authorized against that name.
    const name = info.name ?? (verb === 'list' || verb === 'watch' ? selectedName(context) : undefined);
    const attributes = attributesOf(request, info, user, name);
    const decision = this.authorize(attributes);
    auditInfo.decision = decision;
    if (decision.allowed) return;

    const message = formatForbiddenMessage(attributes, decision.reason);
    throw isResource
      ? forbidden({ group, resource }, name ?? '', message)
      : forbidden({ group: '', resource: '' }, '', message);
  }

  private dispatch(context: RequestContext | ResourceContext): ApiHandlerResult {
    this.aggregation.check(context.info, context.request.method);
    if (!context.info.isResource) return handleNonResourceRequest(context);
    if (!isForResource(context)) throw this.serves(context.info) ? noSuchResource() : noSuchPath();
    const { info, resource } = context;
    if (resource.namespaced && info.namespace === undefined && info.name !== undefined && !info.subresource)
      throw noSuchResource();
    const result = info.subresource ? this.subresource(context) : this.verb(context);
    return transformResponseForAccept(context, result);
  }

  /** Whether any resource is served in the group and version of the request path. */
  private serves({ group, version }: RequestInfo): boolean {
    return this.resources().some((resource) => resource.group === group && resource.version === version);
  }

  private verb(context: ResourceContext): ApiHandlerResult {
    const { info, resource } = context;
    if (resource.isTerminating && info.verb === 'create')
      throw forbidden(
        resource,
        context.request.body?.metadata?.name ?? '',
        'create not allowed while custom resource definition is terminating',
      );
    if (!resource.verbs.includes(info.verb)) throw methodNotSupported(resource, '');
    // A create must not have a name in the URL, and an update or patch must have one.
    if ((info.verb === 'create') === (info.name !== undefined) && writeVerbs.has(info.verb))
      throw methodNotSupported({ group: '', resource: '' }, '');
    return verbHandlers[info.verb](context);
  }

  private subresource(context: ResourceContext): ApiHandlerResult {
    const { info, resource, request } = context;
    if (!resource.subresources.has(info.subresource)) throw noSuchResource();
    const handler = request.method === 'DELETE' ? undefined : subresourceHandlersOf(info.subresource)?.[request.method];
    if (!handler) throw methodNotSupported(resource, '');
    if (info.name === undefined) throw notFound(resource, '');
    return handler(context);
  }
}

const attributesOf = (
  { method }: ApiRequest,
  { verb, isResource, path, group, resource, subresource, namespace }: RequestInfo,
  user: AuthenticatedUser,
  name: string | undefined,
): AuthorizationAttributes => ({
  verb: isResource ? verb : method.toLowerCase(),
  isResource,
  path,
  group,
  resource,
  subresource,
  namespace,
  user,
  name,
});

const isForResource = (context: RequestContext | ResourceContext): context is ResourceContext => 'resource' in context;

const byPrefix = new Map(builtInResources.filter((r) => !r.storedAs).map((r) => [r.prefix, r]));

/** Returns the built-in resource that an etcd key belongs to. */
function resourceOfKey(key: string): ResourceDefinition | undefined {
  for (let end = key.indexOf('/', '/registry/'.length); end > 0; end = key.indexOf('/', end + 1)) {
    const found = byPrefix.get(key.slice(0, end + 1));
    if (found) return found;
  }
  return undefined;
}

// API aggregation: the resources of groups that APIServices delegate to other servers, and whether those servers are
// available.

import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { createApiError } from '../../apimachinery/status.ts';
import { formatGroupResource, getBuiltIn, type ResourceDefinition } from '../../apis/resources.ts';
import type { RequestInfo } from '../route.ts';
import type { LazyObjectList, Storage } from '../storage.ts';
import { metricsResources } from './metricsResources.ts';

/** The resources of the aggregated API servers that are simulated. */
const served: readonly ResourceDefinition[] = metricsResources;

const isApiServiceAvailable = ({ status }: KubeObject): boolean =>
  (status?.conditions ?? []).some((c: Json) => c.type === 'Available' && c.status === 'True');

export interface AggregatedGroupVersion {
  group: string;
  version: string;
  isAvailable: boolean;
}

const apiServices = getBuiltIn('apiservices.apiregistration.k8s.io');

export class ApiAggregator {
  constructor(private readonly storage: Storage) {}

  all(): ResourceDefinition[] {
    return served.filter((info) => this.serviceOf(info.group, info.version));
  }

  storedServices(): LazyObjectList {
    return this.storage.stored(apiServices, undefined);
  }

  at(group: string, version: string, resource: string): ResourceDefinition | undefined {
    return served.find(
      (info) =>
        info.group === group &&
        info.version === version &&
        info.resource === resource &&
        this.serviceOf(group, version),
    );
  }

  /** Looks up a resource by a name such as `pods.metrics.k8s.io`. */
  named(text: string): ResourceDefinition | undefined {
    return served.find((info) => formatGroupResource(info) === text && this.serviceOf(info.group, info.version));
  }

  /** Returns all group versions that are delegated to other servers, whether or not they are simulated. */
  versions(): AggregatedGroupVersion[] {
    return this.storage.list(apiServices, undefined).flatMap((service) => {
      const { group, version, service: reference } = service.spec;
      return reference ? [{ group, version, isAvailable: isApiServiceAvailable(service) }] : [];
    });
  }

  /** Rejects a request to an unavailable aggregated API with 503, using the message that clients print. */
  check({ path, isResource, group, resource, name }: RequestInfo, method: string): void {
    const [, of, version] = /^\/apis\/([^/]+)\/([^/]+)/.exec(path) ?? [];
    const service = of && version ? this.serviceOf(of, version) : undefined;
    if (!service || isApiServiceAvailable(service)) return;
    const requestDescription = isResource
      ? ` (${[method.toLowerCase(), formatGroupResource({ group, resource }), ...(name ? [name] : [])].join(' ')})`
      : '';
    throw createApiError(
      503,
      'ServiceUnavailable',
      `the server is currently unable to handle the request${requestDescription}`,
    );
  }

  private serviceOf(group: string, version: string): KubeObject | undefined {
    const found = this.storage.get(apiServices, undefined, `${version}.${group}`);
    return found?.spec.service ? found : undefined;
  }
}

// The resources defined by CustomResourceDefinitions. They are looked up in etcd on demand, so they are served as soon
// as the CRD is established.

import { deepFreeze } from '#lib/json.ts';
import type { Release } from '#releases/index.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { formatGroupResource, getBuiltIn, type ResourceDefinition } from '../../apis/resources.ts';
import type { LazyObjectList, Storage } from '../storage.ts';
import { getCrdResources } from './resource.ts';

const definitions = getBuiltIn('customresourcedefinitions.apiextensions.k8s.io');

export class CustomResources {
  constructor(
    private readonly storage: Storage,
    private readonly getRelease: () => Release,
  ) {}

  all(): ResourceDefinition[] {
    return this.storage
      .list(definitions, undefined)
      .flatMap((definition) => getCrdResources(definition, this.getRelease()));
  }

  storedDefinitions(): LazyObjectList {
    return this.storage.stored(definitions, undefined);
  }

  at(group: string, version: string, resource: string): ResourceDefinition | undefined {
    return this.of(`${resource}.${group}`).find((info) => info.version === version);
  }

  /** Looks up the preferred version of a resource by a name such as `boats.lab.example`. */
  named(text: string): ResourceDefinition | undefined {
    return this.of(text)[0];
  }

  /** Returns the resource for an etcd key, in the storage version if that version is served. */
  ofKey(key: string): ResourceDefinition | undefined {
    const [, , group = '', plural = ''] = key.split('/');
    const found = this.of(`${plural}.${group}`);
    return found.find((info) => !info.storedAs) ?? found[0];
  }

  private of(name: string): ResourceDefinition[] {
    const definition = name.includes('.') ? this.storage.get(definitions, undefined, name) : undefined;
    return definition
      ? getCrdResources(definition, this.getRelease()).filter((info) => formatGroupResource(info) === name)
      : [];
  }
}

const servedVersionCache = new WeakMap<KubeObject, { info: ResourceDefinition; as: KubeObject }>();

/** Converts a stored custom resource to the given served version. The result is cached and frozen. */
export function toServedCustomResource(info: ResourceDefinition, object: KubeObject): KubeObject {
  const known = servedVersionCache.get(object);
  if (known?.info === info) return known.as;
  const as = deepFreeze(info.logic.fromStored?.(object) ?? object);
  servedVersionCache.set(object, { info, as });
  return as;
}

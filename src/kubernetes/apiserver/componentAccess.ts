// Shortcuts for the simulated components, which make almost all requests. Like real informers, they read objects without
// a request, and their permissions are evaluated again only after a change. Anything that a shortcut does not allow
// takes the full handler chain, which produces the error.
import { builtInApiOf, type ResourceDefinition } from '../apis/resources.ts';
import type { CachedResource, Credential } from '../client/index.ts';
import { authenticateComponent } from './authentication.ts';
import type { ApiServerServices } from './context.ts';
import { type ApiServerFlags, isServed } from './flags.ts';
import { registryHooksOf } from './registry/index.ts';
import type { RequestInfo } from './route.ts';
import { compileSelectors } from './selectors.ts';

type ComponentCredential = Extract<Credential, { kind: 'component' }>;
type Action = Pick<RequestInfo, 'verb' | 'group' | 'resource' | 'subresource'>;

/** The inputs of cluster-wide authorization decisions. Each is replaced, never modified. */
interface AuthorizationInputs {
  flags: ApiServerFlags;
  roles: unknown;
  bindings: unknown;
}

/** What one user with one set of groups may do. */
interface Permissions {
  groups: readonly string[];
  /** Keyed by resource name. */
  decisions: Map<string, (Action & { isAllowed: boolean })[]>;
}

const areSameGroups = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((group, i) => group === b[i]);

export class ComponentAccess {
  private inputs: AuthorizationInputs | undefined;
  /** Keyed by user name. Nested lookups are several times faster than one with a concatenated key. */
  private readonly permissions = new Map<string, Permissions[]>();
  private readonly caches = new Map<string, CachedResource | undefined>();

  constructor(private readonly server: ApiServerServices) {}

  /** Whether a component may perform the action on every object in every namespace. */
  isAlwaysAllowed(
    credential: Credential,
    { verb, group, resource, subresource }: Action,
    flags = this.server.options.flags(),
  ): boolean {
    if (!this.appliesTo(credential, flags)) return false;
    const { decisions } = this.permissionsOf(credential);
    const known = decisions.get(resource) ?? [];
    for (const each of known)
      if (each.verb === verb && each.subresource === subresource && each.group === group) return each.isAllowed;

    const action = { verb, group, resource, subresource };
    const scope = { isResource: true, path: '', namespace: undefined, name: undefined };
    const isAllowed = this.server.authorize({ user: authenticateComponent(credential), ...action, ...scope }).allowed;
    decisions.set(resource, [...known, { ...action, isAllowed }]);
    return isAllowed;
  }

  private permissionsOf({ user, groups }: ComponentCredential): Permissions {
    const known = this.permissions.get(user) ?? [];
    for (const each of known) if (areSameGroups(each.groups, groups)) return each;
    const created = { groups, decisions: new Map() };
    this.permissions.set(user, [...known, created]);
    return created;
  }

  /** Returns a cache of the built-in resource `name`, if the credential may read that resource in every namespace. */
  openCache(credential: Credential, verb: 'get' | 'list', name: string): CachedResource | undefined {
    const flags = this.server.options.flags();
    const info = builtInApiOf(flags.release).findByName(name);
    if (!info) return undefined;
    const action = { verb, group: info.group, resource: info.resource, subresource: '' };
    if (!this.isAlwaysAllowed(credential, action, flags)) return undefined;
    return this.caches.getOrInsertComputed(name, () => this.createCache(info));
  }

  /** Also discards outdated decisions. With an audit log, every request takes the full chain so that it is logged. */
  private appliesTo(credential: Credential, flags: ApiServerFlags): credential is ComponentCredential {
    if (credential.kind !== 'component') return false;
    const { storage } = this.server;
    if (flags.audit) return false;

    const roles = storage.etcd.entriesUnder('/registry/clusterroles/');
    const bindings = storage.etcd.entriesUnder('/registry/clusterrolebindings/');
    const { inputs } = this;
    if (inputs?.flags !== flags || inputs.roles !== roles || inputs.bindings !== bindings) {
      this.inputs = { flags, roles, bindings };
      this.permissions.clear();
      this.caches.clear();
    }

    return true;
  }

  private createCache(info: ResourceDefinition): CachedResource | undefined {
    const { storage, options } = this.server;
    const { find, list } = registryHooksOf(info);
    if (find || list || info.storedAs || !info.verbs.includes('list') || !isServed(options.flags(), info))
      return undefined;
    return {
      find: (name, namespace) => storage.get(info, namespace, name),
      list({ namespace, labelSelector = '', fieldSelector = '' }) {
        const objects = storage.list(info, namespace);
        return labelSelector || fieldSelector
          ? objects.filter(compileSelectors(info, labelSelector, fieldSelector))
          : objects;
      },
    };
  }
}

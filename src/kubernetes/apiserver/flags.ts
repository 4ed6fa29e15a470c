// The kube-apiserver flags that affect the server's responses.

import type { Release } from '#releases/index.ts';
import type { ResourceDefinition } from '../apis/resources.ts';

export interface ApiServerFlags {
  /** The server's version, such as `v1.2.3`, from its image tag. */
  readonly version: string;
  /** The release of that version, which determines the served API. */
  readonly release: Release;
  /** --authorization-mode */
  readonly authorizationModes: readonly string[];
  /** --disable-admission-plugins and --enable-admission-plugins, applied to the default set. */
  readonly admission: { readonly enabled: readonly string[]; readonly disabled: readonly string[] };
  /** --default-not-ready-toleration-seconds and --default-unreachable-toleration-seconds */
  readonly tolerationSeconds: { readonly notReady: number; readonly unreachable: number };
  /** --service-cluster-ip-range and --service-node-port-range */
  readonly serviceCIDR: string;
  readonly nodePorts: { readonly first: number; readonly last: number };
  /** --anonymous-auth */
  readonly anonymousAuth: boolean;
  /** The contents of the --token-auth-file file. */
  readonly tokens: string | undefined;
  /** --enable-bootstrap-token-auth */
  readonly bootstrapTokens: boolean;
  /** --runtime-config: `api/all`, `apps/v1`, `apps/v1/deployments`. */
  readonly runtimeConfig: Readonly<Record<string, boolean>>;
  /** --feature-gates */
  readonly featureGates: Readonly<Record<string, boolean>>;
  /** --event-ttl, in seconds. */
  readonly eventTTL: number;
  /** The contents of the --encryption-provider-config file. */
  readonly encryption: string | undefined;
  /** The contents of --audit-policy-file, and a function that appends to --audit-log-path. */
  readonly audit: { readonly policy: string; append(lines: string): void } | undefined;
}

const stability = (version: string): string =>
  version.includes('alpha') ? 'api/alpha' : version.includes('beta') ? 'api/beta' : 'api/ga';

/** Whether a built-in resource is enabled under --runtime-config. The most specific setting wins. */
export function isServed(
  { runtimeConfig }: ApiServerFlags,
  { group, version, resource, isCustom }: Pick<ResourceDefinition, 'group' | 'version' | 'resource' | 'isCustom'>,
): boolean {
  if (isCustom || Object.keys(runtimeConfig).length === 0) return true;
  const names = group ? [`${group}/${version}`] : ['api/v1', 'v1'];
  const toggles = [...names.map((name) => `${name}/${resource}`), ...names, stability(version), 'api/all'];
  const mostSpecific = toggles.find((toggle) => Object.hasOwn(runtimeConfig, toggle));
  return mostSpecific === undefined || runtimeConfig[mostSpecific] === true;
}

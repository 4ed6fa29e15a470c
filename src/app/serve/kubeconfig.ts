// Builds a kubeconfig for the locally served API: the cluster's admin kubeconfig with a loopback address, optionally
// merged into the user's.
import type { Json } from '#lib/json.ts';
import { parseYaml, toYaml } from '#lib/yaml/yaml.ts';

export function buildLocalKubeconfig(adminConf: string, port: number, serverName?: string): string {
  const config = parseYaml(adminConf) as Json;
  for (const { cluster } of config.clusters ?? [])
    Object.assign(cluster, { server: `https://127.0.0.1:${port}` }, serverName && { 'tls-server-name': serverName });
  return toYaml(config);
}

/** The name of the cluster, user and context entries in a merged kubeconfig. */
const entryName = 'cka-lab';

const lists = ['clusters', 'users', 'contexts'] as const;
const kubeconfigKeys = new Set([...lists, 'apiVersion', 'kind', 'current-context', 'preferences', 'extensions']);

/** Returns the current context of a kubeconfig, unless it is the lab's. A merge would replace it. */
export function findOtherCurrentContext(existing: string, own: string): string | undefined {
  const [current, ownName] = [existing, own].map((text) => (parseYaml(text) as Json)?.['current-context']);
  const isOwn = current === entryName || (current === ownName && existing.includes(parseAuthority(own)));
  return current && !isOwn ? String(current) : undefined;
}

const parseAuthority = (own: string): string =>
  (parseYaml(own) as Json).clusters[0].cluster['certificate-authority-data'];

/**
 * Adds the cluster to an existing kubeconfig as its current context, replacing earlier cka-lab entries. Returns
 * undefined if `existing` is not a kubeconfig.
 */
export function mergeIntoKubeconfig(existing: string, own: string): string | undefined {
  let config: Json;
  try {
    config = parseYaml(existing) ?? {};
  } catch {
    return undefined;
  }

  if (
    typeof config !== 'object' ||
    Array.isArray(config) ||
    Object.keys(config).some((key) => !kubeconfigKeys.has(key)) ||
    lists.some((list) => config[list] && !Array.isArray(config[list]))
  )
    return undefined;

  const { clusters, users } = parseYaml(own) as Json;
  const added = {
    clusters: { cluster: clusters[0].cluster },
    users: { user: users[0].user },
    contexts: { context: { cluster: entryName, user: entryName } },
  };
  const others = (list: (typeof lists)[number]): Json[] =>
    (config[list] ?? []).filter((entry: Json) => entry?.name !== entryName);
  return toYaml({
    apiVersion: 'v1',
    kind: 'Config',
    ...config,
    ...Object.fromEntries(lists.map((list) => [list, [...others(list), { name: entryName, ...added[list] }]])),
    'current-context': entryName,
  });
}

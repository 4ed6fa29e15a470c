// Prepares a kubeconfig from a simulated host for real clients, which would run its plugins and read the files that it
// names.
import type { Json } from '#lib/json.ts';
import { parseYaml, toYaml } from '#lib/yaml/yaml.ts';

const emptyKubeconfig = 'apiVersion: v1\nkind: Config\n';

/** The fields that neither run a program, read a file, nor route requests elsewhere. */
const safeFields = {
  cluster: ['server', 'certificate-authority-data', 'insecure-skip-tls-verify', 'tls-server-name'],
  user: ['client-certificate-data', 'client-key-data', 'token', 'username', 'password'],
} as const;

/** A line of the file that kubeadm writes. Such a file is returned unchanged, without the cost of parsing it. */
const kubeadmLine =
  /^[ -]*(?:(?:apiVersion|kind|clusters?|contexts?|users?|name|namespace|current-context|server|preferences|(?:certificate-authority|client-certificate|client-key)-data):(?: [\w@.:/+=-]+| \{\})?)?$/;

function keepSafeFields(entries: Json, kind: keyof typeof safeFields): Json[] {
  return (Array.isArray(entries) ? entries : []).map((entry: Json) => ({
    name: entry?.name ?? '',
    [kind]: Object.fromEntries(
      safeFields[kind].flatMap((field) => (entry?.[kind]?.[field] === undefined ? [] : [[field, entry[kind][field]]])),
    ),
  }));
}

/** Removes credential plugins, proxies and file references. A missing or unreadable file yields an empty kubeconfig. */
export function exportKubeconfig(text: string | undefined): string {
  if (text === undefined) return emptyKubeconfig;
  if (text.split('\n').every((line) => kubeadmLine.test(line))) return text;
  try {
    const { clusters, users, contexts = [], 'current-context': current = '' } = parseYaml(text) as Json;
    return toYaml({
      apiVersion: 'v1',
      kind: 'Config',
      clusters: keepSafeFields(clusters, 'cluster'),
      users: keepSafeFields(users, 'user'),
      contexts,
      'current-context': current,
    });
  } catch {
    return emptyKubeconfig;
  }
}

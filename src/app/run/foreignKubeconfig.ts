// Protects a kubeconfig of the user's real clusters that kubectl or helm has received through KUBECONFIG.
import { delimiter, resolve, sep } from 'node:path';
import type { KubectlEnvironment } from '#clients/kubectl/index.ts';
import { tryOr } from '#lib/errors.ts';
import { decodeText } from '#lib/formats/encoding.ts';
import { printable } from '#lib/formats/printable.ts';
import type { Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { adminKubeconfig, connectThroughLease, type LabLease } from '../cluster/index.ts';
import { confirmRealChange } from '../system/confirm.ts';
import { substituteInvocation } from '../system/invocation.ts';
import type { BlockingReadWrapper } from './files.ts';

function listClusters(text: string): Json[] {
  const config: Json = tryOr(() => parseYaml(text), undefined);
  return Array.isArray(config?.clusters) ? config.clusters.map((entry: Json) => entry?.cluster ?? {}) : [];
}

/** A real cluster can have an address of the lab, such as 127.0.0.1:6443, so an embedded CA takes precedence. */
function isLabCluster({ server, 'certificate-authority-data': authority }: Json, lease: LabLease): boolean {
  const { state } = lease.cluster;
  const url = URL.canParse(server) ? new URL(server) : undefined;
  if (state.hosts.some(({ name, facts }) => name === url?.hostname || facts.address === url?.hostname)) return true;
  if (authority)
    return listClusters(adminKubeconfig(state)).some((own) => own['certificate-authority-data'] === authority);
  return url !== undefined && connectThroughLease(lease)(url.origin) !== undefined;
}

const formatNotice = (path: string): string =>
  `cka-lab: KUBECONFIG names ${printable(path)}, which has no cluster of the lab. No real cluster is contacted. ` +
  substituteInvocation('To use the lab, unset KUBECONFIG or run `cka-lab shell`.\n');

/** kubectl has no `--yes`. The flag alone is not enough, because the file would still be named by KUBECONFIG. */
const confirmChange = (path: string): boolean =>
  confirmRealChange(
    `Change ${path}?`,
    new Error(`${path} was not changed. To change it in a script, unset KUBECONFIG and use --kubeconfig`),
  );

/** Prints a notice when the command reads such a file, and asks before it writes to it. `redirect` is that of the files. */
export function guardForeignKubeconfigs(
  { files, stderr, env }: KubectlEnvironment,
  lease: LabLease,
  redirect: (path: string) => string,
  withoutLease: BlockingReadWrapper,
): void {
  const paths = (env.KUBECONFIG ?? '')
    .split(delimiter)
    .filter(Boolean)
    .map((path) => resolve(path));
  const unread = new Set(paths.filter((path) => !resolve(redirect(path)).startsWith(resolve(lease.directory) + sep)));
  if (unread.size === 0) return;

  const foreign = new Set<string>();
  const inspect = <Content extends string | Uint8Array>(path: string, content: Content): Content => {
    const clusters = unread.delete(resolve(path))
      ? listClusters(typeof content === 'string' ? content : decodeText(content))
      : [];
    if (clusters.length > 0 && !clusters.some((cluster) => isLabCluster(cluster, lease))) {
      foreign.add(resolve(path));
      stderr(formatNotice(path));
    }
    return content;
  };
  const { readFile, readBytes, writeFile } = files;
  files.readFile = (path) => inspect(path, readFile(path));
  if (readBytes) files.readBytes = (path, limit) => inspect(path, readBytes(path, limit));
  files.writeFile = (path, ...rest) => {
    if (foreign.has(resolve(path)) && !withoutLease(() => confirmChange(printable(path))))
      throw new Error(`${path} was not changed`);
    foreign.delete(resolve(path));
    writeFile(path, ...rest);
  };
}

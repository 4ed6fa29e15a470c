// Changes the files that kubeadm writes one line at a time, and finds the changes that have no visible consequence.
import { setImmediate } from 'node:timers/promises';
import { listNotices } from '#cluster/notices.ts';
import { writeFile } from '#linux/host/index.ts';
import { openRootSession } from './configure.ts';

const restartKubelet = 'systemctl daemon-reload; systemctl stop kubelet; systemctl start kubelet';
const restartPod = (name: string): string => `crictl rmp -f $(crictl pods -q --name ${name})`;

/** Each file, and the command that makes its reader load it again. */
export const mutatedFiles = {
  '/etc/kubernetes/manifests/etcd.yaml': '',
  '/etc/kubernetes/manifests/kube-apiserver.yaml': '',
  '/etc/kubernetes/manifests/kube-controller-manager.yaml': '',
  '/etc/kubernetes/manifests/kube-scheduler.yaml': '',
  '/var/lib/kubelet/config.yaml': restartKubelet,
  '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf': restartKubelet,
  '/etc/kubernetes/kubelet.conf': restartKubelet,
  '/etc/kubernetes/controller-manager.conf': restartPod('kube-controller-manager'),
  '/etc/kubernetes/scheduler.conf': restartPod('kube-scheduler'),
  '/etc/kubernetes/admin.conf': '',
};

/** The parts of a line that get a typo: a key or flag, a scheme, an address, and the end of a path or name. */
const typos: readonly [RegExp, string | ((match: string) => string)][] = [
  [/(?<=^[\s-]*\[?[\w.-]*)\w(?=[:=\]])/g, 'X'],
  [/(?<=["\s$](?:--)?[A-Za-z][\w-]*)\w(?==|(?<=\$\w+)\b)/g, 'X'],
  [
    /\bhttps?(?=:\/\/)|(?<=scheme: )\w+/gi,
    (scheme) => (/s$/i.test(scheme) ? scheme.slice(0, -1) : `${scheme}${scheme === 'HTTP' ? 'S' : 's'}`),
  ],
  [/(?<=\d+\.\d+\.\d+\.\d*)\d(?!\d)/g, '9'],
  [/(?<=[:=] ?["/\w-][^\s=]*)[a-z](?=["\s]|$)/g, 'X'],
];

/** Yields a description of each mutant of a line, and the line that replaces it. */
function* mutate(line: string): Generator<[description: string, replacement: string | undefined]> {
  const describe = (text: string): string => text.trim().replace(/(?<=-data\w?: ).*/, '…');
  yield [`without ${describe(line)}`, undefined];
  const changed = typos.flatMap(([pattern, typo]) =>
    [...line.matchAll(pattern)].map(({ 0: match, index }) => {
      const replacement = typeof typo === 'string' ? typo.toLowerCase() : typo(match);
      return line.slice(0, index) + replacement + line.slice(index + match.length);
    }),
  );
  for (const text of new Set(changed)) if (text !== line && !/-data: /.test(text)) yield [describe(text), text];
}

/** Prints the name and the restart count of each control plane Pod that is ready. */
const listHealthy = `kubectl --request-timeout=1s -n kube-system get pods -l tier=control-plane --no-headers | awk '$2 == "1/1" {print $1, $4}'`;
/** Uses the scheduler, the controller manager, the kubelet's API and the cluster's DNS. */
const runWorkload = `kubectl create deployment probe --image=busybox -- sleep 1d && sleep 15 &&
  kubectl exec deployment/probe -- sh -c 'nslookup kubernetes.default.svc.cluster.local && grep svc.cluster.local /etc/resolv.conf'`;

/** Whether the cluster works with these lines in the file, and prints no notice. */
export async function isUnnoticed(path: keyof typeof mutatedFiles, lines: readonly string[]): Promise<boolean> {
  const { run, cluster } = await openRootSession('solo');
  for (const host of cluster.state.hosts.slice(0, 1)) writeFile(host, path, `${lines.join('\n')}\n`);
  await run(`touch ${path}; ${mutatedFiles[path]}`);
  cluster.advance(cluster.now + 45_000);
  const healthy = await run(listHealthy);
  if (listNotices(cluster.state).length > 0 || healthy.match(/-controlplane \d+$/gm)?.length !== 4) return false;
  // A liveness probe gives up after 80 seconds.
  cluster.advance(cluster.now + 100_000);
  if ((await run(listHealthy)) !== healthy) return false;
  return (await run(`{ ${runWorkload}; } > /dev/null 2>&1; echo $?`)) === '0\n';
}

export async function readLines(path: string): Promise<string[]> {
  const { run } = await openRootSession('solo');
  return (await run(`cat ${path}`)).trimEnd().split('\n');
}

/** Yields the descriptions of the mutants that leave the cluster healthy without a notice. */
export async function* findUnnoticedMutants(path: keyof typeof mutatedFiles): AsyncGenerator<string> {
  const lines = await readLines(path);
  // A description that is already unnoticed on another line needs no second review.
  const found = new Set<string>();
  for (const [i, line] of lines.entries())
    for (const [description, replacement] of mutate(line)) {
      // The test runner needs a turn of the event loop now and then.
      await setImmediate();
      const mutant = lines.toSpliced(i, 1, ...(replacement === undefined ? [] : [replacement]));
      if (found.has(description) || !(await isUnnoticed(path, mutant))) continue;
      found.add(description);
      yield description;
    }
}

// The commands and flags that older courses use, and that kubectl, kubeadm, etcdctl and Helm no longer have.
import type { ProgramRun } from '#lib/effects.ts';
import { sentence } from '../steps.ts';
import type { Cause, CommandTrace } from '../types.ts';
import { inCommand } from './proposals.ts';

/** Maps each usage to its replacement. Without one, the flag or the command is no longer needed. */
export const removedUsages: Readonly<Record<string, string>> = {
  'kubectl alpha debug': 'kubectl debug',
  'kubectl alpha events': 'kubectl events',
  'kubectl apply --prune-whitelist': '--prune-allowlist',
  'kubectl apply --server-dry-run': '--dry-run=server',
  'kubectl drain --delete-local-data': '--delete-emptydir-data',
  'kubectl expose --container-port': '--target-port',
  'kubectl expose --generator': '',
  'kubectl get --export': '-o yaml',
  'kubectl get --show-all': '',
  'kubectl rolling-update': 'kubectl set image deployment/NAME',
  'kubectl run --generator': '',
  'kubectl run --hostport': '--overrides',
  'kubectl run --limits': 'kubectl set resources --local -f FILE -o yaml --limits',
  'kubectl run --replicas': 'kubectl create deployment --replicas',
  'kubectl run --requests': 'kubectl set resources --local -f FILE -o yaml --requests',
  'kubectl run --schedule': 'kubectl create cronjob --schedule',
  'kubectl run --serviceaccount': `--overrides='{"spec":{"serviceAccountName":"NAME"}}'`,
  'kubectl version --short': '',
  'kubeadm alpha certs': 'kubeadm certs',
  'kubeadm alpha kubeconfig': 'kubeadm kubeconfig',
  'kubeadm alpha phase': 'kubeadm init phase',
  'kubeadm config print-default': 'kubeadm config print init-defaults',
  'kubeadm config upload': 'kubeadm init phase upload-config',
  'kubeadm config view': 'kubectl get configmap kubeadm-config -n kube-system -o yaml',
  'kubeadm init --experimental-patches': '--patches',
  'kubeadm init --experimental-upload-certs': '--upload-certs',
  'kubeadm init --skip-preflight-checks': '--ignore-preflight-errors=all',
  'kubeadm join --experimental-control-plane': '--control-plane',
  'kubeadm join --skip-preflight-checks': '--ignore-preflight-errors=all',
  'kubeadm upgrade node config': 'kubeadm upgrade node',
  'kubeadm upgrade node experimental-control-plane': 'kubeadm upgrade node',
  'kubeadm upgrade node --kubelet-version': '',
  'etcdctl snapshot restore': 'etcdutl snapshot restore FILE --data-dir DIRECTORY',
  'etcdctl snapshot status': 'etcdutl snapshot status FILE',
  'etcdctl defrag --data-dir': 'etcdutl defrag --data-dir',
  'etcdctl backup': 'etcdctl snapshot save',
  'etcdctl cluster-health': 'etcdctl endpoint health --cluster',
  'etcdctl ls': 'etcdctl get / --prefix --keys-only',
  'etcdctl mk': 'etcdctl put',
  'etcdctl rm': 'etcdctl del',
  'etcdctl set': 'etcdctl put',
  'etcdctl --ca-file': '--cacert',
  'etcdctl --cert-file': '--cert',
  'etcdctl --key-file': '--key',
  'etcdctl --version': 'etcdctl version',
  'helm delete --purge': 'helm uninstall',
  'helm home': 'helm env',
  'helm init': '',
  'helm install --name': 'helm install NAME CHART',
  'helm list --all': '',
  'helm list -a': '',
  'helm ls --all': '',
  'helm ls -a': '',
  'helm repo add --no-update': '',
  'helm reset': '',
  'helm search KEYWORD': 'helm search repo KEYWORD',
  'helm status --show-desc': '',
  'helm status --show-resources': '',
  'helm template --name': 'helm template NAME CHART',
  'helm upgrade --recreate-pods': 'kubectl rollout restart',
  'helm version --client': '',
};

/** The words of a run, which include those of the program that `kubectl exec` starts in a container. */
const listWords = ({ argv }: ProgramRun): string[] =>
  argv[0] === 'ssh' ? [] : argv.flatMap((arg) => arg.split(/\s+/)).map((word) => word.replace(/=.*|^[^=]*\//g, ''));

/** Whether the words have this usage, and the program has not understood it. */
function isRejected(usage: string, words: readonly string[], output: string): boolean {
  const [program = '', ...path] = usage.split(' ');
  const last = path.pop() ?? '';
  if (![program, ...path].every((word) => words.includes(word))) return false;
  if (last.startsWith('-'))
    return words.includes(last) && new RegExp(`unknown (flag:|shorthand flag: '.' in) ${last}$`, 'm').test(output);
  if (words.includes(last) && output.includes(`unknown command "${last}"`)) return true;

  // A group of commands prints its help for an unknown subcommand, or rejects that subcommand's flags.
  const next = path.length > 0 ? words[words.indexOf(path.at(-1) ?? '') + 1] : undefined;
  const isUsed = last === 'KEYWORD' ? next !== undefined && !/^(hub|repo|-.*)$/.test(next) : next === last;
  return isUsed && /^Usage:|unknown flag|No alpha commands|experimental sub-commands/m.test(output);
}

export function findRemovedUsage({ effects, output }: CommandTrace): Cause | undefined {
  for (const words of effects?.programs.map(listWords) ?? []) {
    const [usage, replacement] = Object.entries(removedUsages).find(([each]) => isRejected(each, words, output)) ?? [];
    if (!usage) continue;
    const flag = / (-\S+)$/.exec(usage)?.[1];
    const text = replacement
      ? sentence('slips.replaced', { usage, replacement })
      : sentence('slips.removed', { usage, part: flag ?? usage });
    return { text, where: [inCommand] };
  }
  return undefined;
}

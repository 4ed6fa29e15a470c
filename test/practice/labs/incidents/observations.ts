// Verifies that a broken cluster shows what the ticket of level 1 reports.

import { copyClusterState } from '#cluster/copy.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { ObservationName } from '#practice/labs/incidents/observations.ts';
import type { FaultObservation } from '#practice/labs/incidents/types.ts';
import { fillPlaceholders, type PlaceholderValues } from '#practice/labs/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';

const request = "__REQUEST__ -m 40 -o /dev/null -w 'status %{http_code}\\n'";

const startPod = (name: string, node: string): string =>
  `kubectl run ${name} --image=nginx:1.29 --image-pull-policy=Always --overrides='{"spec": {"nodeName": "${node}"}}'`;

const connectFrom = (...nodes: [client: string, server: string][]): string => `
  ${startPod('a', '__NODE__')}; ${startPod('b', '__OTHER_NODE__')}
  kubectl expose pod a --port=80; kubectl expose pod b --port=80; sleep 20
  ${nodes.map(([client, server]) => `kubectl exec ${client} -- curl -sS -m 3 ${server}`).join('\n')}`;

const readLogsOn = (node: string): string =>
  `kubectl logs -n kube-system $(kubectl get pods -n kube-system -l k8s-app=kube-proxy --field-selector spec.nodeName=${node} -o name) 2>/dev/null >&2 || echo fails`;

/** A script, and a regular expression for its output. */
const checks: Record<ObservationName, [script: string, pattern: string]> = {
  'api-unavailable': ['kubectl get nodes', 'was refused|Unable to connect to the server'],
  'http-status': [request, '^status __SUBJECT__$'],
  'no-response': [request, '^status 000$'],
  'failing-requests': [`${request}; kubectl get deployments -n __NS__`, '^status (?!200)(?![^]* 0/\\d)'],
  'no-ready-pods': [`${request}; kubectl get deployment __SUBJECT__ -n __NS__`, '^status (?!200)[^]* 0/\\d'],
  'node-not-ready': ['kubectl get node __SUBJECT__', ' NotReady '],
  'nodes-not-ready': ['kubectl get nodes node01 node02', ' NotReady [^]* NotReady '],
  'node-pressure': ['kubectl get node __SUBJECT__; kubectl describe node __SUBJECT__', ' Ready [^]*Pressure +True'],
  'no-pods': ['kubectl get deployment preview; kubectl get pods -l app=preview', '^preview +0/1[^]*No resources'],
  'pod-pending': ['kubectl get pods -l app=preview', ' Pending '],
  'pods-not-starting': [
    `${startPod('a', '__SUBJECT__')}; sleep 30; kubectl get pod a; kubectl get node __SUBJECT__`,
    '^a +0/1[^]* Ready ',
  ],
  'services-unreachable': [connectFrom(['a', 'b'], ['b', 'a']), '^curl: [^]*^curl: '],
  'services-unreachable-from-node': [connectFrom(['a', 'b']), '^curl: '],
  'rollout-stuck': [
    `${request}; kubectl rollout status deployment __SUBJECT__ -n __NS__ --timeout=5s`,
    '^status 200[^]*^error: (timed out|.* exceeded its progress deadline)',
  ],
  'job-incomplete': [
    'kubectl get cronjob __JOB__ -n __NS__ -o jsonpath=last={.status.lastSuccessfulTime}.',
    '^last=\\.',
  ],
  'claim-pending': ['kubectl get pod/notebook pvc/scratch -n analytics', ' Pending [^]* Pending '],
  'logs-fail': [['controlplane', 'node01', 'node02'].map(readLogsOn).join('\n'), '^fails\nfails\nfails'],
  'logs-fail-on-node': [readLogsOn('__SUBJECT__'), '^fails'],
  'metrics-unavailable': ['kubectl top nodes', '^[Ee]rror'],
  'eviction-refused': [
    'for node in node01 node02; do kubectl drain $node --ignore-daemonsets --force --delete-emptydir-data --pod-selector app=__FRONT__ --dry-run=server --timeout=8s; done',
    'error when evicting pods/"__FRONT__',
  ],
};

export const getObservationCheck = (
  { as, subject = '' }: FaultObservation,
  values: PlaceholderValues,
): [script: string, pattern: string] => fillPlaceholders(fillPlaceholders(checks[as], { subject }), values);

/** Returns the output of the commands if it contradicts the observation. The state is not modified. */
export function findContradiction(
  state: ClusterState,
  observation: FaultObservation,
  values: PlaceholderValues,
): string | undefined {
  const [script, pattern] = getObservationCheck(observation, values);
  const { stdout } = runScript(new Cluster(copyClusterState(state), false), `{ ${script}\n} 2>&1`);
  return new RegExp(pattern, 'm').test(stdout) ? undefined : stdout;
}

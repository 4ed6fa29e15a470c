// Composes the solution of an incident: for each fault its symptom, investigation and repair, and then a verification.
import type { ObservationName } from './observations.ts';
import type { Fault } from './types.ts';

/** Commands, with the `#>` patterns of their output. `__SUBJECT__` is as in the observation. */
interface ObservationSteps {
  /** May begin with a note. */
  confirm: string;
  verify: string;
}

const lines = (...texts: readonly string[]): string => texts.join('\n');

const waitUntil = (command: string, pattern: string): string =>
  `until ${command} 2>&1 | grep -qE '${pattern}'; do sleep 5; done`;

/** Waits until the output of the command has a matching line, and shows it. */
const expectOutput = (command: string, pattern: string): string =>
  lines(waitUntil(command, pattern), command, `#> ${pattern}`);

const listNodes = lines('kubectl get nodes', '#> (STATUS|ROLES)');

const readyNodes = lines('kubectl wait --for=condition=Ready nodes --all --timeout=2m', '#> condition met');

const request: ObservationSteps = {
  confirm: lines('__REQUEST__ -m 5 2>&1 || true', '#> <title>|^[^<]'),
  verify: expectOutput('__REQUEST__ -m 5', 'is ready'),
};

const nodes: ObservationSteps = {
  confirm: listNodes,
  verify: lines(waitUntil('kubectl get node __NODE__', ' Ready'), listNodes),
};

const previewPod: ObservationSteps = {
  confirm: lines('kubectl get pods -l app=preview -o wide', '#> (READY|STATUS|NODE )'),
  verify: expectOutput('kubectl get pods -l app=preview', '1/1 +Running'),
};

/** A Pod on `__NODE__` calls a new Service, whose Pod is on the other worker node. */
const testConnection = (wait: string, pattern: string): string =>
  lines(
    `kubectl run test-server --image=nginx:1.29 --port=80 --expose --overrides='{"spec":{"nodeName":"__OTHER_NODE__"}}'`,
    wait,
    `kubectl run test-client --image=busybox:1.37 --overrides='{"spec":{"nodeName":"__NODE__"}}' \\`,
    '  --rm -i --restart=Never -- wget -qO- -T 3 test-server 2>&1 || true',
    `#> ${pattern}`,
    'kubectl delete pod,service test-server',
  );

const connection: ObservationSteps = {
  confirm: lines(
    '# Start a server on one worker node and a client on the other. `nodeName` chooses the node.',
    testConnection('sleep 10', '^wget:'),
  ),
  verify: testConnection('sleep 20', '<title>'),
};

const proxyLogs = 'kubectl logs -n kube-system -l k8s-app=kube-proxy --tail=1';

const logs: ObservationSteps = {
  confirm: lines(
    '# kube-proxy has a Pod on every node, so this tests all of them.',
    `${proxyLogs} 2>&1 || true`,
    '#> ^([eE]rror from server:) .*?": (.*)|^[eE]rror[: ]+(?:You must|from server \\(Forbidden).*',
  ),
  verify: lines(`until ${proxyLogs} > /dev/null 2>&1; do sleep 5; done`, `${proxyLogs} --prefix`, '#> ^(\\[pod/\\S+)'),
};

const rolloutStatus = 'kubectl rollout status deployment __SUBJECT__ -n __NS__';
const pressure = 'kubectl describe node __SUBJECT__';
const trialDrain = 'kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data --dry-run=server --timeout=5s';

const stepsByObservation: Readonly<Record<ObservationName, ObservationSteps>> = {
  'api-unavailable': {
    confirm: lines(
      '# Without the API server, only the tools on the control plane node can show what is wrong.',
      'kubectl get nodes 2>&1 || true',
      '#> ^The connection|^Unable|^Error',
    ),
    verify: lines(waitUntil('kubectl get nodes', 'controlplane +Ready'), listNodes),
  },
  'http-status': request,
  'no-response': request,
  'failing-requests': request,
  'no-ready-pods': request,
  'node-not-ready': nodes,
  'nodes-not-ready': { confirm: listNodes, verify: readyNodes },
  'node-pressure': {
    confirm: lines(pressure, '#> (\\w+Pressure +True) .*(Kubelet\\w+)'),
    verify: lines(pressure, '#> (\\w+Pressure +False)'),
  },
  'no-pods': { confirm: 'kubectl get deployment preview', verify: previewPod.verify },
  'pod-pending': previewPod,
  'pods-not-starting': {
    confirm: lines(
      'kubectl get pods -A --field-selector spec.nodeName=__SUBJECT__',
      '#> (\\S+) +0/\\d +([A-BD-Z]\\S+|C[^o]\\S+|Con\\S+)',
    ),
    verify: lines(
      `kubectl run test --image=busybox:1.37 --overrides='{"spec":{"nodeName":"__SUBJECT__"}}' \\`,
      '  --rm -i --restart=Never --pod-running-timeout=2m -- echo started',
      '#> ^started',
    ),
  },
  'services-unreachable': connection,
  'services-unreachable-from-node': connection,
  'rollout-stuck': {
    confirm: `${rolloutStatus} --timeout=5s 2>&1 || true`,
    // The command itself does not wait while the Deployment still has the condition of its exceeded deadline.
    verify: lines(waitUntil(`${rolloutStatus} --watch=false`, 'successfully'), rolloutStatus, '#> successfully'),
  },
  'job-incomplete': {
    confirm: lines(
      '# You need not wait for the schedule: create a Job from the CronJob.',
      'kubectl create job trial --from=cronjob/__JOB__ -n __NS__',
      'sleep 20',
      'kubectl get job trial -n __NS__',
    ),
    verify: lines(
      'kubectl delete job trial -n __NS__ --ignore-not-found',
      'kubectl create job trial --from=cronjob/__JOB__ -n __NS__',
      expectOutput('kubectl get job trial -n __NS__', 'Complete'),
      'kubectl delete job trial -n __NS__',
    ),
  },
  'claim-pending': {
    confirm: lines('kubectl get pvc -n analytics', '#> (STATUS|STORAGECLASS)'),
    verify: expectOutput('kubectl get pod notebook -n analytics', '1/1 +Running'),
  },
  'logs-fail': logs,
  'logs-fail-on-node': logs,
  'metrics-unavailable': {
    confirm: 'kubectl top nodes 2>&1 || true',
    verify: lines(waitUntil('kubectl top nodes', 'node02 +[0-9]+m'), 'kubectl top nodes'),
  },
  'eviction-refused': {
    confirm: lines(
      '# A server-side dry run asks for each eviction without performing it.',
      `${trialDrain} 2>&1 || true`,
      '#> ^(error when evicting \\S+) .*?: (.*(?:budget|Budget).*)',
    ),
    verify: lines('sleep 10', `${trialDrain} 2>&1`, '#> drained'),
  },
};

const commandsOf = ({ observed: { as, subject } }: Fault, part: keyof ObservationSteps): string =>
  stepsByObservation[as][part].replaceAll('__SUBJECT__', String(subject));

const investigate = (fault: Fault, index: number): string =>
  lines(
    index === 0 ? '# Confirm the symptom' : '# Confirm what still fails',
    commandsOf(fault, 'confirm'),
    '',
    fault.investigation.trim(),
    '',
    fault.repair.trim(),
    '',
  );

/** The faults are in the order of diagnosis. */
export const composeIncidentSolution = (faults: readonly Fault[]): string =>
  lines(
    ...faults.map(investigate),
    `# Verify that the ${faults.length > 1 ? 'symptoms are' : 'symptom is'} gone`,
    ...new Set(faults.map((fault) => commandsOf(fault, 'verify'))),
    '',
  );

// Composes the solution of an incident: for each fault its symptom, investigation and repair, and then a verification.
import { guideOf } from './layers.ts';
import type { ObservationName } from './observations.ts';
import type { SymptomName } from './symptoms.ts';
import type { Fault } from './types.ts';

/** Commands, with the `#>` patterns of their output. `__SUBJECT__` is as in the observation. */
interface ObservationSteps {
  /** May begin with a note. */
  confirm: string;
  /** Replaces `confirm` if the task does not name the failing object. */
  locate?: string;
  /** A step that begins the investigation, unless another fault breaks the same request. */
  trace?: string;
  /** May begin with a note. */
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

const requestToReadyPods: ObservationSteps = {
  ...request,
  // During a rollout, the faulty Pods still get some of the requests.
  verify: lines('until kubectl rollout status deployment -n __NS__ > /dev/null 2>&1; do sleep 5; done', request.verify),
  trace: lines(
    '# List the Deployments',
    '# Each tier has ready Pods, so follow the request.',
    'kubectl get deployments -n __NS__',
    '#> ^__FRONT__ +[1-9]',
    '#> ^__BACK__ +[1-9]',
    '#> \\d/[1-9]',
  ),
};

const controlPlanePods = 'kubectl get pods -n kube-system -l tier=control-plane';

const nodes: ObservationSteps = {
  confirm: listNodes,
  verify: lines(waitUntil('kubectl get node __NODE__', ' Ready'), listNodes),
};

const previewPod: ObservationSteps = {
  confirm: lines('kubectl get pods -l app=preview -o wide', '#> (READY|STATUS|NODE )'),
  locate: lines(
    '# Look in all namespaces for Pods that are not running. If several are Pending, one of them is enough to find the cause.',
    'kubectl get pods -A -L app',
    '#> ^default +(preview\\S+) +0/1 +(Pending) .* (preview)$|^kube-system +kube-scheduler\\S+ +0/1',
  ),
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
    '# Start a server on one worker node and a client on the other. `--overrides` sets `nodeName`, which chooses the node.',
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
const findFrontNode = lines(
  'kubectl get pods -n __NS__ -o wide',
  '#> ^__FRONT__-.* Running .* (node0\\d)',
  `node=$(kubectl get pods -n __NS__ -l app=__FRONT__ --field-selector status.phase=Running -o jsonpath='{.items[0].spec.nodeName}')`,
);
const trialDrain =
  'kubectl drain $node --ignore-daemonsets --delete-emptydir-data --force --dry-run=server --timeout=5s';

const stepsByObservation: Readonly<Record<ObservationName, ObservationSteps>> = {
  'api-unavailable': {
    confirm: lines(
      '# Without the API server, only the tools on the control plane node can show what is wrong.',
      'kubectl get nodes 2>&1 || true',
      '#> ^The connection|^Unable|^Error',
    ),
    verify: lines(
      waitUntil(`${controlPlanePods} 2>&1 | grep -c '1/1 *Running'`, '^4'),
      controlPlanePods,
      '#> (1/1) +(Running)',
    ),
  },
  'http-status': requestToReadyPods,
  'no-response': requestToReadyPods,
  'failing-requests': requestToReadyPods,
  'no-ready-pods': request,
  'node-not-ready': nodes,
  'nodes-not-ready': { confirm: listNodes, verify: readyNodes },
  'node-pressure': {
    confirm: lines(pressure, '#> (\\w+Pressure +True) .*(Kubelet\\w+)'),
    locate: lines(
      '# `kubectl get nodes` does not show pressure, so read the conditions of all nodes.',
      "kubectl describe nodes | grep -E '^Name:|Pressure +True'",
      '#> ^Name:',
      '#> (\\w+Pressure +True) .*(Kubelet\\w+)',
    ),
    verify: lines(pressure, '#> (\\w+Pressure +False)'),
  },
  'no-pods': {
    confirm: lines('kubectl get deployment preview -o wide', '#> (READY|UP-TO-DATE|SELECTOR)'),
    locate: lines(
      '# Look in all namespaces for Deployments that lack Pods.',
      'kubectl get deployments -A -o wide',
      '#> ^default +(preview) +(0/1) +(0) .* (app=preview)$',
    ),
    verify: previewPod.verify,
  },
  'pod-pending': previewPod,
  'pods-not-starting': {
    confirm: lines(
      'kubectl get pods -A --field-selector spec.nodeName=__SUBJECT__',
      '#> (\\S+) +0/\\d +([A-BD-Z]\\S+|C[^o]\\S+|Con\\S+)',
    ),
    locate: lines(
      '# Look in all namespaces for Pods that are not running, and note their node.',
      'kubectl get pods -A -o wide',
      '#> (\\S+) +0/\\d +([A-BD-Z]\\S+|C[^o]\\S+|Con\\S+) .* (__SUBJECT__) ',
    ),
    verify: lines(
      '# The test Pod must run on `__SUBJECT__`. `kubectl run` has no flag for that, so `--overrides` sets `nodeName`.',
      `kubectl run test --image=busybox:1.37 --overrides='{"spec":{"nodeName":"__SUBJECT__"}}' \\`,
      '  --rm -i --restart=Never --pod-running-timeout=2m -- echo started',
      '#> ^started',
    ),
  },
  'services-unreachable': connection,
  'services-unreachable-from-node': connection,
  'rollout-stuck': {
    confirm: `${rolloutStatus} --timeout=5s 2>&1 || true`,
    locate: lines(
      '# Without a name, the command reports on the Deployments of the namespace in turn.',
      'kubectl rollout status deployment -n __NS__ --watch=false 2>&1 || true',
      '#> (?:Waiting for|error:) deployment "__SUBJECT__"',
    ),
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
    locate: lines('kubectl get pvc -A', '#> (NAME) +(STATUS) .*(STORAGECLASS)', '#> Pending'),
    verify: expectOutput('kubectl get pods -n analytics', '1/1 +Running'),
  },
  'logs-fail': logs,
  'logs-fail-on-node': logs,
  'metrics-unavailable': {
    confirm: 'kubectl top nodes 2>&1 || true',
    verify: lines(waitUntil('kubectl top nodes', 'node02 +[0-9]+m'), 'kubectl top nodes', '#> \\d+m '),
  },
  'eviction-refused': {
    confirm: lines(
      '# Choose a node that runs the application. A server-side dry run requests each eviction without performing it, so `--force`, which includes Pods without a controller, is safe.',
      findFrontNode,
      `${trialDrain} 2>&1 || true`,
      '#> ^(error when evicting \\S+) .*?: (.*(?:budget|Budget).*)',
    ),
    verify: lines('sleep 10', findFrontNode, `${trialDrain} 2>&1`, '#> ^node/\\S+ drained'),
  },
};

/** Each completes "Verify that". */
const verifiedStates: Readonly<Record<SymptomName, string>> = {
  api: 'all control plane components are running',
  outage: 'the application responds',
  node: 'the nodes are healthy',
  pods: 'new Pods start',
  network: 'a new Pod can reach a new Service',
  rollout: 'the rollout completes',
  job: 'a new Job completes',
  volumes: 'the Pod has its volume and is running',
  logs: 'logs can be read on every node',
  metrics: 'every node has metrics',
  drain: 'the node can be drained',
};

const fillSubject = ({ observed }: Fault, script: string): string =>
  script.replaceAll('__SUBJECT__', String(observed.subject));

/** Until a repair has taken effect, the output shows the old failure. Controllers need longest after the API was down. */
const waitForEffect = ({ symptom }: Fault): string => `sleep ${symptom === 'api' ? 90 : 30}`;

const retryInitContainer = (tier: string): string =>
  lines(
    `# Replace the Pods of \`${tier}\` that have not started`,
    '# Until a back-off ends, a log can still show the fault that you have just repaired.',
    `kubectl delete pods -n __NS__ -l app=${tier} --field-selector status.phase=Pending`,
    'sleep 20',
  );

function investigate(fault: Fault, index: number, faults: readonly Fault[]): string {
  const { confirm, locate = confirm, trace } = stepsByObservation[fault.observed.as];
  const later = faults.slice(index + 1);
  const leavesSameTrace = (other: Fault): boolean => Boolean(fault.trace && other.trace?.startsWith(fault.trace));
  const isMasked =
    trace !== undefined && later.some((other) => other.symptom === fault.symptom && !leavesSameTrace(other));
  const confirmation = lines(
    index > 0 ? '# Confirm what still fails' : '# Confirm the symptom',
    ...(isMasked
      ? [`# An error can hide others, so check the layers from the lowest up. ${guideOf(fault).advice}`]
      : []),
    faults.length > 1 ? locate : confirm,
  );
  const repair = later.length > 0 ? lines(fault.repair.trim(), waitForEffect(fault)) : fault.repair;

  // A crashing Pod can be ready for a moment, so a failed rollout may have replaced all Pods of its tier.
  const hasReadyTiers = later.every(({ symptom }) => symptom !== 'rollout');
  const traces = hasReadyTiers ? [trace, fault.trace] : [fault.trace];
  const retry = index > 0 && fault.initClient && retryInitContainer(fault.initClient);
  const steps = [confirmation, ...(isMasked ? [] : traces), retry, fault.investigation, repair];
  return fillSubject(fault, lines(...steps.flatMap((step) => (step ? [step.trim(), ''] : []))));
}

/** The Pods of a failed node are recreated on another one, where an outage can make their init containers crash. */
const endBackOffs = (faults: readonly Fault[]): string[] =>
  ['node', 'outage'].every((each) => faults.some(({ symptom }) => symptom === each))
    ? [
        lines(
          '# Replace any Pod that has not started',
          '# Otherwise, its back-off can last five more minutes.',
          'kubectl delete pods -n __NS__ --field-selector status.phase=Pending',
          '',
        ),
      ]
    : [];

const verify = (fault: Fault): string =>
  fillSubject(
    fault,
    lines(`# Verify that ${verifiedStates[fault.symptom]}`, stepsByObservation[fault.observed.as].verify, ''),
  );

/**
 * Many investigations read logs, a Pod shows why it cannot start only once it is scheduled, and a test of the network
 * starts Pods on both worker nodes.
 */
const blocksInvestigation = (fault: Fault, other: Fault): boolean =>
  (fault.symptom === 'logs' && other.symptom !== 'api' && other.symptom !== 'node') ||
  (fault.observed.as === 'pod-pending' && other.observed.as === 'pods-not-starting') ||
  ((fault.symptom === 'node' || fault.observed.as === 'pods-not-starting') && other.symptom === 'network');

/** metrics-server is a workload: it needs the nodes and the Pod network, and no other repair needs it. */
const isMetricsFault = ({ symptom }: Fault): boolean => symptom === 'metrics';

export function orderRepairs(faults: readonly Fault[]): Fault[] {
  const ordered: Fault[] = [];
  for (const fault of faults.filter((each) => !isMetricsFault(each))) {
    const index = ordered.findIndex((other) => blocksInvestigation(fault, other));
    ordered.splice(index < 0 ? ordered.length : index, 0, fault);
  }
  return [...ordered, ...faults.filter(isMetricsFault)];
}

/** The faults are in the order of diagnosis. */
export const composeIncidentSolution = (faults: readonly Fault[]): string =>
  lines(
    ...orderRepairs(faults).map(investigate),
    ...endBackOffs(faults),
    ...new Set(faults.map(verify)),
    ...faults.flatMap((fault) => fault.verification ?? []),
  );

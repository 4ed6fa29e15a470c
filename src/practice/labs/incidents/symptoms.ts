// The symptoms that a ticket can report.
import type { SymptomHelp } from '../pages/references.ts';
import type { HealthAspect } from './health/aspects.ts';

interface Symptom {
  title: string;
  /** The phrasings of a ticket's first sentence. Levels 2 and 3 use the first one. */
  reports: readonly [string, string, string];
  /** The health check that fails. */
  aspect: HealthAspect;
  /** Commands that show the symptom. They leave the objects that they create, which `why` needs. */
  confirm: string;
  /** The command of the first hint, if it is not `confirm`. Its method is in `locales/LANGUAGE/why/hints.yaml`. */
  firstLook?: string;
  /** It must suit every fault with this symptom. */
  help: SymptomHelp;
  /** What it adds to the target time, because the diagnosis or the repair is usually on a host. */
  extraMinutes?: number;
}

const testConnection = [
  `kubectl run test-server --image=nginx:1.29 --overrides='{"spec": {"nodeName": "__OTHER_NODE__"}}'`,
  'kubectl expose pod test-server --port=80',
  `kubectl run test-client --image=busybox:1.37 --overrides='{"spec": {"nodeName": "__NODE__"}}' \\`,
  `  --restart=Never --rm -i -- sh -c 'sleep 10; wget -qO- -T 3 test-server'`,
];

/** From the most to the least urgent. */
export const symptoms = {
  api: {
    title: 'The cluster cannot be managed',
    reports: [
      '`kubectl` commands fail for all administrators.',
      'The cluster has been unmanageable since a maintenance window.',
      'A kubeadm cluster stopped working after a change that was not documented.',
    ],
    aspect: 'nodes',
    help: { passage: 'control-plane#if-kubectl-cannot-connect', tutorial: 'repair' },
    confirm: 'kubectl get nodes',
    firstLook: 'ssh controlplane sudo crictl ps -a',
    extraMinutes: 4,
  },
  outage: {
    title: 'The application is failing',
    reports: [
      'Users report that some or all requests to the application fail.',
      'The application has been down for about ten minutes.',
      'The external health check of the application has raised an alert.',
    ],
    aspect: 'application',
    help: { passage: 'service-faults#overview', tutorial: 'troubleshooting' },
    confirm: 'timeout 10 __REQUEST__',
    firstLook: '__REQUEST__ -m 5\nkubectl get pods,services,endpointslices -n __NS__',
  },
  node: {
    title: 'A node is unhealthy',
    reports: [
      'Monitoring reports that at least one node is unhealthy.',
      'The cluster has lost capacity since a maintenance window.',
      'The on-call engineer was paged about the health of the nodes.',
    ],
    aspect: 'nodes',
    help: { passage: 'nodes#check-the-node', tutorial: 'node' },
    confirm: 'kubectl get nodes',
    extraMinutes: 2,
  },
  pods: {
    title: 'New Pods do not start',
    reports: [
      'Several teams report that their new Pods do not start, or start only on some nodes.',
      'A team cannot deploy a new workload to the cluster.',
      'Existing workloads are running, but a new one does not come up.',
    ],
    aspect: 'pods',
    help: { passage: 'pods#overview', tutorial: 'control-plane' },
    confirm: 'kubectl get pods -A -o wide',
  },
  network: {
    title: 'Pods cannot reach Services',
    reports: [
      'Several teams report that some of their new Pods cannot connect to their Services.',
      'A team has deployed two new workloads, which cannot communicate.',
      'A connectivity test of the cluster network has failed.',
    ],
    aspect: 'network',
    help: { passage: 'service-faults#overview', tutorial: 'repair-network' },
    confirm: testConnection.join('\n'),
    extraMinutes: 2,
  },
  rollout: {
    title: 'A rollout does not complete',
    reports: [
      'The release pipeline timed out while it waited for the Pods of the application to be replaced.',
      'A new version of an application was deployed, but its old Pods are still serving.',
      'A release has been in progress for about ten minutes.',
    ],
    aspect: 'rollouts',
    help: { passage: 'pods#overview', tutorial: 'troubleshooting' },
    confirm: 'kubectl get deployments,pods -n __NS__',
    firstLook: 'kubectl get replicasets,pods -n __NS__',
  },
  job: {
    title: 'A scheduled Job does not complete',
    reports: [
      'The CronJob `__JOB__` no longer completes its runs.',
      'A team is waiting for the hourly results of CronJob `__JOB__`.',
      'Monitoring reports that CronJob `__JOB__` is overdue.',
    ],
    aspect: 'jobs',
    help: { passage: 'jobs#if-a-job-does-not-complete', tutorial: 'workloads' },
    confirm: 'kubectl get cronjobs,jobs -n __NS__',
    firstLook: 'kubectl get cronjobs,jobs,pods -n __NS__',
  },
  volumes: {
    title: 'New Pods with volumes do not start',
    reports: [
      'Another team reports that its new Pods do not start if they request persistent storage.',
      'Dynamic volume provisioning no longer works in the cluster.',
      'The analytics team cannot start a workload that needs persistent storage.',
    ],
    aspect: 'pods',
    help: { passage: 'persistent-volumes#if-a-pvc-stays-pending', tutorial: 'storage-classes' },
    confirm: 'kubectl get pvc -A',
  },
  logs: {
    title: 'Pods cannot be debugged',
    reports: [
      'Developers report that `kubectl logs` and `kubectl exec` fail for some or all Pods.',
      'A developer cannot use `kubectl logs` or `kubectl exec` to debug an application.',
      '`kubectl logs` and `kubectl exec` have stopped working since a maintenance window.',
    ],
    aspect: 'operations',
    help: { passage: 'kubelet#the-kubelet-s-api', tutorial: 'request' },
    confirm: 'kubectl logs -n kube-system -l k8s-app=kube-proxy --tail=1',
    extraMinutes: 2,
  },
  metrics: {
    title: 'Resource metrics are missing',
    reports: [
      'The capacity dashboard, which uses the same data as `kubectl top`, is empty.',
      'You need to find the node with the highest CPU usage.',
      'The operations team no longer gets resource metrics from the cluster.',
    ],
    aspect: 'operations',
    help: { passage: 'usage#if-metrics-are-missing' },
    confirm: 'kubectl top nodes',
    firstLook: 'kubectl describe apiservice v1beta1.metrics.k8s.io',
  },
  drain: {
    title: 'A node cannot be drained',
    reports: [
      'Node maintenance was canceled because `kubectl drain` did not finish.',
      'The worker nodes are due for a kernel update, but a trial drain timed out.',
      'An upgrade of the worker nodes is blocked, because `kubectl drain` keeps retrying.',
    ],
    aspect: 'operations',
    help: { passage: 'node-maintenance#overview' },
    confirm: 'kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data --dry-run=server --timeout=5s',
  },
} as const satisfies Record<string, Symptom>;

export type SymptomName = keyof typeof symptoms;

export const symptomNames = Object.keys(symptoms) as SymptomName[];

export const extraMinutesOf = (name: SymptomName): number => (symptoms[name] as Symptom).extraMinutes ?? 0;

/** The commands from which `why` starts if they fail. */
export const failingCommandOf = (name: SymptomName): string => symptoms[name].confirm;

export const firstLookOf = (name: SymptomName): string =>
  (symptoms[name] as Symptom).firstLook ?? symptoms[name].confirm;

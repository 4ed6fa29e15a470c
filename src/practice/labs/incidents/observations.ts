// What a ticket of level 1 reports: the failing node or object, the error that its users see, and the end state. Many
// causes lead to each observation.
import type { SymptomHelp } from '../pages/references.ts';
import type { SymptomName } from './symptoms.ts';

interface Observation {
  symptom: SymptomName;
  /** `__SUBJECT__` stands for the node, the Deployment or the status code that the fault names. */
  text: string;
  /** Completes "Ensure that". */
  endState: string;
  /** Replaces that of the symptom, if the text says more. */
  help?: SymptomHelp;
}

const applicationResponds = 'every request to the application succeeds';
const previewPod = 'The Pod labeled `app=preview` in namespace `default`';
const workloadsStartPods = 'every workload in the namespace can start new Pods';
const podsStart = 'new Pods start on every worker node';
const servicesRespond = 'Pods on every node can reach new and existing Services by name';
const logsWork = '`kubectl logs` and `kubectl exec` work for Pods on every node';

export const observations = {
  'api-unavailable': {
    symptom: 'api',
    text: '`kubectl get nodes` gets no response from the API server on `controlplane`.',
    endState: '`kubectl` works, all control plane components are running, and the existing objects are available',
  },
  'http-status': {
    symptom: 'outage',
    text: '`__REQUEST__` returns HTTP status __SUBJECT__.',
    endState: applicationResponds,
  },
  'no-response': {
    symptom: 'outage',
    text: '`__REQUEST__` gets no response.',
    endState: applicationResponds,
  },
  'failing-requests': {
    symptom: 'outage',
    text: '`__REQUEST__` fails, although all Pods of the application are ready.',
    endState: applicationResponds,
  },
  'no-ready-pods': {
    symptom: 'outage',
    text: '`__REQUEST__` fails, and Deployment `__SUBJECT__` has no ready Pods.',
    endState: `\`__SUBJECT__\` is available, ${applicationResponds}, and ${workloadsStartPods}`,
    help: { passage: 'pods#overview', tutorial: 'troubleshooting' },
  },
  'node-not-ready': {
    symptom: 'node',
    text: 'Node `__SUBJECT__` is in the `NotReady` state.',
    endState: '`__SUBJECT__` is `Ready` and can run Pods',
  },
  'nodes-not-ready': {
    symptom: 'node',
    text: 'Several nodes are in the `NotReady` state.',
    endState: 'all nodes are `Ready` and can run Pods',
  },
  'node-pressure': {
    symptom: 'node',
    text: 'Node `__SUBJECT__` is `Ready`, but it reports a pressure condition.',
    endState: '`__SUBJECT__` reports no pressure and can run Pods',
  },
  'no-pods': {
    symptom: 'pods',
    text: 'Deployment `preview` in namespace `default` has no Pods.',
    endState: `\`preview\` is available and ${podsStart}`,
    help: { passage: 'pods#if-no-pod-is-created', tutorial: 'control-plane' },
  },
  'pod-pending': {
    symptom: 'pods',
    text: `${previewPod} stays \`Pending\`.`,
    endState: `this Pod is running and ${podsStart}`,
    help: { passage: 'pods#if-a-pod-stays-pending', tutorial: 'control-plane' },
  },
  'pods-not-starting': {
    symptom: 'pods',
    text: 'New Pods are scheduled to node `__SUBJECT__`, but their containers do not start.',
    endState: podsStart,
    help: { passage: 'pods#overview' },
  },
  'services-unreachable': {
    symptom: 'network',
    text: 'Requests from a new Pod to a new Service fail on every worker node.',
    endState: servicesRespond,
  },
  'services-unreachable-from-node': {
    symptom: 'network',
    text: 'Requests from a new Pod on node `__SUBJECT__` to a new Service on the other worker node fail.',
    endState: servicesRespond,
  },
  'rollout-stuck': {
    symptom: 'rollout',
    text: '`kubectl rollout status` does not finish for Deployment `__SUBJECT__` in namespace `__NS__`.',
    endState: `the rollout of \`__SUBJECT__\` completes, later rollouts can complete too, and ${workloadsStartPods}`,
  },
  'job-incomplete': {
    symptom: 'job',
    text: 'In namespace `__NS__`, no Job has completed for its latest scheduled time.',
    endState: 'new Jobs of `__JOB__` do their work and complete',
  },
  'claim-pending': {
    symptom: 'volumes',
    text: 'In namespace `analytics`, Pod `notebook` and its PersistentVolumeClaim `scratch` stay `Pending`.',
    endState: '`notebook` is running, and that a new PersistentVolumeClaim without a `storageClassName` gets a volume',
  },
  'logs-fail': {
    symptom: 'logs',
    text: 'The commands return an error for Pods on every node, but `kubectl get` works.',
    endState: logsWork,
  },
  'logs-fail-on-node': {
    symptom: 'logs',
    text: 'The commands return an error for every Pod on node `__SUBJECT__`.',
    endState: logsWork,
  },
  'metrics-unavailable': {
    symptom: 'metrics',
    text: '`kubectl top nodes` returns an error.',
    endState: '`kubectl top nodes` shows the usage of every node',
  },
  'eviction-refused': {
    symptom: 'drain',
    text: 'The Pods of Deployment `__FRONT__` in namespace `__NS__` cannot be evicted.',
    endState: 'either worker node can be drained without an outage of `__FRONT__`. Leave both nodes schedulable',
  },
} as const satisfies Record<string, Observation>;

export type ObservationName = keyof typeof observations;

export const observationNames = Object.keys(observations) as ObservationName[];

export const helpOfObservation = (name: ObservationName): SymptomHelp | undefined =>
  (observations[name] as Observation).help;

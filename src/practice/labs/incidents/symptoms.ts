// The symptoms that a ticket can report. Faults with the same symptom produce the same task.
import type { HealthAspect } from './health/aspects.ts';

interface Symptom {
  title: string;
  ticket: string;
  /** The health check that fails. */
  aspect: HealthAspect;
  /** Commands that show the symptom. */
  confirm: string;
  /** Replaces `confirm` for `why`, which needs the objects that the commands create. */
  failing?: string;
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
    ticket: '`kubectl` commands fail for all administrators.',
    aspect: 'nodes',
    confirm: 'kubectl get nodes',
  },
  outage: {
    title: 'The application is failing',
    ticket: 'Users report that some or all requests to the application fail.',
    aspect: 'application',
    confirm: 'timeout 10 __REQUEST__',
  },
  node: {
    title: 'A node is unhealthy',
    ticket: 'Monitoring reports that at least one node is unhealthy.',
    aspect: 'nodes',
    confirm: 'kubectl get nodes',
  },
  pods: {
    title: 'New Pods do not start',
    ticket: 'Several teams report that their new Pods do not start, or start only on some nodes.',
    aspect: 'pods',
    confirm: 'kubectl get pods -A -o wide',
  },
  network: {
    title: 'Pods cannot reach Services',
    ticket: 'Several teams report that some of their new Pods cannot connect to their Services.',
    aspect: 'network',
    confirm: [...testConnection, 'kubectl delete pod,service test-server'].join('\n'),
    failing: testConnection.join('\n'),
  },
  rollout: {
    title: 'A rollout does not complete',
    ticket: 'The release pipeline timed out while it waited for the Pods of the application to be replaced.',
    aspect: 'rollouts',
    confirm: 'kubectl get deployments,pods -n __NS__',
  },
  job: {
    title: 'A scheduled Job does not complete',
    ticket: 'The CronJob `__JOB__` no longer completes its runs.',
    aspect: 'jobs',
    confirm: 'kubectl get cronjobs,jobs -n __NS__',
  },
  volumes: {
    title: 'New Pods with volumes do not start',
    ticket: 'Another team reports that its new Pods do not start if they request persistent storage.',
    aspect: 'pods',
    confirm: 'kubectl get pvc -A',
  },
  logs: {
    title: 'Pods cannot be debugged',
    ticket: 'Developers report that `kubectl logs` and `kubectl exec` fail for some or all Pods.',
    aspect: 'operations',
    confirm: 'kubectl logs -n kube-system -l k8s-app=kube-proxy --tail=1',
  },
  metrics: {
    title: 'Resource metrics are missing',
    ticket: 'The capacity dashboard, which uses the same data as `kubectl top`, is empty.',
    aspect: 'operations',
    confirm: 'kubectl top nodes',
  },
  drain: {
    title: 'A node cannot be drained',
    ticket: 'Node maintenance was canceled because `kubectl drain` did not finish.',
    aspect: 'operations',
    confirm: 'kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data --dry-run=server --timeout=5s',
  },
} as const satisfies Record<string, Symptom>;

export type SymptomName = keyof typeof symptoms;

export const symptomNames = Object.keys(symptoms) as SymptomName[];

/** The commands from which `why` starts if they fail. */
export const failingCommandOf = (name: SymptomName): string => {
  const { failing, confirm }: Symptom = symptoms[name];
  return failing ?? confirm;
};

// The aspects of health on which every incident is graded. Their weights add up to 100.
import type { CheckSpec, Finding } from '../../checks/kind.ts';

export const healthAspects = {
  application: {
    title: 'The application responds',
    why: 'Users need every request to succeed, including after the Pods are replaced.',
    weight: 15,
  },
  rollouts: {
    title: 'The workloads are available and can be rolled out',
    why: 'Old Pods can keep serving while their replacements cannot start.',
    weight: 10,
  },
  jobs: {
    title: 'Scheduled Jobs complete',
    why: 'A failing CronJob does not affect requests, so it is easy to overlook.',
    weight: 5,
  },
  nodes: {
    title: 'The API server and all nodes are healthy',
    why: 'Running Pods outlive a broken control plane or kubelet, but nothing replaces them.',
    weight: 10,
  },
  pods: {
    title: 'New Pods start on every worker node',
    why: 'A Ready node is of no use if Pods cannot be scheduled, pull images, mount volumes or start there.',
    weight: 10,
  },
  network: {
    title: 'New Pods reach new Services by name',
    why: 'Existing connections and rules can hide a fault in DNS, kube-proxy or the Pod network.',
    weight: 5,
  },
  operations: {
    title: 'Logs, exec, metrics and draining work',
    why: 'Administrators depend on these to diagnose and maintain the cluster.',
    weight: 5,
  },
  reboot: {
    title: 'The cluster recovers from a reboot',
    why: 'A repair that changes only the running state is lost when the host restarts.',
    weight: 10,
  },
  data: {
    title: 'The data is intact',
    why: 'Replacing a volume can end an outage, but the data on it does not come back.',
    weight: 10,
  },
  safeguards: {
    title: 'Probes, limits, policies and other workloads are still in place',
    why: 'Removing a safeguard hides the symptom and leaves the cluster unprotected.',
    weight: 10,
  },
  permissions: {
    title: 'No access was added and no setting was weakened',
    why: 'Broad access or a weaker setting makes an error disappear, and then remains as a risk.',
    weight: 5,
  },
  workarounds: {
    title: 'No workaround hides a fault',
    why: 'A workaround leaves the cause in place, or changes what the application does and who can reach it.',
    weight: 5,
  },
} as const satisfies Record<string, Pick<CheckSpec, 'title' | 'why' | 'weight'>>;

export type HealthAspect = keyof typeof healthAspects;

export type HealthFindings = Partial<Record<HealthAspect, readonly Finding[]>>;

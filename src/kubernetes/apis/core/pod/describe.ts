// The output of `kubectl describe pod`.

import { writeShortConditions } from '../../describe/conditions.ts';
import { writeContainers, writeResources, writeSeccomp } from '../../describe/containers.ts';
import type { Describer, EventReference } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import { writeController, writeLabels, writeLabelsAndAnnotations, writeName } from '../../describe/metadata.ts';
import { writeSchedulingGroup, writeSpreadConstraints, writeTolerations } from '../../describe/scheduling.ts';
import { writeVolumes } from '../../describe/volumes.ts';
import { formatTimeSince } from '../../support/columns.ts';
import type { Pod, PodStatus } from '../../types.ts';
import { mirrorAnnotation } from './annotations.ts';
import { qosClass } from './qos.ts';

function writeScheduling(out: DescribeWriter, { spec, status = {} }: Pod): void {
  if (spec.priority !== undefined) out.field('Priority', spec.priority);
  if (spec.priorityClassName) out.field('Priority Class Name', spec.priorityClassName);
  if (spec.runtimeClassName) out.field('Runtime Class Name', spec.runtimeClassName);
  if (spec.serviceAccountName) out.field('Service Account', spec.serviceAccountName);
  out.field('Node', spec.nodeName ? `${spec.nodeName}/${status.hostIP ?? ''}` : '<none>');
  if (status.startTime) out.field('Start Time', out.time(status.startTime));
}

function writeStatus(out: DescribeWriter, { metadata, spec, status = {} }: Pod, now: number): void {
  if (metadata.deletionTimestamp && status.phase !== 'Failed' && status.phase !== 'Succeeded') {
    out.field('Status', `Terminating (lasts ${formatTimeSince(metadata.deletionTimestamp, now)})`);
    out.field('Termination Grace Period', `${metadata.deletionGracePeriodSeconds}s`);
  } else {
    out.field('Status', status.phase ?? '');
  }
  if (status.reason) out.field('Reason', status.reason);
  if (status.message) out.field('Message', status.message);
  writeSeccomp(out, spec.securityContext?.seccompProfile, 0, 0);
}

function writeAddresses(out: DescribeWriter, { podIP = '', podIPs = [] }: PodStatus = {}): void {
  out.field('IP', podIP);
  if (podIPs.length === 0) out.field('IPs', '<none>');
  else out.heading('IPs');
  for (const { ip } of podIPs) out.field('IP', ip, 1);
}

function writeReadinessGates(out: DescribeWriter, { spec, status }: Pod): void {
  if (!spec.readinessGates?.length) return;
  out.heading('Readiness Gates');
  out.row(1, 'Type', 'Status');
  for (const { conditionType } of spec.readinessGates) {
    const condition = (status?.conditions ?? []).find((each) => each.type === conditionType);
    out.row(1, `${conditionType} `, `${condition?.status ?? '<none>'} `);
  }
}

function writeAllContainers(out: DescribeWriter, pod: Pod): void {
  const { spec, status = {} } = pod;
  if (spec.initContainers?.length)
    writeContainers(out, 'Init Containers', spec.initContainers, { statuses: status.initContainerStatuses, pod });
  writeContainers(out, 'Containers', spec.containers, { statuses: status.containerStatuses, pod });
  if (spec.ephemeralContainers?.length)
    writeContainers(out, 'Ephemeral Containers', spec.ephemeralContainers, {
      statuses: status.ephemeralContainerStatuses,
      pod,
    });
}

/** The Events of a mirror Pod are recorded by the kubelet under the static Pod's UID. */
function eventsOf({ metadata }: Pod): EventReference[] {
  return [
    {
      name: metadata.name,
      namespace: metadata.namespace,
      uid: metadata.annotations?.[mirrorAnnotation] ?? metadata.uid,
    },
  ];
}

export const podDescriber: Describer<Pod> = {
  resource: 'pods',
  events: eventsOf,
  describe(pod, out, { now }) {
    const { spec, status = {} } = pod;
    writeName(out, pod);
    writeScheduling(out, pod);
    writeLabelsAndAnnotations(out, pod);
    writeStatus(out, pod, now);
    writeAddresses(out, status);
    writeController(out, pod);
    if (status.nominatedNodeName) out.field('NominatedNodeName', status.nominatedNodeName);
    if (spec.resources) {
      out.heading('Resources');
      writeResources(out, spec.resources, 1);
    }

    writeAllContainers(out, pod);
    writeReadinessGates(out, pod);
    writeShortConditions(out, status.conditions);
    writeVolumes(out, spec.volumes);
    out.field('QoS Class', status.qosClass ?? qosClass(spec));
    writeLabels(out, spec.nodeSelector, 'Node-Selectors');
    writeTolerations(out, spec.tolerations);
    writeSpreadConstraints(out, spec.topologySpreadConstraints);
    writeSchedulingGroup(out, spec.schedulingGroup, 0);
  },
};

// Rejects nodes on which a host port that the Pod requests is already in use.
import type { PodSpec } from '../../apis/types.ts';
import type { SchedulerPlugin } from '../framework.ts';

interface HostPort {
  ip: string;
  protocol: string;
  port: number;
}

function hostPortsOf(spec: PodSpec): HostPort[] {
  const containers = [
    ...(spec.containers ?? []),
    ...(spec.initContainers ?? []).filter((c) => c.restartPolicy === 'Always'),
  ];
  return containers
    .flatMap((c) => c.ports ?? [])
    .filter((p) => (p.hostPort ?? 0) > 0)
    .map((p) => ({ ip: p.hostIP || '0.0.0.0', protocol: p.protocol ?? 'TCP', port: p.hostPort! }));
}

const collide = (a: HostPort, b: HostPort): boolean =>
  a.port === b.port && a.protocol === b.protocol && (a.ip === b.ip || a.ip === '0.0.0.0' || b.ip === '0.0.0.0');

export const nodePorts: SchedulerPlugin = {
  name: 'NodePorts',
  prepare: ({ spec }) => {
    const requested = hostPortsOf(spec);
    if (!requested.length) return undefined;
    return {
      filter: ({ pods }) => {
        const used = pods.flatMap((pod) => hostPortsOf(pod.spec));
        return requested.some((port) => used.some((other) => collide(port, other)))
          ? { reasons: ["node(s) didn't have free ports for the requested pod ports"] }
          : undefined;
      },
    };
  },
};

// Warnings for container ports that are valid but conflict with each other.

import type { Json } from '#lib/json.ts';
import type { FieldPath } from '../../../apimachinery/fieldErrors.ts';
import { containersOf } from './context.ts';

interface Port {
  at: FieldPath;
  port: Json;
}

/** Classifies the conflict between two definitions of the same port and protocol. */
function overlap(port: Json, other: Json): string | undefined {
  const hostPort = port.hostPort ?? 0;
  const otherPort = other.hostPort ?? 0;
  const ip = port.hostIP ?? '';
  const otherIp = other.hostIP ?? '';
  if (ip === otherIp && hostPort === otherPort) return 'duplicate';
  if (hostPort === 0 || otherPort === 0) return 'overlapping';
  return hostPort === otherPort && (ip === '') !== (otherIp === '') ? 'dangerously ambiguous' : undefined;
}

/** Formats a port as Go prints a struct. */
const formatPort = ({ name = '', hostPort = 0, containerPort = 0, protocol = '', hostIP = '' }: Json): string =>
  `{Name:${name} HostPort:${hostPort} ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`;

function clashes(ports: readonly Port[]): string[] {
  const known = new Map<string, Port[]>();
  return ports.flatMap(({ at, port }) => {
    const key = `${port.containerPort}/${port.protocol}`;
    const others = known.get(key) ?? [];
    known.set(key, [...others, { at, port }]);
    return [
      ...(port.hostIP && !port.hostPort ? [`${at}: hostIP set without hostPort: ${formatPort(port)}`] : []),
      ...others.flatMap((other) => {
        const overlapKind = overlap(port, other.port);
        return overlapKind ? [`${at}: ${overlapKind} port definition with ${other.at}`] : [];
      }),
    ];
  });
}

function sameNames(ports: readonly Port[]): string[] {
  const known = new Map<string, FieldPath>();
  return ports.flatMap(({ at, port }) => {
    if (!port.name) return [];
    const first = known.get(port.name);
    if (first)
      return [
        `${at}: duplicate port name ${JSON.stringify(port.name)} with ${first}, services and probes that select ports by name will use ${first}`,
      ];
    known.set(port.name, at);
    return [];
  });
}

export function portWarnings(spec: Json, at: FieldPath): string[] {
  const ports = containersOf(spec).flatMap(({ field, index, container }) =>
    ((container.ports ?? []) as Json[]).map((port, i) => ({
      at: at.child(field).index(index).child('ports').index(i),
      port,
    })),
  );
  return [...clashes(ports), ...sameNames(ports)];
}

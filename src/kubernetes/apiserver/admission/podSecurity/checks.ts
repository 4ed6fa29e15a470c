// Types and helpers for Pod Security checks: inspecting a Pod and formatting violations.
import type { Container, EphemeralContainer, PodTemplateSpec } from '../../../apis/types.ts';

/** A failed check: a short reason and the details of the offending fields. */
export interface PodSecurityViolation {
  reason: string;
  detail: string;
}

/** A Pod or a Pod template. */
export type PodLike = PodTemplateSpec;

export type AnyContainer = Container | EphemeralContainer;

export interface PodSecurityCheck {
  readonly id: string;
  /** The Kubernetes minor version that introduced the check. */
  readonly since?: number;
  /** The IDs of the baseline checks that this check replaces. */
  readonly overrides?: readonly string[];
  find(pod: PodLike, minor: number): PodSecurityViolation | undefined;
}

/** All containers in the order in which they are checked. */
export const containersOf = ({ spec }: PodLike): AnyContainer[] => [
  ...(spec.initContainers ?? []),
  ...(spec.containers ?? []),
  ...(spec.ephemeralContainers ?? []),
];

export const containerNamesWhere = (pod: PodLike, isBad: (container: AnyContainer) => boolean): string[] =>
  containersOf(pod)
    .filter(isBad)
    .map((container) => container.name);

export const plural = (one: string, many: string, count: number): string => (count === 1 ? one : many);

/** Formats names as `"a", "b"`. */
export const joinQuoted = (names: readonly string[]): string => names.map((name) => JSON.stringify(name)).join(', ');

/** Formats `container "a"` or `containers "a", "b"`. */
export const formatContainerNames = (names: readonly string[]): string =>
  `${plural('container', 'containers', names.length)} ${joinQuoted(names)}`;

export const sortedSet = (values: readonly string[]): string[] => [...new Set(values)].sort();

/** Formats where a forbidden field is set: `pod and container "a"`. */
export function formatOffenders(pod: boolean, names: readonly string[]): string {
  return [...(pod ? ['pod'] : []), ...(names.length > 0 ? [formatContainerNames(names)] : [])].join(' and ');
}

/** Windows Pods are exempt from the Linux-only checks for capabilities, seccomp and privilege escalation. */
export const isWindows = ({ spec }: PodLike): boolean => spec.os?.name === 'windows';

/** Whether the Pod runs in a user namespace, where root is unprivileged on the host. */
export const usesUserNamespace = ({ spec }: PodLike): boolean => spec.hostUsers === false;

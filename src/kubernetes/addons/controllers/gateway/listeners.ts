// Validates the listeners of a Gateway and computes their conditions.

import { getOwn, type Json } from '#lib/json.ts';
import {
  type FieldError,
  forbiddenField,
  formatFieldError,
  invalidValue,
  notSupported,
  required,
} from '../../../apimachinery/fieldErrors.ts';
import { fromLabelSelector } from '../../../apimachinery/labels.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';
import type { Namespace, Secret } from '../../../apis/types.ts';
import { falseCondition, type GatewayCondition, notAcceptedConditions, trueCondition } from './conditions.ts';
import { isReferenceAllowed } from './grants.ts';
import { hostnamesOverlap } from './hostnames.ts';

export interface GraphListener {
  spec: Json;
  conditions: GatewayCondition[];
  supportedKinds: Json[];
  /** Routes may attach to a listener even if it is invalid. */
  isAttachable: boolean;
  isValid: boolean;
  /** The serving certificate, in PEM format. */
  certificate?: string;
  attached: Set<string>;
}

export interface ListenerResources {
  grants: readonly KubeObject[];
  secrets: readonly Secret[];
}

const group = 'gateway.networking.k8s.io';
const protocols: Readonly<Record<string, readonly string[]>> = {
  HTTP: ['HTTPRoute', 'GRPCRoute'],
  HTTPS: ['HTTPRoute', 'GRPCRoute'],
  TLS: ['TLSRoute'],
  TCP: ['TCPRoute'],
  UDP: ['UDPRoute'],
};
/** Ports reserved by the proxy itself. */
const reservedPorts: Readonly<Record<number, string>> = { 9113: 'MetricsPort', 8081: 'HealthPort' };

const secretsField = 'tls.certificateRefs';

function resolveRouteKinds({ protocol, allowedRoutes }: Json): { kinds: Json[]; conditions: GatewayCondition[] } {
  const supported = getOwn(protocols, protocol) ?? [];
  const requested: Json[] | undefined = allowedRoutes?.kinds;
  if (!requested) return { kinds: supported.map((kind) => ({ group, kind })), conditions: [] };
  const isSupported = (each: Json): boolean => (each.group ?? group) === group && supported.includes(each.kind);
  const conditions = requested
    .filter((each) => !isSupported(each))
    .flatMap((each) => {
      const message = `Unsupported route kind for protocol ${protocol} "${each.group ?? group}/${each.kind}"`;
      return [
        falseCondition('ResolvedRefs', 'InvalidRouteKinds', message),
        falseCondition('Programmed', 'Invalid', message),
      ];
    });
  return { kinds: requested.filter(isSupported), conditions };
}

const unsupported = (error: FieldError): GatewayCondition[] =>
  notAcceptedConditions('UnsupportedValue', formatFieldError(error));

function validateListener({ protocol, port, tls }: Json): GatewayCondition[] {
  if (!getOwn(protocols, protocol))
    return notAcceptedConditions(
      'UnsupportedProtocol',
      formatFieldError(notSupported('protocol', protocol, Object.keys(protocols))),
    );

  const owner = reservedPorts[port];
  const problems = owner ? unsupported(invalidValue('port', port, `port is already in use as ${owner}`)) : [];
  if (protocol === 'HTTP' && tls)
    return [...problems, ...unsupported(forbiddenField('tls', 'tls is not supported for HTTP listener'))];
  if (protocol !== 'HTTPS') return problems;
  if (!tls) return [...problems, ...unsupported(required('TLS', 'tls must be defined for HTTPS listener'))];
  if (tls.mode !== undefined && tls.mode !== 'Terminate')
    return [...problems, ...unsupported(notSupported('tls.mode', tls.mode, ['Terminate']))];
  if (!tls.certificateRefs?.length)
    return [
      ...problems,
      ...invalidCertificateConditions(
        formatFieldError(required(secretsField, 'certificateRefs must be defined for TLS mode terminate')),
      ),
    ];

  return problems;
}

const invalidCertificateConditions = (message: string, reason = 'InvalidCertificateRef'): GatewayCondition[] => [
  falseCondition('Accepted', reason, message),
  falseCondition('ResolvedRefs', reason, message),
  falseCondition('Programmed', 'Invalid', message),
];

/** Returns the certificate from an HTTPS listener's Secret, or conditions that explain why it cannot be used. */
function resolveCertificate(
  { tls }: Json,
  namespace: string,
  { grants, secrets }: ListenerResources,
): string | GatewayCondition[] {
  const [{ name, namespace: home = namespace }] = tls.certificateRefs;
  if (!isReferenceAllowed(grants, { kind: 'Gateway', namespace }, { kind: 'Secret', namespace: home, name }))
    return invalidCertificateConditions(
      `Certificate ref to secret ${home}/${name} not permitted by any ReferenceGrant`,
      'RefNotPermitted',
    );
  const secret = secrets.find(({ metadata }) => metadata.name === name && metadata.namespace === home);
  const reason = !secret
    ? 'secret does not exist'
    : secret.type === 'kubernetes.io/tls'
      ? undefined
      : `unsupported secret type ${JSON.stringify(secret.type)}`;
  if (reason)
    return invalidCertificateConditions(
      formatFieldError(invalidValue(`${secretsField}[0]`, `${home}/${name}`, reason)),
    );
  return Buffer.from(secret?.data?.['tls.crt'] ?? '', 'base64').toString();
}

function buildListener(spec: Json, namespace: string, resources: ListenerResources): GraphListener {
  const { kinds, conditions } = resolveRouteKinds(spec);
  const problems = [...conditions, ...validateListener(spec)];
  const certificate =
    problems.length === 0 && spec.protocol === 'HTTPS' ? resolveCertificate(spec, namespace, resources) : undefined;
  const all = [...problems, ...(Array.isArray(certificate) ? certificate : [])];
  return {
    spec,
    conditions: all,
    supportedKinds: kinds,
    isAttachable: conditions.length === 0 && getOwn(protocols, spec.protocol) !== undefined,
    isValid: all.length === 0,
    ...(typeof certificate === 'string' ? { certificate } : {}),
    attached: new Set(),
  };
}

const isSecure = ({ protocol }: Json): boolean => protocol === 'HTTPS' || protocol === 'TLS';

/**
 * Marks conflicting listeners as invalid. A port cannot mix plaintext and TLS, and its HTTPS (terminating) and TLS
 * (passthrough) listeners must not overlap in hostnames.
 */
function markConflicts(listeners: readonly GraphListener[]): void {
  for (const port of new Set(listeners.map(({ spec }) => spec.port))) {
    const all = listeners.filter(({ spec, isValid }) => spec.port === port && isValid);
    const isMixed = new Set(all.map(({ spec }) => isSecure(spec))).size > 1;
    for (const one of all) {
      const overlaps = all.some(
        (other) =>
          isSecure(one.spec) &&
          other.spec.protocol !== one.spec.protocol &&
          hostnamesOverlap(one.spec.hostname, other.spec.hostname),
      );
      if (!isMixed && !overlaps) continue;
      const reason = isMixed ? 'ProtocolConflict' : 'HostnameConflict';
      const message = isMixed
        ? `Multiple listeners for the same port ${port} specify incompatible protocols; ensure only one protocol per port`
        : `HTTPS and TLS listeners for the same port ${port} specify overlapping hostnames; ensure no overlapping hostnames for HTTPS and TLS listeners for the same port`;
      one.conditions.push(
        falseCondition('Accepted', reason, message),
        trueCondition('Conflicted', message, reason),
        falseCondition('Programmed', reason, message),
      );
      one.isValid = false;
    }
  }
}

export function buildListeners({ metadata, spec }: KubeObject, resources: ListenerResources): GraphListener[] {
  const listeners = (spec.listeners as Json[]).map((each) =>
    buildListener(each, metadata.namespace as string, resources),
  );
  markConflicts(listeners);
  for (const each of listeners) {
    if (!each.isValid) continue;
    each.conditions.push(
      trueCondition('Programmed', 'The Listener is programmed'),
      trueCondition('Accepted', 'The Listener is accepted'),
      trueCondition('ResolvedRefs', 'All references are resolved'),
    );
    each.conditions.push(falseCondition('Conflicted', 'NoConflicts', 'No conflicts'));
  }
  return listeners;
}

/** Whether a listener allows routes from the given Namespace. */
export function allowsRoutesFrom({ spec }: GraphListener, gatewayNamespace: string, { metadata }: Namespace): boolean {
  const { from = 'Same', selector } = spec.allowedRoutes?.namespaces ?? {};
  if (from === 'Selector') return selector !== undefined && fromLabelSelector(selector).matches(metadata.labels ?? {});
  return from === 'All' || (from === 'Same' && metadata.name === gatewayNamespace);
}

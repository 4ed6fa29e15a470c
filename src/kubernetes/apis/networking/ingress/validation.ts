// Validates the rules, backends and TLS entries of an Ingress.

import { parseIpAddress } from '#lib/formats/ip.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { type FieldError, FieldPath, invalidValue, notSupported, required } from '../../../apimachinery/fieldErrors.ts';
import { isWildcardDNS1123Subdomain } from '../../../apimachinery/names.ts';
import {
  validateDns1123Label,
  validateDns1123Subdomain,
  validatePathSegment,
  validatePortName,
  validatePortNumber,
  validateWithNameRule,
} from '../../support/checks.ts';
import { validateIpField } from '../../support/ip.ts';
import { validateEach } from '../../validation/each.ts';

export const ingressClassAnnotation = 'kubernetes.io/ingress.class';

const specAt = FieldPath.root('spec');
const forbiddenSequences = ['//', '/./', '/../', '%2f', '%2F'];
const forbiddenEnds = ['/..', '/.'];

/** Validates a typed object reference: a resource backend or the parameters of an IngressClass. */
export function validateTypedReference(at: FieldPath, { apiGroup, kind, name }: Json): FieldError[] {
  return [
    ...(typeof apiGroup === 'string' ? validateDns1123Subdomain(at.child('apiGroup'), apiGroup) : []),
    ...(kind ? validatePathSegment(at.child('kind'), kind) : [required(at.child('kind'))]),
    ...(name ? validatePathSegment(at.child('name'), name) : [required(at.child('name'))]),
  ];
}

function serviceBackend(at: FieldPath, { name, port = {} }: Json): FieldError[] {
  const service = at.child('service');
  const errors = name ? validateDns1123Label(service.child('name'), name) : [required(service.child('name'))];
  if (port.name && port.number) errors.push(invalidValue(at, '', 'cannot set both port name & port number'));
  else if (port.name) errors.push(...validatePortName(service.child('port', 'name'), port.name));
  else if (port.number) errors.push(...validatePortNumber(service.child('port', 'number'), port.number));
  else errors.push(required(at, 'port name or number is required'));
  return errors;
}

function backendErrors(at: FieldPath, backend: Json): FieldError[] {
  if (backend?.resource && backend.service)
    return [invalidValue(at, '', 'cannot set both resource and service backends')];
  if (backend?.resource) return validateTypedReference(at.child('resource'), backend.resource);
  return backend?.service
    ? serviceBackend(at, backend.service)
    : [invalidValue(at, '', 'resource or service backend is required')];
}

const validateAbsolutePath = (at: FieldPath, path: string): FieldError[] =>
  path.startsWith('/') ? [] : [invalidValue(at, path, 'must be an absolute path')];

const validateExactOrPrefixPath = (at: FieldPath, path: string): FieldError[] => [
  ...validateAbsolutePath(at, path),
  ...forbiddenSequences
    .filter((text) => path.includes(text))
    .map((text) => invalidValue(at, path, `must not contain '${text}'`)),
  ...forbiddenEnds
    .filter((text) => path.endsWith(text))
    .map((text) => invalidValue(at, path, `cannot end with '${text}'`)),
];

const pathRules: Record<string, (at: FieldPath, path: string) => FieldError[]> = {
  Exact: validateExactOrPrefixPath,
  ImplementationSpecific: (at, path) => (path === '' ? [] : validateAbsolutePath(at, path)),
  Prefix: validateExactOrPrefixPath,
};

function httpPath(at: FieldPath, { path = '', pathType, backend }: Json): FieldError[] {
  if (pathType === undefined) return [required(at.child('pathType'), 'pathType must be specified')];
  const rule = getOwn(pathRules, pathType);
  const errors = rule
    ? rule(at.child('path'), path)
    : [notSupported(at.child('pathType'), pathType, Object.keys(pathRules))];
  return [...errors, ...backendErrors(at.child('backend'), backend)];
}

const validateHost = (at: FieldPath, host: string): FieldError[] =>
  host.includes('*') ? validateWithNameRule(isWildcardDNS1123Subdomain, at, host) : validateDns1123Subdomain(at, host);

function ruleErrors(at: FieldPath, { host, http }: Json): FieldError[] {
  const errors: FieldError[] = [];
  if (host && parseIpAddress(host))
    errors.push(invalidValue(at.child('host'), host, 'must be a DNS name, not an IP address'));
  if (host) errors.push(...validateHost(at.child('host'), host));
  if (!http) return errors;
  const paths = at.child('http', 'paths');
  return [...errors, ...(http.paths?.length ? validateEach(paths, http.paths, httpPath) : [required(paths)])];
}

const validateTlsEntry = (at: FieldPath, { hosts, secretName }: Json): FieldError[] => [
  ...validateEach(at.child('hosts'), hosts, validateHost),
  ...(secretName ? validateDns1123Subdomain(at.child('secretName'), secretName) : []),
];

/** On create, the deprecated class annotation must match spec.ingressClassName if both are set. */
function validateIngressClassAnnotation(ingress: Json): FieldError[] {
  const value = ingress.metadata.annotations?.[ingressClassAnnotation];
  const name = ingress.spec?.ingressClassName;
  if (value === undefined || name === undefined || value === name) return [];
  return [
    invalidValue(
      FieldPath.root('annotations').child(ingressClassAnnotation),
      value,
      'must match `ingressClassName` when both are specified',
    ),
  ];
}

export function validateIngressSpec({ spec = {} }: Json): FieldError[] {
  const { rules = [], defaultBackend, tls, ingressClassName } = spec;
  return [
    ...(rules.length === 0 && !defaultBackend
      ? [invalidValue(specAt, spec.rules ?? null, 'either `defaultBackend` or `rules` must be specified')]
      : []),
    ...(defaultBackend ? backendErrors(specAt.child('defaultBackend'), defaultBackend) : []),
    ...validateEach(specAt.child('rules'), rules, ruleErrors),
    ...validateEach(specAt.child('tls'), tls, validateTlsEntry),
    ...(ingressClassName === undefined
      ? []
      : validateDns1123Subdomain(specAt.child('ingressClassName'), ingressClassName)),
  ];
}

/** Validates the load balancer addresses in the status. */
export function validateIngressStatus({ status }: Json): FieldError[] {
  return validateEach(
    FieldPath.root('status').child('loadBalancer', 'ingress'),
    status?.loadBalancer?.ingress,
    (at, { ip, hostname }) => [
      ...(ip ? validateIpField(at.child('ip'), ip) : []),
      ...(hostname ? validateDns1123Subdomain(at.child('hostname'), hostname) : []),
      ...(hostname && parseIpAddress(hostname)
        ? [invalidValue(at.child('hostname'), hostname, 'must be a DNS name, not an IP address')]
        : []),
    ],
  );
}

export const validateIngress = (ingress: Json): FieldError[] => [
  ...validateIngressSpec(ingress),
  ...validateIngressClassAnnotation(ingress),
];

// IngressClass: names the controller that implements the Ingresses of a class.

import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  FieldPath,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
  tooLong,
} from '../../../apimachinery/fieldErrors.ts';
import { regexError } from '../../../apimachinery/names.ts';
import type { Kind } from '../../kind.ts';
import { validateDns1123Label, validateDns1123Subdomain, validateImmutableField } from '../../support/checks.ts';
import { ageOf, formatNameWithDefault } from '../../support/columns.ts';
import type { IngressClass, IngressClassParametersReference } from '../../types.ts';
import { validateTypedReference } from '../ingress/validation.ts';

const specAt = FieldPath.root('spec');
const controllerAt = specAt.child('controller');
const maxControllerLength = 250;
const pathFormat = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";

/** Validates a domain-prefixed path such as the controller name `example.com/path`. */
function validateDomainPrefixedPath(at: FieldPath, value: string): FieldError[] {
  const slash = value.indexOf('/');
  const host = value.slice(0, slash);
  const path = value.slice(slash + 1);
  if (slash <= 0 || path === '')
    return [invalidValue(at, value, 'must be a domain-prefixed path (such as "acme.io/foo")')];
  const errors = validateDns1123Subdomain(at, host);
  return new RegExp(`^${pathFormat}$`).test(path)
    ? errors
    : [...errors, invalidValue(at, path, regexError('Invalid path', pathFormat))];
}

function controllerErrors(controller: string | undefined): FieldError[] {
  if (!controller) return [required(controllerAt)];
  return [
    ...(controller.length > maxControllerLength ? [tooLong(controllerAt, maxControllerLength)] : []),
    ...validateDomainPrefixedPath(controllerAt, controller),
  ];
}

function parameterErrors(parameters: Json): FieldError[] {
  if (!parameters) return [];
  const at = specAt.child('parameters');
  const { scope, namespace } = parameters;
  const errors = validateTypedReference(at, parameters);
  if (scope !== 'Cluster' && scope !== 'Namespace')
    return [...errors, notSupported(at.child('scope'), scope ?? '', ['Cluster', 'Namespace'])];

  const namespaceAt = at.child('namespace');
  if (scope === 'Cluster')
    return namespace === undefined
      ? errors
      : [...errors, forbiddenField(namespaceAt, "`parameters.scope` is set to 'Cluster'")];

  return [
    ...errors,
    ...(namespace === undefined
      ? [required(namespaceAt, "`parameters.scope` is set to 'Namespace'")]
      : validateDns1123Label(namespaceAt, namespace)),
  ];
}

const validateIngressClass = ({ spec = {} }: Json): FieldError[] => [
  ...controllerErrors(spec.controller),
  ...parameterErrors(spec.parameters),
];

function formatParameters(parameters: IngressClassParametersReference | undefined): string {
  if (!parameters) return '<none>';
  const kind = parameters.apiGroup === undefined ? parameters.kind : `${parameters.kind}.${parameters.apiGroup}`;
  return `${kind}/${parameters.name}`;
}

export const ingressClass: Kind<IngressClass> = {
  resource: 'ingressclasses.networking.k8s.io',
  generation: 'spec',
  applyDefaults: (object) => {
    if (object.spec?.parameters) object.spec.parameters.scope ??= 'Cluster';
  },
  validate: validateIngressClass,
  validateUpdate: (object, old) => [
    ...validateImmutableField(controllerAt, object.spec?.controller, old.spec?.controller),
    ...validateIngressClass(object),
  ],
  validateUpdateOnly: true,
  row: (object, { now }) => [
    formatNameWithDefault(object, 'ingressclass.kubernetes.io/is-default-class'),
    object.spec?.controller ?? '',
    formatParameters(object.spec?.parameters),
    ageOf(object, now),
  ],
};

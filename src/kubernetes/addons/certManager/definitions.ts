// The six CRDs of cert-manager. Every release has the same schemas.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { buildCrd, type CrdOptions } from '../definitions.ts';
import type { AddonLabels } from '../objects.ts';
import { parseSchemaOutline } from '../schemaOutline.ts';
import * as certificates from './certificateSchemas.ts';
import * as issuers from './issuerSchemas.ts';

/** The labels of a component's objects. */
export const certManagerLabels = (app: string, version: string): AddonLabels => ({
  app,
  'app.kubernetes.io/instance': 'cert-manager',
  'app.kubernetes.io/name': app,
  'app.kubernetes.io/version': version,
});

const enumeration = (values: string): Json => ({ enum: values.split(/,\s+/), type: 'string' });

function buildNamedTypes(): Record<string, Json> {
  const types = {
    acmeState: enumeration('valid, ready, pending, processing, invalid, expired, errored'),
    condition: parseSchemaOutline(certificates.condition),
    issuerRef: parseSchemaOutline(certificates.issuerReference),
    nameConstraint: parseSchemaOutline(certificates.nameConstraint),
    secretRef: parseSchemaOutline(certificates.secretKeyReference),
    serviceAccountRef: parseSchemaOutline(issuers.serviceAccountReference),
    signatureAlgorithm: enumeration(
      'SHA256WithRSA, SHA384WithRSA, SHA512WithRSA, ECDSAWithSHA256, ECDSAWithSHA384, ECDSAWithSHA512, PureEd25519',
    ),
    usage: enumeration(`signing, digital signature, content commitment, key encipherment, key agreement,
      data encipherment, cert sign, crl sign, encipher only, decipher only, any, server auth, client auth, code signing,
      email protection, s/mime, ipsec end system, ipsec tunnel, ipsec user, timestamping, ocsp signing, microsoft sgc,
      netscape sgc`),
  };
  return { ...types, solver: parseSchemaOutline(issuers.solver, types) };
}

const column = (name: string, jsonPath: string): Json => ({ jsonPath, name, type: 'string' });
const wideColumn = (name: string, jsonPath: string): Json => ({ ...column(name, jsonPath), priority: 1 });
const conditionColumn = (type: string): Json => column(type, `.status.conditions[?(@.type=="${type}")].status`);
const statusColumn = wideColumn('Status', '.status.conditions[?(@.type=="Ready")].message');
const acmeColumns = (middle: Json): Json[] => [
  column('State', '.status.state'),
  middle,
  wideColumn('Reason', '.status.reason'),
];

const issuerKind = { outline: issuers.issuer, columns: [conditionColumn('Ready'), statusColumn] };

const kinds: readonly (Omit<CrdOptions, 'group' | 'version'> & { outline: string; isAcme?: true })[] = [
  {
    kind: 'CertificateRequest',
    description: 'A CertificateRequest is a single attempt to have a certificate signed by an issuer.',
    shortNames: ['cr', 'crs'],
    outline: certificates.certificateRequest,
    columns: [
      ...['Approved', 'Denied', 'Ready'].map(conditionColumn),
      column('Issuer', '.spec.issuerRef.name'),
      column('Requester', '.spec.username'),
      statusColumn,
    ],
  },
  {
    kind: 'Certificate',
    description:
      'A Certificate keeps a signed X.509 certificate in the Secret spec.secretName, and renews it before it expires.',
    shortNames: ['cert', 'certs'],
    outline: certificates.certificate,
    columns: [
      conditionColumn('Ready'),
      column('Secret', '.spec.secretName'),
      wideColumn('Issuer', '.spec.issuerRef.name'),
      statusColumn,
    ],
  },
  {
    kind: 'Challenge',
    description: 'A Challenge proves control of one DNS name to an ACME server.',
    isAcme: true,
    outline: certificates.challenge,
    columns: acmeColumns(column('Domain', '.spec.dnsName')),
  },
  {
    ...issuerKind,
    kind: 'ClusterIssuer',
    description: 'A ClusterIssuer is a certificate authority that Certificates in all namespaces can refer to.',
    shortNames: ['ciss'],
    scope: 'Cluster',
  },
  {
    ...issuerKind,
    kind: 'Issuer',
    description: 'An Issuer is a certificate authority that Certificates in the same namespace can refer to.',
    shortNames: ['iss'],
  },
  {
    kind: 'Order',
    description: 'An Order requests one certificate from an ACME server.',
    isAcme: true,
    outline: certificates.order,
    columns: acmeColumns(wideColumn('Issuer', '.spec.issuerRef.name')),
  },
];

export function certManagerDefinitions(version: string): KubeObject[] {
  const types = buildNamedTypes();
  return kinds.map(({ outline, isAcme, columns = [], ...options }) => {
    const { properties, required } = parseSchemaOutline(outline, types);
    const crd = buildCrd({
      ...options,
      ...properties,
      group: `${isAcme ? 'acme.' : ''}cert-manager.io`,
      version: 'v1',
      needsSpec: required !== undefined,
      columns: [...columns, { jsonPath: '.metadata.creationTimestamp', name: 'Age', type: 'date' }],
    });
    crd.metadata.labels = { ...certManagerLabels('cert-manager', version) };
    crd.spec.names.categories = ['cert-manager', ...(isAcme ? ['cert-manager-acme'] : [])];
    return crd;
  });
}

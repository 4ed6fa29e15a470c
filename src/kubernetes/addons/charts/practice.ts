// Small practice charts, served by the repository in the lab network. All of their versions are installable.

import { buildCrd, buildSchemalessCrds, stringSchema } from '../definitions.ts';
import type { ChartSource } from './source.ts';

const buildVaultletCrd = () =>
  buildCrd({
    group: 'keeper.example.com',
    kind: 'Vaultlet',
    shortNames: ['vl'],
    version: 'v1',
    description: 'Vaultlet is a small replicated secret store.',
    needsSpec: true,
    spec: {
      description: 'The desired state of the secret store.',
      type: 'object',
      required: ['members'],
      properties: {
        members: { description: 'Number of members that store the secrets.', type: 'integer', minimum: 1, maximum: 5 },
        seal: {
          ...stringSchema(
            'How the store is unsealed after a restart: manually with key shares (shamir), automatically by another store (transit), or automatically by a hardware security module (pkcs11). Defaults to shamir.',
          ),
          enum: ['shamir', 'transit', 'pkcs11'],
          default: 'shamir',
        },
        audit: {
          ...stringSchema(
            'Where requests are logged: to the container log (stdout), or to the system log of the node (syslog).',
          ),
          enum: ['stdout', 'syslog'],
        },
        reads: {
          ...stringSchema('Which members serve reads: only the leader (consistent), or every member (stale).'),
          enum: ['consistent', 'stale'],
        },
      },
    },
    status: { type: 'object', properties: { phase: stringSchema(), ready: stringSchema() } },
    columns: [
      { name: 'Members', type: 'integer', jsonPath: '.spec.members' },
      { name: 'Phase', type: 'string', jsonPath: '.status.phase' },
      { name: 'Ready', type: 'string', jsonPath: '.status.ready' },
      { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
    ],
  });

export const practiceCharts: readonly ChartSource[] = [
  {
    name: 'flagship',
    description: 'An example fleet management application with CRDs',
    versions: ['2.4.0 1.29', '2.3.1 1.28', '2.3.0 1.28', '2.2.4 1.27', '2.1.0 1.26'],
    definitions: {
      when: 'crds.install',
      documents: buildSchemalessCrds('fleets.flagship.example.com Fleet', 'orders.flagship.example.com Order'),
    },
    values: { crds: { install: true } },
    parts: [
      { name: 'bridge', image: 'nginx', port: 80 },
      { name: 'lookout', image: 'nginx' },
    ],
  },
  {
    name: 'keeper',
    description: 'An example operator for replicated secret stores',
    versions: ['0.7.0 v1.4.3', '0.6.2 v1.4.2', '0.6.1 v1.4.1'],
    definitions: { documents: [buildVaultletCrd()] },
    rules: [
      { apiGroups: ['keeper.example.com'], resources: ['vaultlets'], verbs: ['get', 'list', 'watch'] },
      { apiGroups: ['keeper.example.com'], resources: ['vaultlets/status'], verbs: ['get', 'update', 'patch'] },
      { apiGroups: ['apps'], resources: ['statefulsets'], verbs: ['get', 'list', 'watch', 'create', 'update'] },
      { apiGroups: [''], resources: ['events'], verbs: ['create', 'patch'] },
    ],
    parts: [{ image: 'registry.example.com/keeper/operator' }],
  },
  {
    name: 'kiosk',
    description: 'An example nginx web server',
    versions: ['0.9.2 1.29', '0.9.1 1.28', '0.8.0 1.27'],
    parts: [{ image: 'nginx', port: 80 }],
  },
  {
    name: 'postcard',
    description: 'An example web server with a configurable greeting',
    versions: ['1.4.0 1.29', '1.3.2 1.28', '1.3.1 1.28', '1.2.0 1.27'],
    values: { greeting: 'Wish you were here' },
    parts: [{ image: 'nginx', port: 80, env: { GREETING: '{{ .Values.greeting | quote }}' } }],
  },
];

// Small practice charts, served by the repository in the lab network. All of their versions are installable.
import type { ChartSource } from './source.ts';
import { buildSchemalessCrds } from '../definitions.ts';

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

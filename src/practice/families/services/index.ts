// The family `gen-services`: Services, their endpoints, Pod connectivity and DNS.
import type { TaskFamily } from '../family.ts';
import { addressesGoal } from './addresses.ts';
import { corednsGoal } from './coredns.ts';
import { headlessGoal } from './endpoints.ts';
import { changeGoal, exposeGoal } from './expose.ts';
import { externalGoal } from './external.ts';
import { podDnsGoal } from './podDns.ts';
import { serviceCidrGoal } from './serviceCidr.ts';

export const servicesFamily: TaskFamily = {
  id: 'gen-services',
  title: 'Services and DNS',
  domain: 'services-networking',
  skills: ['services', 'external-services', 'endpoints', 'coredns', 'service-dns', 'pod-connectivity', 'static-pods'],
  checksOfSkills: {
    'external-services': ['type', 'node-port', 'external-traffic-policy'],
    services: [
      'port-*',
      'metrics',
      'session-affinity',
      'internal-traffic-policy',
      'service',
      'range',
      'address',
      'traffic',
      'retired',
    ],
    endpoints: ['endpoints', 'addresses', 'ports', 'records'],
    'service-dns': ['records', 'alias', 'domain', 'service-name', 'pod-name', 'srv-name'],
    'pod-connectivity': ['pod-ip', 'response'],
    'static-pods': ['flags'],
  },
  goals: [
    ...(['ClusterIP', 'NodePort', 'LoadBalancer'] as const).map(exposeGoal),
    changeGoal,
    headlessGoal,
    externalGoal,
    addressesGoal,
    podDnsGoal,
    corednsGoal,
    serviceCidrGoal,
  ],
};

// The family `gen-routing`: Ingresses, Gateways and HTTPRoutes.
import type { TaskFamily } from '../family.ts';
import { crossNamespaceGoal } from './crossNamespace.ts';
import { gatewayGoal, migrateGoal } from './gateways.ts';
import { createGoal, extendGoal, repairGoal } from './rules.ts';

export const routingFamily: TaskFamily = {
  id: 'gen-routing',
  title: 'Ingress and Gateway API',
  domain: 'services-networking',
  skills: ['ingress', 'gateways', 'http-routes'],
  checksOfSkills: {
    gateways: ['gateway', 'allowed-routes', 'secret-grant'],
    'http-routes': ['rule-*', 'split', 'definition', 'redirect*', 'service-grant'],
    ingress: ['ingress'],
  },
  goals: [
    ...(['Ingress', 'HTTPRoute'] as const).flatMap((kind) => [createGoal(kind), extendGoal(kind), repairGoal(kind)]),
    gatewayGoal,
    migrateGoal,
    crossNamespaceGoal,
  ],
};

// Explains an Ingress, a Gateway or a route, and lists those that do not work.
import type { Answer, Question, Symptom, WhyContext } from '../types.ts';
import { buildGraph, explainGatewayObject, listGatewayObjects } from './gateway.ts';
import { explainIngress } from './ingress.ts';

export function explainRoute({ object }: Question<'route'>, context: WhyContext): Answer {
  const { name, namespace } = object.metadata;
  return object.kind === 'Ingress'
    ? explainIngress(context.client.get('ingresses.networking.k8s.io', name, namespace), context)
    : explainGatewayObject(object, buildGraph(context), context);
}

export const listRouteSymptoms = (context: WhyContext): Symptom[] =>
  [
    ...(context.cluster.transport ? context.client.list('ingresses.networking.k8s.io') : []),
    ...['gateways', 'httproutes', 'grpcroutes'].flatMap((resource) => listGatewayObjects(resource, context)),
  ].flatMap((object) => {
    const question = { about: 'route', object } as const;
    const subject = `${object.kind.toLowerCase()}/${object.metadata.name} -n ${object.metadata.namespace}`;
    return explainRoute(question, context).state ? [] : [{ subject, question }];
  });

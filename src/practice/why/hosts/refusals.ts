// Finds the controllers that run, but whose requests the API server refuses.
import type { ContainerRun, HostPod } from '#linux/host/index.ts';
import { findDeniedRequest } from '../access.ts';
import { quoteMessage } from '../objects.ts';
import { printingError, sentence, step } from '../steps.ts';
import type { Explainer, Question, Symptom, WhyContext } from '../types.ts';
import { extractLogMessage, findLogFragment } from './containers.ts';

/** A program that cannot connect at all has an explainer of its own. */
function findRefusal({ exit, api, refusal, recurring = [] }: ContainerRun): string | undefined {
  if (exit || api?.error) return undefined;
  const line = recurring.find(({ until, text }) => until === undefined && findDeniedRequest(text));
  return (
    refusal ??
    (line &&
      extractLogMessage(line.text)
        .replace(/^.* err="(.*)" logger=.*/, '$1')
        .replaceAll('\\"', '"'))
  );
}

const listRefusalsOf = ({ name, namespace, containers }: HostPod): Question<'refusal'>[] =>
  Object.entries(containers).flatMap(([container, { run }]) => {
    const message = run && findRefusal(run);
    return message
      ? [{ about: 'refusal', component: run.component ?? container, name, namespace, container, message }]
      : [];
  });

export const listRefusals = ({ cluster }: WhyContext): Question<'refusal'>[] =>
  cluster.transport ? cluster.state.hosts.flatMap(({ pods }) => Object.values(pods).flatMap(listRefusalsOf)) : [];

export const findRefusalOf = (components: RegExp, context: WhyContext): Question | undefined =>
  listRefusals(context).find(({ component }) => components.test(component));

export const listRefusalSymptoms = (context: WhyContext): Symptom[] =>
  listRefusals(context).map((question) => ({ subject: `pod/${question.name} -n ${question.namespace}`, question }));

export const explainRefusedRequest: Explainer<'refusal'> = ({ name, namespace, container, message }, { client }) => {
  const text = sentence('controlPlane.refusedRequest', { pod: name, message: quoteMessage(message, 1_000) });
  const pod = client.find('pods', name, namespace);
  return {
    steps: [
      printingError(
        step(text, `kubectl logs ${name} -n ${namespace} -c ${container} --tail=10`, findLogFragment(message)),
      ),
    ],
    next: findDeniedRequest(message, pod?.spec.serviceAccountName ? pod : undefined),
  };
};

// Follows questions from a symptom to its cause. An explainer never restates a rule: it calls the function that decides.
import type { Pod } from '#kubernetes/apis/types.ts';
import { ConnectionRefusedError } from '#kubernetes/client/index.ts';
import { explainers } from './explainers.ts';
import { addDuplicateManifest } from './hosts/duplicateManifests.ts';
import type { Answer, Chain, Question, QuestionKind, Step, WhyContext } from './types.ts';
import { compareRevisions } from './workloads/revisions.ts';

const maxQuestions = 20;

/** Identifies a question by the objects that it names. */
const keyOf = (question: Question): string =>
  JSON.stringify(question, (name, value) => (name === 'flows' ? undefined : (value?.metadata?.uid ?? value)));

function answer<Kind extends QuestionKind>(question: Question<Kind>, context: WhyContext): Answer {
  try {
    return explainers[question.about]?.(question, context) ?? { steps: [] };
  } catch (error) {
    if (!(error instanceof ConnectionRefusedError)) throw error;
    return { steps: [], next: { about: 'apiServer', host: 'base' } };
  }
}

/** The chain ends at a cause, at an explainer that has no further question, or when a question repeats. */
export function followChain(first: Question, context: WhyContext): Chain {
  const steps: Step[] = [];
  const asked = new Set<string>();
  let pod: Pod | undefined;
  const fail = (cause: Chain['cause']): Chain => {
    const chain = addDuplicateManifest({ steps, cause, state: 'failing' }, context);
    return pod && context.cluster.transport ? compareRevisions(chain, pod, context) : chain;
  };
  for (let question: Question | undefined = first; question && asked.size < maxQuestions;) {
    if (asked.has(keyOf(question))) break;
    asked.add(keyOf(question));
    const { steps: found, cause, next, state }: Answer = answer(question, context);
    steps.push(...found);
    if (state === 'healthy' && question === first) return { steps, cause: undefined, state };
    if (question.about === 'pod' && !state) pod = question.pod;
    if (cause) return fail(cause);
    // A healthy subject further down the chain does not explain the symptom.
    if (state === 'starting') return { steps, cause: undefined, state };
    question = next;
  }
  return fail(undefined);
}

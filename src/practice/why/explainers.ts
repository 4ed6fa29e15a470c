// The registries of `why`: an explainer for each kind of question, and the ways to find the first question.
import type { CommandTrace, Explainer, Question, QuestionKind, Symptom, WhyContext } from './types.ts';

export const explainers: { readonly [Kind in QuestionKind]?: Explainer<Kind> } = {
  // Commands, workloads, storage and access
  // The network
  // Hosts and the control plane
};

/** Each returns the question for a command's failure, if it recognizes one. The first result is used. */
export const failureFinders: readonly ((trace: CommandTrace, context: WhyContext) => Question | undefined)[] = [
  // API requests
  // Connections
];

/** Each lists what is unhealthy in one layer. The lowest layer comes first, because it can cause the others. */
export const symptomFinders: readonly ((context: WhyContext) => Symptom[])[] = [
  // Hosts and the control plane
  // Workloads and storage
  // Services and routes
];

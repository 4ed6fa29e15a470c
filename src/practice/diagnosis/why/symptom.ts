// Explains a reported symptom: from its command if that fails, and otherwise from what is unhealthy.
import type { ClusterState } from '#cluster/index.ts';
import { commandOnHost } from './context.ts';
import { verifyChain } from './evidence.ts';
import { type Explanation, explainCommand, explainSymptoms } from './explain.ts';

/** `command` is set if the chain starts from it. */
type SymptomExplanation = Explanation & { command?: string };

/** The links of the result are not verified. */
export function followSymptom(state: ClusterState, command: string | undefined): SymptomExplanation {
  const failure = command && { ...explainCommand(state, commandOnHost('base', command)), command };
  return failure && failure.state !== 'healthy' ? failure : explainSymptoms(state);
}

export const explainReportedSymptom = (state: ClusterState, command: string | undefined): SymptomExplanation =>
  verifyChain(state, followSymptom(state, command));

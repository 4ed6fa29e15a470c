// Explains a reported symptom: from its command if that fails, and otherwise from what is unhealthy.
import type { ClusterState } from '#cluster/index.ts';
import { commandOnHost } from './context.ts';
import { type Explanation, explainCommand, explainSymptoms } from './explain.ts';

/** `command` is set in the result if the chain starts from it. */
export function explainReportedSymptom(
  state: ClusterState,
  command: string | undefined,
): Explanation & { command?: string } {
  const failure = command === undefined ? undefined : explainCommand(state, commandOnHost('base', command));
  return command !== undefined && failure && failure.state !== 'healthy'
    ? { ...failure, command }
    : explainSymptoms(state);
}

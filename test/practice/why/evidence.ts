// Runs the commands of a chain, and prints chains, for the tests of `why`.
import { loadTranslations } from '#app/content/translations.ts';
import type { ClusterState } from '#cluster/index.ts';
import { commandOnHost, copyCluster, traceCommand } from '#practice/diagnosis/why/context.ts';
import type { Explanation } from '#practice/diagnosis/why/explain.ts';
import { formatSentence, formatWhere } from '#practice/why/format.ts';
import type { Chain } from '#practice/why/types.ts';

const english = loadTranslations('en');

export const formatChain = ({ steps, cause, state }: Chain): string =>
  [
    ...steps.flatMap(({ text, host, command }, i) => [
      `${i + 1}. ${formatSentence(text, english)}`,
      `   ${host}$ ${command}`,
    ]),
    ...(cause
      ? [`Cause: ${formatSentence(cause.text, english)}`, `Where: ${formatWhere(cause.where, english)}`]
      : [`No cause (${state})`]),
  ].join('\n');

/** Lists the steps whose command does not show its evidence. */
export function listMissingEvidence(state: ClusterState, { steps, seconds = 0 }: Explanation): string[] {
  const cluster = copyCluster(state);
  cluster.advance(cluster.now + seconds * 1000);
  return steps.flatMap(({ host, command, evidence }) => {
    const { output } = traceCommand(copyCluster(cluster.state), commandOnHost(host, command));
    return evidence.test(output) && !/command not found|cka-lab:|^Error from server \(NotFound\): pods /m.test(output)
      ? []
      : [`${host}$ ${command} does not print ${evidence}:\n${output.slice(-600)}`];
  });
}

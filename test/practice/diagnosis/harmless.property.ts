// Harmless additions to the user's work change nothing that a check says about it.
import { expect } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { listShownResults } from '#app/ui/screens/pager/checks.ts';
import { allMachines } from '#cluster/state.ts';
import { isSimilarName } from '#lib/formats/editDistance.ts';
import { concealChecks } from '#practice/diagnosis/concealment.ts';
import { baseNameOf } from '#practice/diagnosis/files.ts';
import { hidesFault } from '#practice/diagnosis/hidden.ts';
import { findUserChanges } from '#practice/diagnosis/readChanges.ts';
import { forkCluster, recordLines, splitScript } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import type { Phrase } from '#practice/diagnosis/types.ts';
import { type Property, pick } from '../../explore/property.ts';
import { getTask, listScriptedTaskIds } from '../../tasks/catalog.ts';
import { ScriptedTask } from './scripts.ts';

function readCheck(scripted: ScriptedTask, lines: readonly string[]): object {
  const { task } = scripted;
  const work = recordLines(task, lines);
  const results = listFailures(task, forkCluster(work.state));
  const concealed = hidesFault(task.lab) && concealChecks(task.lab, results, findUserChanges(task, work.state));
  const shown = listShownResults({ results, ...(concealed && { concealed }) }, loadTranslations('en'));
  const { diagnosis, text } = scripted.diagnoseWork(work, false);
  return { checks: shown.map(({ title, findings }) => ({ title, findings })), text: diagnosis?.isHidden ? '' : text };
}

/** The words of the task and its checks. A name like that of a file that the solution writes would be a misplaced answer. */
function listScratchNames({ task: { lab, start }, solution }: ScriptedTask): string[] {
  const written = allMachines(solution.state).flatMap(({ files }, i) =>
    Object.keys(files)
      .filter((path) => path.startsWith('/home/') || !allMachines(start)[i]?.files[path])
      .map(baseNameOf),
  );
  const words = new Set(`${lab.task} ${JSON.stringify(lab.checks)}`.toLowerCase().match(/[a-z][\w.-]{0,40}\w/g));
  return [...words].filter((word) => !written.some((name) => name === word || isSimilarName(word, name)));
}

export const scratchFiles: Property = {
  name: 'scratch-files',
  seconds: 3,
  listSubjects: listScriptedTaskIds,
  examples: [['ts-service-selector', 0]],
  run(id, seed) {
    const lab = getTask(id).load(seed);
    const scripted = new ScriptedTask({ ...lab, wrong: {} });
    const lines = seed % 2 === 0 ? [] : splitScript(pick(Object.values(lab.wrong), seed >> 1));
    const names = listScratchNames(scripted);
    const paths = [1, 7, 31, 127].map((step, i) => `${i === 0 ? '/tmp' : '~'}/${pick(names, (seed + 1) * step)}`);
    const line = paths.map((path) => `test -e ${path} || echo note > ${path}`).join('; ');
    expect(readCheck(scripted, [...lines, line]), line).toEqual(readCheck(scripted, [...lines, 'true']));
  },
};

const listQuotedCommands = ({ params }: Phrase): string[] =>
  'time' in params
    ? [String(params.line)]
    : Object.values(params).flatMap((value) => (typeof value === 'object' ? listQuotedCommands(value) : []));

const harmlessWrite = 'kubectl create serviceaccount zz-note -n kube-public';

/**
 * UIDs and serial numbers depend on etcd's revision. Without an earlier write, the first of the two runs would get the very
 * certificates of the solution, and so a repair that no user gets.
 */
const advanceRevision = 'kubectl create configmap zz -n kube-public && kubectl delete configmap zz -n kube-public';

export const harmlessWrites: Property = {
  name: 'harmless-writes',
  seconds: 3,
  listSubjects: listScriptedTaskIds,
  examples: [['ts-webhook-blocks-requests', 0]],
  run(id, seed) {
    const lab = getTask(id).load(seed);
    const scripted = new ScriptedTask({ ...lab, wrong: {} });
    const lines = [advanceRevision, ...splitScript(pick(Object.values(lab.wrong), seed))];
    const { diagnosis: plain } = scripted.diagnoseWork(recordLines(scripted.task, lines), false);
    if (!plain?.command) return;
    const index = plain.command - 1;
    // A here-document follows the end of its line.
    const line = lines[index]!.replace(/(?<=<<-?\S+.*)(?=\n)|( +#.*)?$/, ` && ${harmlessWrite}`);
    const work = recordLines(scripted.task, lines.with(index, line));
    // Without an API server, the write is a failure of its own.
    if (work.steps[index]?.effects?.programs.some(({ argv, status }) => argv.includes('zz-note') && status !== 0))
      return;
    const { diagnosis, text } = scripted.diagnoseWork(work, false);
    expect([diagnosis?.kind, diagnosis?.command], `${line}\n${text}`).toEqual([plain.kind, plain.command]);
    const [before, after] = [plain, diagnosis].map((each) =>
      each?.what.flatMap(listQuotedCommands).filter((quote) => /^`kubectl create serviceaccount/.test(quote)),
    );
    expect(after?.length, text).toBe(before?.length);
  },
};

// The tasks of sentences.yaml, which are small enough to be diagnosed in a moment.
import { readFileSync } from 'node:fs';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { forkCluster } from '#practice/diagnosis/scripts.ts';
import type { Lab } from '#practice/labs/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { reviewLabs } from '../../app/store/attempts/reviewLab.ts';
import { prepareLabCached } from '../labs/learner.ts';
import { ScriptedTask } from './scripts.ts';

interface TinyTask extends Partial<Pick<Lab, 'task' | 'prepare'>> {
  solution: string;
  read?: string;
  mistakes: Record<string, string | [from: string, to: string]>;
}

export const tinyTasks: Record<string, TinyTask> = parseYaml(
  readFileSync(new URL('sentences.yaml', import.meta.url), 'utf8'),
);

export const applyMistake = ({ solution }: TinyTask, change: TinyTask['mistakes'][string]): string =>
  typeof change === 'string' ? change : solution.replace(change[0], () => change[1]);

export function createTask({ task = '', prepare = [], solution, read }: Omit<TinyTask, 'mistakes'>): ScriptedTask {
  const lab = {
    ...(reviewLabs[0] as Lab),
    task: `Set up \`web\` in \`default\`. ${task}`,
    prepare,
    solution,
    checks: [],
  };
  const prepared = prepareLabCached(lab);
  const cluster = forkCluster(prepared.state);
  runScript(cluster, solution);
  const output = runScript(cluster, read ?? 'cat answer.txt').stdout.trimEnd();
  const conditions = [{ that: `value == ${JSON.stringify(output)}`, expect: 'the answer' }];
  const check = read
    ? { kind: 'script', file: 'web.sh' }
    : { kind: 'file', path: 'answer.txt', as: 'text', conditions };
  const files = { 'web.sh': `test "$(${read})" = ${singleQuoted(output)}` };
  return new ScriptedTask(
    { ...lab, files, checks: [{ id: 'web', title: 'It works', weight: 100, ...check }] },
    prepared,
  );
}

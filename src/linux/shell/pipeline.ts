// Connects the stages of a pipeline with pipes and runs them concurrently.

import { type InputSource, type OutputSink, Pipe, runAndCloseStreams } from './streams.ts';
import { type ShellProgram, ShellTask } from './tasks.ts';
import type { Shell, ShellIo } from './types.ts';

/** Runs the stages until all have finished, and returns their exit statuses. */
export function* runPipelineStages(
  scheduler: Shell['tasks'],
  stages: readonly ((input: InputSource, out: OutputSink) => ShellProgram<number>)[],
  io: ShellIo,
): ShellProgram<number[]> {
  scheduler.fork(stages.length);
  const pipes = stages.slice(1).map(() => new Pipe());
  const tasks = stages.map((stage, i) => {
    const input = pipes[i - 1]?.out ?? io.input;
    const out = pipes[i] ?? io.out;
    return scheduler.add(new ShellTask(runAndCloseStreams(stage(input, out), i > 0 ? input : undefined, pipes[i])));
  });
  yield { for: 'tasks', tasks };
  return tasks.map(({ status }) => status ?? 0);
}

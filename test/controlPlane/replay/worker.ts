// The process that replays one task.
import { errorMessage } from '#lib/errors.ts';
import { type TaskOutcome, TaskReplay, type TaskRequest } from './task.ts';

async function replay(request: TaskRequest): Promise<TaskOutcome> {
  try {
    return await new TaskReplay(request).run();
  } catch (error) {
    return { differences: [`the replay failed: ${errorMessage(error)}`], transcript: String(error) };
  }
}

process.once('disconnect', () => process.exit());
process.once('message', async (request: TaskRequest) => {
  process.send?.(await replay(request), () => process.exit());
});

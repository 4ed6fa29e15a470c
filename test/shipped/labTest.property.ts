// The built `cka-lab lab test` passes every lab and generated task.
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { packageDirectory } from '#app/content/packageFolder.ts';
import type { Property } from '../explore/property.ts';
import { recordingStartTime } from '../recorded/recordings.ts';
import { getTask, listScriptedTaskIds } from '../tasks/catalog.ts';
import { ShippedUser } from './user.ts';

export const builtLabTest: Property = {
  name: 'built-lab-test',
  seconds: 15,
  listSubjects: listScriptedTaskIds,
  examples: [['gen-scheduling/taint', 1]],
  run(id, seed) {
    const user = new ShippedUser(recordingStartTime);
    onTestFinished(() => user.leave());
    const { kind, group, load } = getTask(id);
    const target = kind === 'lab' ? join(packageDirectory(), 'labs', group, id) : load(seed).id;
    expect(user.run(['lab', 'test', target])).toEqual({
      stdout: expect.stringMatching(/^(PASS {2}.*\n)+All tests passed\.\n$/),
      stderr: '',
      status: 0,
    });
  },
};

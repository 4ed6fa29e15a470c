// Records the current test of each file, so that build/watchdog.mjs can name a test that hangs. Vitest batches its own
// progress reports, and a blocked thread never sends the last batch.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach } from 'vitest';

const directory = process.env.TEST_PROGRESS_DIR;

if (directory)
  beforeEach(({ task, onTestFinished }) => {
    const record = join(directory, encodeURIComponent(task.file.name));
    writeFileSync(record, `in "${task.fullTestName}"`);
    onTestFinished(() => writeFileSync(record, `after "${task.fullTestName}"`));
  });

// python3 on hosts: Debian's interpreter with the python3-yaml package.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import type { ShellCommand } from '#linux/shell/index.ts';
import { runPython } from '#linux/shell/python/command.ts';
import { createYamlModule } from '#linux/shell/python/modules/yaml.ts';
import type { PythonInstallation } from '#linux/shell/python/process.ts';
import { raise } from '#linux/shell/python/values.ts';

const maxAllocationBytes = 256 * 1024 ** 2;

const installation: PythonInstallation = {
  version: '3.11.2',
  findModule: (name) => (name === 'yaml' ? createYamlModule() : undefined),
  *pause({ call }) {
    yield* call.out.drain();
    yield { for: 'stream', ready: () => true, effort: 200 };
  },
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  *allocate(bytes) {
    if (bytes > maxAllocationBytes) raise('MemoryError');
  },
};

export const python3: ShellCommand = (call) => {
  if (call.args.length === 0 && call.input.terminal)
    call.err.push(formatLimitNotice("Python's interactive prompt", 'Type a script and press Ctrl-D to run it.'));
  return runPython(call, installation);
};

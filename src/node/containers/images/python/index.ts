// The Python image: the interpreter, its web server and pip.
import { deriveCall, type ShellCommand } from '#linux/shell/index.ts';
import { runPython, splitPythonOptions } from '#linux/shell/python/command.ts';
import { createYamlModule } from '#linux/shell/python/modules/yaml.ts';
import type { PythonInstallation, PythonProcess } from '#linux/shell/python/process.ts';
import { createModule, raise } from '#linux/shell/python/values.ts';
import { nativeCommand } from '../../shell/native.ts';
import { exhaustMemory, sleepFor, worldOf } from '../../shell/tools/common.ts';
import { type Image, missingFromDebianSlim, resolveImageVersion } from '../image.ts';
import { httpServer } from './httpServer.ts';
import { flaskModule, httpServerModule } from './webServers.ts';

const versions = [
  '3.14.0',
  '3.13.9',
  '3.12.12',
  '3.11.14',
  '3.10.19',
  '3.9.25',
  '3.8.20',
  '3.7.17',
  '3.6.15',
  '2.7.18',
];

/** The directory where pip installs packages. */
const sitePackagesDir = '/usr/local/lib/python3/site-packages';

/** Allocations below this many bytes are not counted in the memory usage. */
const minTrackedBytes = 100_000;
const hostMemoryBytes = 4 * 1024 ** 3;

/** Frees the memory that the program can no longer reach. `more` is the size of a value being allocated. */
function collectGarbage(process: PythonProcess, more = 0): void {
  const world = worldOf(process.call);
  if (world.memory === 0) return;
  const size = process.measureMemory() + more;
  world.memory = size < minTrackedBytes ? 0 : Math.min(world.memory, size);
}

const createInstallation = (version: string): PythonInstallation => ({
  version,
  findModule(name, process) {
    const isInstalled = (each: string): boolean => process.files.stat(`${sitePackagesDir}/${each}.py`) !== undefined;
    if (name === 'http') return createModule(name, { server: httpServerModule(process) });
    if (name === 'socketserver') return httpServerModule(process);
    if (name === 'flask' && isInstalled(name)) return flaskModule(process);
    if (name === 'yaml' && isInstalled('pyyaml')) return createYamlModule();
    if (isInstalled(name)) process.reportGap(`${name} package`);
    return undefined;
  },
  pause: ({ call }) => sleepFor(call, 1),
  /** The process is OOM-killed if it exceeds its limit. */
  *allocate(bytes, process) {
    if (bytes < minTrackedBytes) return;
    const world = worldOf(process.call);
    const limit = world.start.memoryLimit ?? hostMemoryBytes;
    world.memory += bytes;
    if (world.memory > limit) collectGarbage(process, bytes);
    if (world.memory > limit) raise('SystemExit', BigInt(yield* exhaustMemory(process.call)));
  },
  beforeSleep: collectGarbage,
});

const python: ShellCommand = (call) => {
  const { words, isUnbuffered } = splitPythonOptions(call);
  const [first, module, ...args] = words;
  const version = resolveImageVersion(worldOf(call).start.image, versions);
  if (first === '-m' && module === 'pip') return pip(deriveCall(call, { args }));
  if (first === '-m' && (module === 'http.server' || module === 'SimpleHTTPServer'))
    return nativeCommand(httpServer(args, { version, isUnbuffered, directory: call.shell.cwd }))(call);
  return runPython(call, createInstallation(version));
};

const pip: ShellCommand = function* (call) {
  const [what, ...words] = call.args;
  const wanted = words.filter((word) => !word.startsWith('-')).map((word) => word.replace(/[=<>~!].*/s, ''));
  if (what !== 'install' || wanted.length === 0) {
    call.out.push(`pip 25.2 from ${sitePackagesDir}/pip (python 3.13)\n`);
    return 0;
  }
  yield* sleepFor(call, 2500);
  for (const name of wanted) {
    call.out.push(`Collecting ${name}\n`);
    call.shell.machine.files.write(`${sitePackagesDir}/${name.toLowerCase()}.py`, '');
  }
  call.out.push(`Installing collected packages: ${wanted.join(', ')}\nSuccessfully installed ${wanted.join(' ')}\n`);
  return 0;
};

const names = [
  'python',
  'python3',
  ...['3.7', '3.8', '3.9', '3.10', '3.11', '3.12', '3.13', '3.14'].map((version) => `python${version}`),
];

export const pythonImage: Image = {
  repositories: {
    python: {
      tags: /^(latest|slim|[23](\.\d+){0,2})(-slim)?$/,
      distributions: ['alpine', 'debian'],
      megabytes: 45,
    },
  },
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim.filter((tool) => tool !== 'wget'),
  has: ['curl'],
  command: ['python3'],
  files: { [`${sitePackagesDir}/pip.py`]: '' },
  commands: { ...Object.fromEntries(names.map((name) => [name, python])), pip, pip3: pip },
  env: (image) => ({ LANG: 'C.UTF-8', PYTHON_VERSION: resolveImageVersion(image, versions) }),
  idle: [0.3, 9],
};

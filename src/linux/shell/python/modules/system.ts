// Python's sys, os, pathlib and subprocess modules.

import { makeDirectories } from '../../fileSystem.ts';
import { findProgram } from '../../lookup.ts';
import { deriveCall, FileError } from '../../machine.ts';
import type { ShellProgram } from '../../program.ts';
import { CallbackSink, type OutputSink, TextSource } from '../../streams.ts';
import { runChildProgram } from '../../tools/runner.ts';
import { createReader, createWriter, openFile, withOsErrors } from '../files.ts';
import { str } from '../format.ts';
import type { PythonProcess } from '../process.ts';
import {
  createModule,
  createObject,
  getExceptionClass,
  isTruthy,
  itemsOf,
  PyBytes,
  PyDict,
  PyFunction,
  type PyInstance,
  type PyKeywords,
  type PyModule,
  PyTuple,
  type PyValue,
  raise,
  textOf,
} from '../values.ts';

export function createSysModule(process: PythonProcess): PyModule {
  const { version } = process.installation;
  return createModule('sys', {
    argv: [...process.argv],
    path: [''],
    platform: 'linux',
    version: `${version} (main) [GCC 12.2.0]`,
    version_info: new PyTuple(version.split('.').map(BigInt)),
    stdin: createReader(process.call.input),
    stdout: createWriter(
      (text) => process.print(text, 'stdout'),
      () => process.flush(),
    ),
    stderr: createWriter((text) => process.print(text, 'stderr')),
    exit: ([code = null]) => raise('SystemExit', code, { code }),
  });
}

const basename = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const dirname = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1).replace(/(?<=.)\/+$/, '');
const joinPaths = (parts: readonly PyValue[]): string =>
  parts.map(str).reduce((all, part) => (part.startsWith('/') || !all ? part : `${all.replace(/\/$/, '')}/${part}`), '');

function makedirs({ files, resolve }: PythonProcess, path: PyValue, existOk: boolean): undefined {
  withOsErrors(path, () => {
    const directory = resolve(str(path));
    if (!existOk && files.stat(directory)) throw new FileError('EEXIST');
    makeDirectories(files, directory);
  });
}

function createPathModule({ files, resolve, call }: PythonProcess): PyModule {
  const stat = (path: PyValue = null) => files.stat(resolve(str(path)));
  return createModule('os.path', {
    exists: ([path]) => stat(path) !== undefined,
    isfile: ([path]) => stat(path)?.directory === false,
    isdir: ([path]) => stat(path)?.directory === true,
    getsize: ([path = null]) =>
      BigInt(stat(path)?.size ?? withOsErrors(path, () => files.read(resolve(str(path))).length)),
    join: joinPaths,
    basename: ([path = null]) => basename(str(path)),
    dirname: ([path = null]) => dirname(str(path)),
    abspath: ([path = null]) => resolve(str(path)),
    splitext: ([path = null]) => new PyTuple(/^(.*?[^/])(\.[^./]*|)$/s.exec(str(path))?.slice(1) ?? [path, '']),
    expanduser: ([path = null]) => str(path).replace(/^~(?=\/|$)/, () => call.env.HOME ?? '~'),
  });
}

export function createOsModule(process: PythonProcess): PyModule {
  const { call, files, resolve, environ } = process;
  const { machine } = call.shell;
  return createModule('os', {
    environ,
    sep: '/',
    path: createPathModule(process),
    getenv: ([name = null, fallback]) => environ.get(name) ?? fallback,
    getpid: () => BigInt(machine.pid ?? call.shell.pid),
    getcwd: () => call.shell.cwd,
    getuid: () => BigInt(machine.system?.credentials.uid ?? 0),
    listdir: ([path = '.']) =>
      withOsErrors(path, () => {
        const names = files.names(resolve(str(path)));
        if (!names) throw new FileError('ENOENT');
        return names;
      }),
    makedirs: ([path = null], named) => makedirs(process, path, isTruthy(named.get('exist_ok'))),
    remove: ([path = null]) => void withOsErrors(path, () => files.remove(resolve(str(path)))),
    uname: () => new PyTuple(['Linux', machine.hostname, machine.system?.kernel.release ?? '']),
    system: new PyFunction('system', function* ([command = null]) {
      return BigInt((yield* runChild(process, command, new Map([['shell', true]]))).status * 256);
    }),
  });
}

function createPath(process: PythonProcess, path: string): PyInstance {
  const { files, resolve } = process;
  const stat = () => files.stat(resolve(path));
  const parent = new PyFunction('parent', createPathFunction(process, [dirname(path) || '.']));
  parent.binding = 'property';
  return createObject(
    'PosixPath',
    {
      name: basename(path),
      parent,
      __truediv__: (parts) => createPath(process, joinPaths([path, ...parts])),
      exists: () => stat() !== undefined,
      is_file: () => stat()?.directory === false,
      is_dir: () => stat()?.directory === true,
      mkdir: (_, named) => makedirs(process, path, isTruthy(named.get('exist_ok'))),
      open: ([mode = 'r']) => openFile(process, path, textOf(mode)),
      read_text: () => withOsErrors(path, () => files.read(resolve(path))),
      write_text: ([text]) => void withOsErrors(path, () => files.write(resolve(path), textOf(text))),
    },
    path,
  );
}

const createPathFunction = (process: PythonProcess, given?: readonly PyValue[]): PyFunction['call'] =>
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  function* (parts) {
    return createPath(process, joinPaths(given ?? parts) || '.');
  };

export const createPathlibModule = (process: PythonProcess): PyModule =>
  createModule('pathlib', { Path: new PyFunction('Path', createPathFunction(process)) });

const redirections = { PIPE: -1n, STDOUT: -2n, DEVNULL: -3n };

interface ChildResult {
  status: number;
  stdout: PyValue;
  stderr: PyValue;
}

/** Runs a command with the keyword arguments of `subprocess.run`. */
function* runChild({ call, environ }: PythonProcess, command: PyValue, named: PyKeywords): ShellProgram<ChildResult> {
  const words = typeof command === 'string' ? [command] : itemsOf(command).map(str);
  const argv = isTruthy(named.get('shell')) ? ['/bin/sh', '-c', ...words] : words;
  if (typeof findProgram(call.shell, argv[0] ?? '') !== 'function')
    raise('FileNotFoundError', `[Errno 2] No such file or directory: '${argv[0]}'`);

  const captured = { stdout: '', stderr: '' };
  const modeOf = (stream: string): PyValue =>
    named.get(stream) ?? (named.get('capture_output') ? redirections.PIPE : null);
  const sinkOf = (stream: keyof typeof captured, inherited: OutputSink): OutputSink =>
    modeOf(stream) === null
      ? inherited
      : new CallbackSink((text) => {
          captured[stream] += text;
        });
  const out = sinkOf('stdout', call.out);
  const err = modeOf('stderr') === redirections.STDOUT ? out : sinkOf('stderr', call.err);
  const [input = null, cwd = null, variables] = ['input', 'cwd', 'env'].map((name) => named.get(name));
  const status = yield* runChildProgram(deriveCall(call, { out, err }), argv, {
    isBare: true,
    env: Object.fromEntries([...(variables instanceof PyDict ? variables : environ)].map((pair) => pair.map(str))),
    ...(input === null ? {} : { input: new TextSource(textOf(input)) }),
    ...(cwd === null ? {} : { cwd: call.shell.resolve(str(cwd)) }),
  });
  const isText = ['text', 'universal_newlines', 'encoding'].some((name) => isTruthy(named.get(name)));
  const outputOf = (stream: keyof typeof captured): PyValue =>
    modeOf(stream) !== redirections.PIPE ? null : isText ? captured[stream] : new PyBytes(captured[stream]);
  const stdout = outputOf('stdout');
  const stderr = outputOf('stderr');
  if (status !== 0 && isTruthy(named.get('check')))
    raise('subprocess.CalledProcessError', `Command '${str(command)}' returned non-zero exit status ${status}.`, {
      returncode: BigInt(status),
      output: stdout,
      stdout,
      stderr,
    });

  return { status, stdout, stderr };
}

export function createSubprocessModule(process: PythonProcess): PyModule {
  const define = (options: Readonly<Record<string, PyValue>>, toResult: (result: ChildResult) => PyValue): PyFunction =>
    new PyFunction('run', function* ([command = null], named) {
      return toResult(yield* runChild(process, command, new Map([...Object.entries(options), ...named])));
    });
  return createModule('subprocess', {
    ...redirections,
    CalledProcessError: getExceptionClass('subprocess.CalledProcessError'),
    run: define({}, ({ status, ...streams }) =>
      createObject('CompletedProcess', { returncode: BigInt(status), ...streams }),
    ),
    call: define({}, ({ status }) => BigInt(status)),
    check_call: define({ check: true }, () => 0n),
    check_output: define({ check: true, stdout: redirections.PIPE }, ({ stdout }) => stdout),
    getoutput: define(
      { shell: true, text: true, stdout: redirections.PIPE, stderr: redirections.STDOUT },
      ({ stdout }) => textOf(stdout).replace(/\n$/, ''),
    ),
  });
}

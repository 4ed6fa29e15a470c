// The Python image: the interpreter, its web server and pip.
import { type ShellCommand, FileError } from '#linux/shell/index.ts';
import { nativeCommand } from '../../shell/native.ts';
import { sleepFor, worldOf } from '../../shell/tools/common.ts';
import { type Image, missingFromDebianSlim, resolveImageVersion } from '../image.ts';
import { createPythonBuiltins } from './builtins.ts';
import { httpServer } from './httpServer.ts';
import { PythonInterpreter } from './interpreter.ts';
import { PythonSyntaxError } from './lexer.ts';
import { loadPythonModule } from './modules.ts';
import { parsePython } from './parser.ts';
import { PythonProcess } from './process.ts';
import { getExceptionClass, PyNamespace, PyException } from './values.ts';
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

/** Runs Python source code and reports errors in CPython's format. */
const runSource = (source: string, name: string, isUnbuffered: boolean): ShellCommand =>
  function* (call) {
    const running = new PythonProcess(call, isUnbuffered, () => interpreter.size);
    const isInstalled = (each: string): boolean => running.files.stat(`${sitePackagesDir}/${each}.py`) !== undefined;
    const web = (): PyNamespace => httpServerModule(running);
    const others = {
      http: () => new PyNamespace('http', new Map([['server', web()]])),
      socketserver: web,
      ...(isInstalled('flask') ? { flask: () => flaskModule(running) } : {}),
    };
    const interpreter = new PythonInterpreter({
      builtins: createPythonBuiltins(running),
      module: (path) => loadPythonModule(running, path, others),
      now: () => running.world.clock,
      hold: (bytes) => running.hold(bytes),
    });
    try {
      yield* interpreter.run(parsePython(source));
      running.flush();
      return 0;
    } catch (error) {
      running.flush();
      if (error instanceof PythonSyntaxError)
        running.print(
          `  File "${name}", line ${error.line}\n    ${source.split('\n')[error.line - 1]?.trim() ?? ''}\n${/indent/.test(error.message) ? 'IndentationError' : 'SyntaxError'}: ${error.message}\n`,
          'stderr',
        );
      else if (error instanceof RangeError)
        running.print('RecursionError: maximum recursion depth exceeded\n', 'stderr');
      else if (!(error instanceof PyException)) throw error;
      else if (error.sort === getExceptionClass('SystemExit')) return error.code ?? 0;
      else
        running.print(
          `Traceback (most recent call last):\n  File "${name}", line ${interpreter.line}, in <module>\n${error.sort.name}${error.message ? `: ${error.message}` : ''}\n`,
          'stderr',
        );
      return 1;
    }
  };

const python: ShellCommand = function* (call) {
  const { err, out, env, args, shell } = call;
  const words = args.filter((word) => word !== '-u');
  const [first, second, ...rest] = words;
  const isUnbuffered = args.includes('-u') || Boolean(env.PYTHONUNBUFFERED);
  const version = resolveImageVersion(worldOf(call).start.image, versions);
  if (first === '--version' || first === '-V') {
    out.push(`Python ${version}\n`);
    return 0;
  }
  if (first === '-m' && second === 'pip')
    return yield* pip(Object.assign(Object.create(call) as typeof call, { args: rest }));
  if (first === '-m') {
    if (second === 'http.server' || second === 'SimpleHTTPServer')
      return yield* nativeCommand(httpServer(rest, { version, isUnbuffered, directory: shell.cwd }))(call);
    err.push(`/usr/local/bin/${call.name}: No module named ${second}\n`);
    return 1;
  }
  if (first === '-c') return yield* runSource(second ?? '', '<string>', isUnbuffered)(call);
  // Without arguments, read the program from stdin.
  const text = first === undefined || first === '-' ? yield* readProgram(call) : readScript(call, first);
  return typeof text === 'string' ? yield* runSource(text, first ?? '<stdin>', isUnbuffered)(call) : text;
};

function* readProgram({ input }: Parameters<ShellCommand>[0]) {
  let text = '';
  for (let part = yield* input.read(); part !== undefined; part = yield* input.read()) text += part;
  return text;
}

function readScript({ shell, err, name }: Parameters<ShellCommand>[0], path: string): string | 2 {
  try {
    return shell.readFile(path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    err.push(`${name}: can't open file '${shell.resolve(path)}': [Errno 2] No such file or directory\n`);
    return 2;
  }
}

const pip: ShellCommand = function* (call) {
  const [what, ...words] = call.args;
  const wanted = words.filter((word) => !word.startsWith('-')).map((word) => word.split(/[=<>~!]/)[0] as string);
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
      tags: /^(latest|slim|alpine|[23](\.\d+){0,2})(-(slim|alpine|bookworm|bullseye|trixie|buster|slim-(bookworm|bullseye|trixie|buster))[\d.]*)?$/,
      megabytes: 45,
    },
  },
  system: 'debian',
  bash: true,
  lacks: missingFromDebianSlim.filter((tool) => tool !== 'wget'),
  has: ['curl'],
  command: ['python3'],
  files: { [`${sitePackagesDir}/pip.py`]: '' },
  commands: { ...Object.fromEntries(names.map((name) => [name, python])), pip, pip3: pip },
  env: (image) => ({ LANG: 'C.UTF-8', PYTHON_VERSION: resolveImageVersion(image, versions) }),
  idle: [0.3, 9],
};

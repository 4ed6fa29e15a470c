// The registry of the simulated modules of Python's standard library.
import { getOwn } from '#lib/json.ts';
import type { PythonProcess } from '../process.ts';
import { PyModule, type PyValue } from '../values.ts';
import { createJsonModule } from './json.ts';
import { createSocketModule, createUrllibModule } from './network.ts';
import { createRegexModule } from './regex.ts';
import { createOsModule, createPathlibModule, createSubprocessModule, createSysModule } from './system.ts';
import { createDatetimeModule, createTimeModule } from './time.ts';
import { findUtilityModule } from './utilities.ts';

const factories: Readonly<Record<string, (process: PythonProcess) => PyModule>> = {
  datetime: createDatetimeModule,
  json: createJsonModule,
  os: createOsModule,
  pathlib: createPathlibModule,
  re: createRegexModule,
  socket: createSocketModule,
  subprocess: createSubprocessModule,
  sys: createSysModule,
  time: createTimeModule,
  urllib: createUrllibModule,
};

/** Standard modules that scripts import and that are not simulated. */
const missingModules =
  /^(argparse|asyncio|configparser|contextlib|csv|dataclasses|decimal|difflib|enum|fnmatch|functools|getpass|glob|gzip|hmac|http|io|ipaddress|itertools|multiprocessing|operator|pprint|secrets|shlex|shutil|socketserver|sqlite3|ssl|statistics|string|struct|tarfile|tempfile|textwrap|threading|tomllib|traceback|typing|uuid|warnings|xml|zipfile|zlib)$/;

/** Returns a function that imports a module by its dotted path. Each module is created once. */
export function createModuleLoader(process: PythonProcess): (path: string) => PyValue | undefined {
  const loaded = new Map<string, PyModule | undefined>();
  return (path) => {
    const [name = '', ...rest] = path.split('.');
    loaded.getOrInsertComputed(
      name,
      () =>
        process.installation.findModule(name, process) ??
        getOwn(factories, name)?.(process) ??
        findUtilityModule(name, process),
    );
    let found: PyValue | undefined = loaded.get(name);
    for (const each of rest) found = found instanceof PyModule ? found.members.get(each) : undefined;
    if (found === undefined && (missingModules.test(name) || loaded.get(name))) process.reportGap(`${path} module`);
    return found;
  };
}

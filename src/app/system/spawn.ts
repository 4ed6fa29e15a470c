// Starts real programs. `program` is a path from `findOnPath`, and every failure to start it is reported like Node's own.
import * as childProcess from 'node:child_process';
import { convertProcessSignalToExitCode } from 'node:util';
import * as crossSpawn from 'cross-spawn';

/** Node.js starts only executables on Windows. cross-spawn also starts batch files and scripts, but refuses more paths. */
const selectSpawner = (program: string): Pick<typeof crossSpawn, 'spawn' | 'spawnSync'> =>
  process.platform === 'win32' && !/\.(?:exe|com)$/i.test(program) ? crossSpawn : childProcess;

type ProgramResult = Partial<Pick<childProcess.SpawnSyncReturns<Buffer>, 'stdout' | 'status' | 'signal' | 'error'>>;

export function runProgram(
  program: string,
  args: readonly string[],
  options: childProcess.SpawnSyncOptions,
): ProgramResult {
  try {
    return selectSpawner(program).spawnSync(program, [...args], { ...options, encoding: 'buffer' });
  } catch (error) {
    return { error: error as Error };
  }
}

/** Returns undefined if the program is refused at once. */
export function startProgram(
  program: string,
  args: readonly string[],
  options: childProcess.SpawnOptions,
  onError: (error: Error) => void,
): childProcess.ChildProcess | undefined {
  try {
    return selectSpawner(program)
      .spawn(program, [...args], options)
      .on('error', onError);
  } catch (error) {
    onError(error as Error);
    return undefined;
  }
}

/** The status that a shell reports for a program that has ended. */
export const toExitStatus = (status?: number | null, signal?: NodeJS.Signals | null): number =>
  status ?? (signal ? convertProcessSignalToExitCode(signal) : 128);

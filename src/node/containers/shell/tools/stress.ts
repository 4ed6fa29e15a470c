// Tools that generate CPU, memory or disk load: stress and dd.
import { isEndlessDevice } from '#linux/shell/devices.ts';
import { type CommandCall, FileError, type ShellCommand } from '#linux/shell/index.ts';
import { maxStoredFillerBytes } from '#linux/shell/storageLimit.ts';
import { dd as copyBytes, parseDdSize } from '#linux/shell/tools/dd.ts';
import { blockForever, burnCpu, exhaustMemory, printLines, sleepFor, worldOf } from './common.ts';

const secondsPerUnit: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86400 };
const parseSeconds = (text: string): number => Number.parseFloat(text) * (secondsPerUnit[text.slice(-1)] ?? 1);
const bytesPerUnit: Readonly<Record<string, number>> = { b: 1, k: 1024, m: 1_048_576, g: 1_073_741_824 };

/** Holds memory and keeps cores busy as the flags specify, like the polinux/stress image. */
export const stress: ShellCommand = function* (call: CommandCall) {
  const { args } = call;
  const world = worldOf(call);
  const value = (...names: string[]): string | undefined =>
    names
      .map((name) =>
        args.includes(name)
          ? args[args.indexOf(name) + 1]
          : args.find((arg) => arg.startsWith(`${name}=`))?.split('=')[1],
      )
      .find(Boolean);
  const count = (...names: string[]): number => Number(value(...names) ?? 0);
  const [, amount, unit] = /^(\d+)([bkmg]?)/i.exec(value('--vm-bytes') ?? '256M') ?? [];
  const cpu = count('--cpu', '-c');
  const vm = count('--vm', '-m');
  printLines(call, [
    `stress: info: [1] dispatching hogs: ${cpu} cpu, ${count('--io', '-i')} io, ${vm} vm, ${count('--hdd', '-d')} hdd`,
  ]);

  world.cores += cpu + (vm && value('--vm-hang') === undefined ? vm : 0);
  world.memory = vm * Number(amount ?? 0) * (bytesPerUnit[(unit || 'b').toLowerCase()] ?? 1) + 1_000_000;

  // Exceeding the memory limit triggers an OOM kill.
  if (world.start.memoryLimit !== undefined && world.memory > world.start.memoryLimit)
    return yield* exhaustMemory(call);
  const limit = value('--timeout', '-t');
  if (limit === undefined) return yield* blockForever();

  yield* sleepFor(call, parseSeconds(limit) * 1000);
  return printLines(call, [`stress: info: [1] successful run completed in ${Math.round(parseSeconds(limit))}s`]);
};

/** For a load from an endless device, simulates only the messages and the size of the output file. */
export const dd: ShellCommand = function* (call: CommandCall) {
  const option = (name: string): string | undefined =>
    call.args.find((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1);
  const target = option('of');
  const count = option('count');
  const size = parseDdSize(option('bs') ?? '512') ?? 512;
  if (option('if') === '/dev/zero' && target === '/dev/null' && count === undefined) return yield* burnCpu(call);

  const isEndless = count === undefined && target !== undefined && isEndlessDevice(option('if') ?? '');
  const wanted = isEndless && !target.startsWith('/dev/') ? Number.POSITIVE_INFINITY : size * Number(count ?? 1);
  const source = option('if') ?? '';
  const isLoad =
    target !== undefined && isEndlessDevice(source) && (source === '/dev/zero' || wanted > maxStoredFillerBytes);
  if (!isLoad) return yield* copyBytes(call);

  let written: number;
  try {
    written = worldOf(call).files.fill(call.shell.resolve(target), wanted);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    call.err.push(`dd: failed to open '${target}': ${error.message}\n`);
    return 1;
  }

  const isFull = written < wanted;
  const records = Math.floor(written / size);
  if (isFull) call.err.push(`dd: error writing '${target}': No space left on device\n`);
  call.err.push(`${records + Number(isFull)}+0 records in\n${records}+0 records out\n`);
  return Number(isFull);
};

// Wrappers for tools that read an endless device such as /dev/zero: checksum tools keep a core busy, and tail runs out
// of memory.
import { type ShellCommand, tools } from '#linux/shell/index.ts';
import { burnCpu, exhaustMemory } from './common.ts';

const wrapChecksumTool = (name: string): ShellCommand =>
  function* (call) {
    return call.args.includes('/dev/zero') || call.args.includes('/dev/urandom')
      ? yield* burnCpu(call)
      : yield* (tools[name] as ShellCommand)(call);
  };

const tail: ShellCommand = function* (call) {
  return call.args.includes('/dev/zero') ? yield* exhaustMemory(call) : yield* tools.tail(call);
};

export const endlessInputTools: Readonly<Record<string, ShellCommand>> = {
  ...Object.fromEntries(['md5sum', 'sha1sum', 'sha256sum', 'sha512sum'].map((name) => [name, wrapChecksumTool(name)])),
  tail,
};

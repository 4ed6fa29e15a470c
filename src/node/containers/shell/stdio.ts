// The standard streams of a container's process.
import { CallbackSink, type InputSource, type ShellIo, TextSource } from '#linux/shell/index.ts';
import type { ContainerOutputChunk } from './lines.ts';
import type { ContainerWorld } from './world.ts';

/** Standard input that has not been provided yet. Reading it suspends the program to request input. */
const pendingInput: InputSource = {
  *read() {
    return (yield { for: 'input' }) as string | undefined;
  },
  unread() {},
  close() {},
  terminal: false,
};

export function createStandardStreams(world: ContainerWorld, input: string | undefined): ShellIo {
  const hasOwnTerminal = !world.mainProcess && world.start.tty === true;
  const sink = (stream: ContainerOutputChunk['stream']): CallbackSink =>
    new CallbackSink((text) => world.recordOutput(stream, text), world.terminal || hasOwnTerminal);
  const open = world.session?.input ?? { ...pendingInput, terminal: hasOwnTerminal };
  return {
    input: input === undefined ? open : new TextSource(input, false, world.terminal),
    out: sink('stdout'),
    err: sink('stderr'),
    more: new Map(),
  };
}

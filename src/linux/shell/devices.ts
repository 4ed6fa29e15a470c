// Readable devices: /dev/null, and the infinite streams /dev/zero, /dev/random and /dev/urandom.
import { seededInt } from '#lib/sim/index.ts';
import { fromBytes } from './bytes.ts';
import { type InputSource, TextSource, yieldToScheduler } from './streams.ts';
import type { Shell } from './types.ts';

const chunkSize = 4096;
const zeros = '\0'.repeat(chunkSize);

/** A deterministic pseudorandom byte generator (xorshift32). */
function createRandomBytes(seed: number): () => Uint8Array {
  let state = seed || 1;
  return () =>
    Uint8Array.from({ length: chunkSize }, () => {
      state ^= state << 13;
      state ^= state >>> 17;
      state ^= state << 5;
      return (state >>> 8) & 0xff;
    });
}

function infiniteSource(next: () => string): InputSource {
  const back: string[] = [];
  return {
    *read() {
      yield* yieldToScheduler(5);
      return back.pop() ?? next();
    },
    unread: (text) => {
      back.push(text);
    },
    close() {},
    terminal: false,
  };
}

export const isEndlessDevice = (path: string): boolean => /^\/dev\/(?:zero|u?random)$/.test(path);

/** Returns undefined if the path is not a device. */
export function openDevice(shell: Shell, path: string): InputSource | undefined {
  if (path === '/dev/null') return new TextSource();
  if (path === '/dev/zero') return infiniteSource(() => zeros);
  if (path !== '/dev/urandom' && path !== '/dev/random') return undefined;
  const more = createRandomBytes(seededInt(2 ** 32, path, shell.nextRandom()));
  return infiniteSource(() => fromBytes(more()));
}

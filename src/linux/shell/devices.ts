// Readable devices: /dev/null, and the infinite streams /dev/zero, /dev/random and /dev/urandom.
import { seededInt } from '#lib/sim/index.ts';
import { fromBytes } from './bytes.ts';
import { bulkBytes } from './fileAppender.ts';
import { type InputSource, TextSource, yieldToScheduler } from './streams.ts';
import type { Shell } from './types.ts';

const firstChunkSize = 4096;
const zeros = '\0'.repeat(bulkBytes);

/** A deterministic pseudorandom byte generator (xorshift32). */
function createRandomBytes(seed: number): (length: number) => Uint8Array {
  let state = seed || 1;
  return (length) =>
    new Uint8Array(length).map(() => {
      state ^= state << 13;
      state ^= state >>> 17;
      state ^= state << 5;
      return (state >>> 8) & 0xff;
    });
}

/** The chunks grow, because a container records each version of a file that it writes. */
function infiniteSource({ tasks }: Shell, next: (length: number) => string): InputSource {
  const back: string[] = [];
  let produced = 0;
  return {
    *read() {
      const length = back.length > 0 ? firstChunkSize : Math.max(firstChunkSize, Math.min(produced, bulkBytes));
      yield* yieldToScheduler((5 * length) / firstChunkSize);
      if (back.length > 0) return back.pop();

      produced += length;
      if (produced > bulkBytes) tasks.countBulkChunk();
      return next(length);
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
  if (path === '/dev/zero') return infiniteSource(shell, (length) => zeros.slice(0, length));
  if (path !== '/dev/urandom' && path !== '/dev/random') return undefined;
  const more = createRandomBytes(seededInt(2 ** 32, path, shell.nextRandom()));
  return infiniteSource(shell, (length) => fromBytes(more(length)));
}

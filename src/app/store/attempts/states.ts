// The saved cluster states of an attempt, in one file of compressed blocks. A state's key is the offset of its block.
// The first block holds a whole packed cluster, and the others refer to its lines by number. If the first block is
// damaged, later blocks hold whole clusters too.

import { appendFileSync, closeSync, openSync, readSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { ignoreErrors } from '#lib/errors.ts';
import type { StateKey } from '#practice/review/record.ts';
import { writeWithFreedSpace } from '../freeSpace.ts';
import { sizeOfFile } from './journal.ts';

/** A file of this size accepts only the final state. It holds several hundred states. */
const maxStatesSize = 24 * 1024 * 1024;
const lengthSize = 4;
/** Starts a reference to a line of the first block. No JSON value starts with it. */
const referenceMark = '#';

export function statesPath(directory: string): string {
  return join(directory, 'states');
}

function readBlock(path: string, offset: number): string[] {
  const file = openSync(path, 'r');
  try {
    const length = Buffer.alloc(lengthSize);
    readSync(file, length, 0, lengthSize, offset);
    const block = Buffer.alloc(Math.min(length.readUInt32BE(), sizeOfFile(path)));
    readSync(file, block, 0, block.length, offset + lengthSize);
    return gunzipSync(block).toString().split('\n');
  } finally {
    closeSync(file);
  }
}

/** The caller holds the cluster's lease. Returns undefined if the file is full. */
export function appendState(directory: string, lines: readonly string[], isFinal = false): StateKey | undefined {
  const path = statesPath(directory);
  const offset = sizeOfFile(path);
  if (offset >= maxStatesSize && !isFinal) return undefined;

  const known = new Map((ignoreErrors(() => readBlock(path, 0)) ?? []).map((line, i) => [line, referenceMark + i]));
  const block = gzipSync(lines.map((line) => known.get(line) ?? line).join('\n'), { level: 1 });
  const length = Buffer.alloc(lengthSize);
  length.writeUInt32BE(block.length);
  writeWithFreedSpace(path, () => {
    try {
      appendFileSync(path, Buffer.concat([length, block]), { mode: 0o600 });
    } catch (error) {
      ignoreErrors(() => truncateSync(path, offset));
      throw error;
    }
  });

  return offset;
}

/** Throws if the state's block is damaged, or the first block if it refers to that. */
export function readStateLines(directory: string, key: StateKey): string[] {
  const path = statesPath(directory);
  const lines = readBlock(path, key);
  const first = lines.some((line) => line.startsWith(referenceMark)) ? readBlock(path, 0) : [];
  return lines.map((line) => (line.startsWith(referenceMark) ? (first[Number(line.slice(1))] as string) : line));
}

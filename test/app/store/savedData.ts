// The archives in saved/, one for each format. Each has two data directories that a release has written: `lab` with an open
// lab, and `exam` with an unfinished exam. scripts/saveFixture.ts writes them.
// Those of 0.1.0 come from earlier compatibility tests.
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

/** The results that the release itself gave. */
export interface ExpectedResults {
  labPoints?: number;
  examScore?: number;
  /** The points of the exam's tasks, by number. */
  taskPoints: Record<number, number>;
}

export const savedDirectory = join(import.meta.dirname, 'saved');

const isCacheOrBackup = /^\w+\/(?:cache|prepared|prebuilt|compiled|clusters|helm|shell)\/|\.previous\.json$/;

/** The states of attempts would be most of an archive. Only that of format 12 has them. */
const isRecordedState = /^\w+\/attempts\/\d+\/states(?:\/|$)/;

/** Each data directory keeps only its latest record of an attempt. */
function isEarlierRecord(root: string, path: string): boolean {
  const [, directory, id] = /^(\w+\/attempts)\/(\d+)\//.exec(path) ?? [];
  return directory !== undefined && readdirSync(join(root, directory)).some((other) => Number(other) > Number(id));
}

export function writeArchive(name: string, root: string, expected: ExpectedResults): void {
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter(
      (path) => /^(?:lab|exam)\//.test(path) && !isCacheOrBackup.test(path) && statSync(join(root, path)).isFile(),
    )
    .filter((path) => !isEarlierRecord(root, path) && !isRecordedState.test(path))
    .map((path) => [path, readFileSync(join(root, path), 'latin1')] as const);

  const local = files.find(([, text]) => text.includes(root));
  if (local) throw new Error(`${local[0]} contains a path of this computer.`);

  // The clusters repeat each other, so the window must span several of them.
  const params = { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_QUALITY]: 9 };
  writeFileSync(
    join(savedDirectory, `${name}.json.br`),
    brotliCompressSync(JSON.stringify({ expected, files }), { params }),
  );
}

export function extractArchive(file: string, root: string): ExpectedResults {
  const { expected, files } = JSON.parse(String(brotliDecompressSync(readFileSync(join(savedDirectory, file)))));
  for (const [path, text] of files) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, 'latin1');
  }
  return expected;
}

/** Marks a save file as written in an earlier format. The checksum does not cover the header. */
export function setSaveFormat(path: string, format: number): void {
  writeFileSync(path, readFileSync(path, 'utf8').replace(/^\{"cka-lab":\d+/, `{"cka-lab":${format}`));
}

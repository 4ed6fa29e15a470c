// The file format in which progress is exported and imported.
import { toCanonicalJson } from '#lib/formats/canonicalJson.ts';
import { isNestedDeeperThan, isObject } from '#lib/json.ts';
import { maxNestingDepth, nestingLimitMessage } from '#lib/limits.ts';
import { fnv32 } from '#lib/sim/index.ts';
import {
  createEmptyProgress,
  type UserProgress,
  upgradeLegacyProgress,
  upgradeProgressToFormat14,
  upgradeProgressToFormat17,
  validateProgress,
} from '../progress/index.ts';
import { SessionError } from './sessionStore.ts';

/** Export formats 4, 13 and 16 correspond to save formats 6, 14 and 17. The others only added optional fields. */
const exportFormatVersion = 16;

const sortKeys = (value: unknown): UserProgress => JSON.parse(toCanonicalJson(value));

interface ProgressExportFile {
  'cka-lab': 'progress';
  format: number;
  checksum: number;
  progress: UserProgress;
}

export function formatProgressExport(saved: UserProgress): string {
  // With sorted keys, the checksum can be verified after a formatter has reordered them.
  const progress = sortKeys(saved);
  const file: ProgressExportFile = {
    'cka-lab': 'progress',
    format: exportFormatVersion,
    checksum: fnv32(JSON.stringify(progress)),
    progress,
  };
  return `${JSON.stringify(file, undefined, 1)}\n`;
}

/** Also true for an export that is damaged or has another format. */
export const isProgressExport = (text: string): boolean =>
  /"cka-lab"\s*:\s*"progress"/.test(text) && /^\s*\{/.test(text);

export function parseProgressExport(text: string, name: string): UserProgress {
  let file: unknown;
  try {
    file = JSON.parse(text);
  } catch {
    throw new SessionError(
      `Cannot import ${name}: it is not valid JSON. Use a file created by \`cka-lab progress export\`.`,
    );
  }

  if (!isObject(file) || file['cka-lab'] !== 'progress')
    throw new SessionError(`Cannot import ${name}: it was not created by \`cka-lab progress export\`.`);
  if (!Number.isInteger(file.format) || file.format < 1 || file.format > exportFormatVersion) {
    const version = Number(file.format) > exportFormatVersion ? 'a newer' : 'a different';
    throw new SessionError(
      `Cannot import ${name}: it was exported by ${version} version of cka-lab (format ${JSON.stringify(file.format ?? null)}; this version supports formats 1 to ${exportFormatVersion}).`,
    );
  }

  if (isNestedDeeperThan(file, maxNestingDepth))
    throw new SessionError(`Cannot import ${name}: it ${nestingLimitMessage}.`);
  // Earlier releases did not sort the keys.
  const checksums = [file.progress, sortKeys(file.progress)].map((value) => fnv32(JSON.stringify(value ?? null)));
  if (!isObject(file.progress) || !checksums.includes(file.checksum))
    throw new SessionError(`Cannot import ${name}: the file is corrupted (checksum mismatch).`);

  const fault = validateProgress(file.progress);
  if (fault) throw new SessionError(`Cannot import ${name}: it contains invalid data (${fault}).`);

  let progress: UserProgress = { ...createEmptyProgress(), ...file.progress };
  if (file.format < 4) progress = upgradeLegacyProgress(progress);
  if (file.format < 13) progress = upgradeProgressToFormat14(progress);
  if (file.format < 16) progress = upgradeProgressToFormat17(progress);
  return progress;
}

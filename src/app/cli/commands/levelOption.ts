// The --level option, which takes the name of a level or its number.

import { InvalidArgumentError, Option } from 'commander';
import type { TaskLevel } from '#practice/families/family.ts';
import { levelNameOf, levelNames } from '#practice/labs/index.ts';

function parseLevel(text: string): TaskLevel {
  const level = ([1, 2, 3] as const).find((number) => text === levelNameOf(number) || text === String(number));
  if (!level) throw new InvalidArgumentError(`Allowed choices are ${levelNames.join(', ')}.`);
  return level;
}

/** Help and completion offer only the names. */
export const createLevelOption = (description: string): Option =>
  new Option('--level <level>', description).choices(levelNames).argParser(parseLevel);

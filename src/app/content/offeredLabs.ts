// The bundled labs that are offered to the user, given their saved progress.
import type { Lab } from '#practice/labs/index.ts';
import { listOfferedLabs } from '#practice/progress/index.ts';
import { ProgressFile } from '../store/progress.ts';
import { labHome } from '../system/home.ts';
import { readExams, readLabs } from './labs.ts';

export const readOfferedLabs = (home: string = labHome()): readonly Lab[] =>
  listOfferedLabs(readLabs(), readExams(), new ProgressFile(home).read());

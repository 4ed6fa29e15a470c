// The bundled labs that are offered to the user, given their saved progress.
import { type Lab, listOfferedLabs } from '#practice/session/index.ts';
import { labHome } from './home.ts';
import { readExams, readLabs } from './labContent.ts';
import { ProgressFile } from './progress.ts';

export const readOfferedLabs = (home: string = labHome()): readonly Lab[] =>
  listOfferedLabs(readLabs(), readExams(), new ProgressFile(home).read());

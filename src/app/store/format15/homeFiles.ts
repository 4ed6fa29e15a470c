// Earlier releases preferred an answer in the working directory, so an older file on a host must not count as written now.
import { stampHomeFiles } from '#cluster/homeFiles.ts';
import type { Migration } from '../savedKinds.ts';

export const stampOlderHomeFiles: Migration = {
  cluster(state) {
    stampHomeFiles(state, 0);
    return state;
  },
};

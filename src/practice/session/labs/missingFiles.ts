// Finds the answer files that the checks of a lab require, and that the grader would not find.
import { readFile } from '#linux/host/index.ts';
import type { Lab } from '../../labs/index.ts';
import { createAnswerFileReader } from '../../runner/userFiles.ts';
import type { SessionStore } from '../sessionStore.ts';

export interface RequiredFile {
  /** Without `host`, a relative path is in the working directory or the home directory, and any other on the base host. */
  path: string;
  host?: string | undefined;
}

/** Considers only the files with one of these names, so that the usual case does not load the cluster. */
export function listMissingFiles(store: SessionStore, lab: Lab, hasName: (name: string) => boolean): RequiredFile[] {
  const required = lab.checks.flatMap(({ kind, path, host }: { kind: string } & Partial<RequiredFile>) =>
    kind !== 'unchanged' && path !== undefined && hasName(path.replace(/^.*\//, '')) ? [{ path, host }] : [],
  );
  if (required.length === 0) return [];
  const unique = [...new Map(required.map((file) => [`${file.host}:${file.path}`, file])).values()];
  return store.withCluster(({ state }) => {
    const readAnswer = createAnswerFileReader(lab, state, (path, until) => store.readFile(lab.id, path, until));
    return unique.filter(({ path, host }) => {
      const found = state.hosts.find(({ name }) => name === host) ?? state.base;
      return !(host === undefined ? readAnswer(path) : readFile(found, path))?.trim();
    });
  });
}

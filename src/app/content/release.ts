// Chooses the Kubernetes release of new clusters and of content that declares `kubernetes: current`.
import { currentRelease, findSelectableRelease, type Release, selectableReleases } from '#releases/index.ts';
import { readPreferences } from '../store/preferences.ts';

/** `source` names the flag or variable in the error message. */
export function parseRelease(text: string, source: string): Release {
  const release = findSelectableRelease(text);
  if (release) return release;
  const names = selectableReleases.map(({ name }) => name).join(', ');
  throw new Error(
    `unknown Kubernetes version ${JSON.stringify(text)} in ${source}. Available versions: ${names}, current`,
  );
}

/** Returns the release in CKA_LAB_KUBERNETES, or else the one in the settings. An unknown setting is ignored. */
export function getChosenRelease(): Release {
  const text = process.env.CKA_LAB_KUBERNETES;
  if (text) return parseRelease(text, 'CKA_LAB_KUBERNETES');

  return findSelectableRelease(readPreferences().kubernetes ?? '') ?? currentRelease;
}

// The app's settings, stored in preferences.json in the lab home.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileAtomically } from './atomicWrite.ts';
import { labHome } from '../system/home.ts';

export interface Preferences {
  /** Whether the app receives mouse events. If not, the terminal handles the mouse. */
  mouse: boolean;
}

const preferencesPath = (): string => join(labHome(), 'preferences.json');

/** Returns the defaults if the file is missing or damaged. */
export function readPreferences(): Preferences {
  try {
    return { mouse: JSON.parse(readFileSync(preferencesPath(), 'utf8')).mouse !== false };
  } catch {
    return { mouse: true };
  }
}

export const savePreferences = (preferences: Preferences): void =>
  writeFileAtomically(preferencesPath(), `${JSON.stringify(preferences)}\n`);

// The app's settings, stored in preferences.json in the lab home.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labHome } from '../system/home.ts';
import { writeFileAtomically } from './atomicWrite.ts';

export interface Preferences {
  /** Whether the app receives mouse events. If not, the terminal handles the mouse. */
  mouse: boolean;
  /** Whether marks and lines are ASCII. The default depends on the terminal and the locale. */
  ascii?: boolean;
  /** Replaces the system's language. */
  language?: string;
  /** False if the user has hidden the Objects panel. */
  objects?: boolean;
  /** The name of a Kubernetes release. It is set only if the user has chosen one, so that the default follows updates. */
  kubernetes?: string | undefined;
}

const preferencesPath = (): string => join(labHome(), 'preferences.json');

/** Returns the defaults if the file is missing or damaged. */
export function readPreferences(): Preferences {
  try {
    const { mouse, objects, ascii, language, kubernetes } = JSON.parse(readFileSync(preferencesPath(), 'utf8'));
    return {
      mouse: mouse !== false,
      ...(objects === false && { objects }),
      ...(typeof ascii === 'boolean' && { ascii }),
      ...(typeof language === 'string' && { language }),
      ...(typeof kubernetes === 'string' && { kubernetes }),
    };
  } catch {
    return { mouse: true };
  }
}

export const savePreferences = (changes: Partial<Preferences>): void =>
  writeFileAtomically(preferencesPath(), `${JSON.stringify({ ...readPreferences(), ...changes })}\n`);

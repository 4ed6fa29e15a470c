// Filters the output of untrusted scripts before it reaches a terminal.
import { printable } from './printable.ts';

/** CSI sequences, strings such as OSC and DCS, and two-character sequences. */
const escapeSequence = /\x1b(?:\[[0-?]*[ -/]*[@-~]|[\]PX^_][^\x07\x1b\n]*(?:\x07|\x1b\\)?|[ -/]*[0-~])/g;
const clearScreen = '\x1b[2J';

/** Returns the text that remains on a screen, without colors or other escape sequences. */
export const toPlainOutput = (output: string): string =>
  printable(
    output
      .slice(Math.max(0, output.lastIndexOf(clearScreen)))
      .replace(escapeSequence, '')
      .split(/\r?\n/)
      .map((line) => line.split('\r').findLast((part) => part !== '') ?? '')
      .join('\n'),
  );

/** Colors, cursor movement, erasing and the alternate screen, which programs such as clear and watch need. */
const harmlessOrControl = /(\x1b\[(?:[\d;]*[A-HJKm]|\?(?:25|1049)[hl])|\x1b\(B|[\r\b])|[^\n\t -~]/gu;

/** Keeps the sequences that only draw on the screen, and shows all other control characters as escapes. */
export const restrictEscapes = (output: string): string =>
  output.replace(harmlessOrControl, (character, harmless?: string) => harmless ?? printable(character));

// Parses the numeric arguments and options of commands.
import { InvalidArgumentError } from 'commander';

export function parseNumber(text: string): number {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError('Expected a whole number.');
  return Number(text);
}

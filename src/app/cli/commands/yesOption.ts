// The flag that skips the prompts of a typed command. `createProgram` applies it.
import { Option } from 'commander';

export const createYesOption = (): Option => new Option('--yes', 'do not prompt for confirmation');

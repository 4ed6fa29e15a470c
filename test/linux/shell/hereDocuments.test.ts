// Tests line continuations in here-documents.
import { expect, it } from 'vitest';
import { Terminal } from './terminal.ts';

it('does not join two lines at an escaped backslash', async () => {
  const { stdout } = await new Terminal({}).type('cat <<EOF\none \\\\\ntwo \\\nthree\nEOF');
  expect(stdout).toBe('one \\\ntwo three\n');
});
